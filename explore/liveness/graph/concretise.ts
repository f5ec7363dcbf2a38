/** Turns a lasso of the graph into a concrete run: the stem and one pass around the cycle. */
import {
  type AnyView,
  type ChosenEvent,
  describe,
  KernelBug,
  ModelError,
  protocolName,
  Run,
  type State,
  System,
} from '../../../kernel/index.js'
import type { RelativeView } from '../../../properties/internal.js'
import type { Lasso } from './lasso.js'
import type { LassoPath } from './lazy-graph.js'
import type { GraphStep } from './product-graph.js'
import type { StateGraph } from './state-graph.js'

/**
 * A run whose last state is equivalent to the state after `start` steps, so that the steps between can repeat forever.
 */
export interface LassoRun {
  readonly run: Run
  /** Length of the stem, in steps. Equals the run's length if the run stutters in its last state. */
  readonly start: number
  /** Whether it is proved to be shortest. Default: false. */
  readonly isShortest?: boolean
  /** Whether no single step can be removed. Default: false. */
  readonly isMinimal?: boolean
}

/** Builds the run on a system without a timeout budget, because an infinite behaviour exceeds any bound. */
export function concretiseLasso(
  system: System,
  { stem, cycle, isShortest }: Lasso,
  graph: StateGraph,
  unbounded = withoutTimeoutBound(system),
): LassoRun {
  const run = new Run(unbounded)
  let state: readonly number[] = [...graph.set.read(0)]
  for (const [i, step] of [...stem, ...cycle].entries()) {
    const found = findStep(graph, state, step)
    if (found === undefined) throw missingStep(system, i + 1, graph.steps.equivalence?.view)
    const event = describe(system, state, found.choice)
    state = found.after
    const choice = run.resolve(event)
    if (choice === undefined) throw new KernelBug(`step ${i + 1} of a lasso cannot be taken: ${JSON.stringify(event)}`)
    run.take(choice)
  }
  return { run, start: stem.length, isShortest }
}

export function withoutTimeoutBound(system: System): System {
  const { cluster } = system
  if (cluster.budgets.timeout === Infinity || cluster.timers.names.length === 0) return system
  return new System(cluster.protocol, {
    config: cluster.configName ?? cluster.config,
    faults: { ...cluster.budgets, timeout: Infinity },
    lastTick: cluster.lastTick,
    stream: cluster.stream,
    ...(cluster.isWorkloadReplaced && cluster.workload !== null ? { workload: cluster.workload } : {}),
  })
}

/** The states of the same run, or `undefined` if a step is possible only in other states of its vertex. */
export function concretePath({ stem, cycle }: Lasso, graph: StateGraph): LassoPath | undefined {
  const states: State[] = [[...graph.set.read(0)]]
  const labels: number[] = []
  for (const step of [...stem, ...cycle]) {
    const found = findStep(graph, states.at(-1)!, step)
    if (found === undefined) return undefined
    states.push(found.after)
    labels.push(found.label)
  }
  return { states, start: stem.length, labelAt: (position) => labels[position]! }
}

interface ConcreteStep {
  readonly label: number
  readonly choice: ChosenEvent
  readonly after: State
}

function findStep(graph: StateGraph, state: State, wanted: GraphStep): ConcreteStep | undefined {
  const equivalence = graph.steps.equivalence!
  const isHidden = graph.vertexOf(state, state.length) === wanted.target
  const candidates: ConcreteStep[] = []
  graph.steps.of(state, {
    step: (label, words, length, event, alternative) => {
      if (label !== wanted.label && equivalence.view === undefined) return
      const after = Array.from(words.subarray(0, length))
      if (graph.vertexOf(after, length) === wanted.target && (!isHidden || equivalence.hidesDifference(state, after)))
        candidates.push({ label, choice: { event, alternative }, after })
    },
    blocked: () => {},
    exit: () => {},
  })
  return (
    candidates.find(({ label }) => label === wanted.label) ??
    candidates.find(({ after }) => equivalence.shiftedLabels(state, after).includes(wanted.label))
  )
}

/** Only an unsound view can identify states that have different steps; otherwise this is a bug. */
function missingStep({ cluster }: System, step: number, view: RelativeView<AnyView> | undefined): Error {
  if (view === undefined) return new KernelBug(`step ${step} of a lasso matches no transition`)
  return new ModelError(
    protocolName(cluster.protocol),
    `expected states that are equal in the view '${view.name}' to have the same future, but step ${step} of a counterexample cannot be taken`,
  )
}
