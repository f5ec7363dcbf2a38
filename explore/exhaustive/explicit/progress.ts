/** Presents the states of an explicit search of a protocol to the progress check. */
import { isHistoryProperty, isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import type { AnyView, Run, State, System } from '../../../kernel/index.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { samplePositions } from '../../judging/changed-answers.js'
import { concretiseLasso, withoutTimeoutBound } from '../../liveness/graph/index.js'
import type { PendingFrontier } from '../../liveness/graph/liveness.js'
import type { CandidateList, ProgressChecker } from '../../liveness/progress/index.js'
import type { States } from '../../state-space/states.js'
import type { ClusterMonitor } from './cluster-monitor.js'
import type { ReducedSpace } from './reduction/index.js'

/** A search that ends at a limit proves nothing, so this many of its states stand in for all that await an answer. */
const SAMPLED_STATES = 1_000

export interface EndedSearch {
  readonly set: States
  readonly limit: 'depth' | 'states' | undefined
  /** The state limit of the search, to which the work after it stays in proportion. */
  readonly statesMax: number
  readonly frontiers: readonly PendingFrontier[]
  /** Throws if the search is asked to stop. */
  poll(): void
}

interface SearchedProtocol {
  readonly properties: readonly AnyProperty[]
  readonly progress: ProgressChecker
  readonly monitor: ClusterMonitor
  readonly reduced: ReducedSpace
  runTo(set: States, index: number): Run
}

export function checkProgress(model: SearchedProtocol, { set, limit, statesMax, frontiers, poll }: EndedSearch): void {
  const { progress, monitor, reduced } = model
  const listOf = (size: number, indexAt: (position: number) => number): CandidateList => ({
    size,
    at: (position) => ({ state: [...set.read(indexAt(position))], run: () => model.runTo(set, indexAt(position)) }),
  })
  const violated = monitor.violations().map(({ property }) => property)
  const space = {
    isComplete: limit === undefined,
    taken: () => monitor.model.taken(),
    renamings: reduced.symmetry?.renamings ?? [],
    resting: () => listOf(monitor.resting.length, (position) => monitor.resting.at(position)),
    all: () => listOf(set.size, (position) => position),
  }
  const open = model.properties.filter((each) => isQuiescenceProperty(each) && !violated.includes(each.name))
  progress.checkFinally(open, space, poll)
  if (space.isComplete) {
    const held = model.properties.filter((each) => !violated.includes(each.name))
    progress.checkChangedAnswers(held, () => samplePositions(set.size).map((index) => [...set.read(index)]))
  }
  // From the last state to the first, since most probes then end at a successor that is already settled.
  const someState = (test: (state: State) => boolean): boolean => {
    const stride = space.isComplete ? 1 : Math.ceil(set.size / SAMPLED_STATES)
    for (let index = set.size - 1; index >= 0; index -= stride) if (test([...set.read(index)])) return true
    return false
  }
  for (const property of model.properties.filter(isHistoryProperty))
    if (monitor.awaitingAnswers.has(property) && !violated.includes(property.name))
      progress.checkAnswers(property, someState, poll)
  if (frontiers.length === 0) return
  // The runs to the frontiers overlap, so one system spares most calls of handlers.
  const unbounded = withoutTimeoutBound(progress.judge.system)
  for (const frontier of frontiers) {
    const property = frontier.property as LivenessProperty<AnyView>
    const pending = pendingStates(progress, frontier, unbounded)
    progress.checkLiveness(property, pending, { limit, states: set.size, statesMax }, poll)
  }
}

/** Returns the state at each position of the frontier. */
function frontierStates({ vertices, graph }: PendingFrontier): (position: number) => number[] {
  const { set } = graph
  const indices = new Int32Array(graph.graph!.size)
  for (let index = set.size - 1; index >= 0; index--) indices[graph.vertexAt(index)] = index
  return (position) => [...set.read(indices[vertices[position]!]!)]
}

function pendingStates({ judge }: ProgressChecker, frontier: PendingFrontier, unbounded: System): CandidateList {
  const { vertices, product, graph } = frontier
  const stateAt = frontierStates(frontier)
  const runTo = (vertex: number): Run => {
    const { start, steps } = product.pathTo(vertex)
    return concretiseLasso(judge.system, { start, stem: steps, cycle: [], isShortest: false }, graph, unbounded).run
  }
  return {
    size: vertices.length,
    at: (position) => ({ state: stateAt(position), run: () => runTo(vertices[position]!) }),
  }
}
