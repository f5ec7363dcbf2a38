/**
 * Availability in the sense of the CAP theorem: every operation at a live node succeeds, although a partition never heals.
 *
 * The cluster settles, a partition begins, and one client runs its operations alone. All runs from there are searched, for
 * each client and each partition. No other fault occurs.
 */

import {
  type AnyProtocol,
  BUDGETS,
  type ChosenEvent,
  clientOf,
  EVENT,
  eventOf,
  kindOf,
  nodeOf,
  operandOf,
  Run,
  type State,
  System,
} from '../../../kernel/index.js'
import { clientWord } from '../../../kernel/system/index.js'
import { listedOperationsOf, operationsOf } from '../../../kernel/system/workload/index.js'
import { citeStep, explanationFields } from '../../../traces/explanation/index.js'
import { recordTrace, type Trace } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'

export const AVAILABLE = 'every operation succeeds during a partition'

export type Availability =
  | { readonly verdict: 'valid'; readonly bounds: string }
  | { readonly verdict: 'invalid'; readonly trace: Trace }
  | { readonly verdict: 'unknown'; readonly reason: string }

export interface AvailabilityOptions {
  readonly config?: string | object
  /** One side of the only partition to try. Default: every partition. */
  readonly cutOff?: readonly string[]
}

const TIMEOUTS_MAX = 4
const STATES_MAX = 20_000
/** Bounds the settling, because nodes that poll each other never settle. */
const DELIVERIES_MAX = 50
const BUDGET = { ...Object.fromEntries(BUDGETS.map((name) => [name, 0])), partition: 1, timeout: TIMEOUTS_MAX }

/** One client during one partition. */
interface Scenario {
  readonly client: number
  readonly split: number
  /** The nodes at which it may invoke its operations. */
  readonly entries: ReadonlySet<number>
  /** The nodes that can affect it. */
  readonly nodes: ReadonlySet<number>
}

interface Vertex {
  readonly state: State
  readonly via?: { readonly from: Vertex; readonly choice: ChosenEvent }
  readonly predecessors: Vertex[]
  readonly successes: number
  readonly hasFailed: boolean
}

/**
 * `invalid` needs a failure that early timeouts cannot explain: either no run succeeds although one does without the
 * partition, or an operation is refused before any timeout. `valid` means that success stays reachable from every state.
 */
export function availabilityOf(protocol: AnyProtocol, { config, cutOff }: AvailabilityOptions = {}): Availability {
  const system = new System(withSplits(protocol), { ...(config !== undefined && { config }), faults: BUDGET })
  const scenarios = scenariosOf(system, cutOff)
  if (scenarios.length === 0) return { verdict: 'unknown', reason: 'there is no client, or no such partition' }
  const settled = settledRun(system)
  let states = 0
  let refusal: Trace | undefined
  let undecidedReason: string | undefined
  for (const scenario of scenarios) {
    const run = settled.prefix(settled.length)
    run.take({ event: eventOf(EVENT.partition, scenario.split), alternative: 0 })
    const graph = search(system, run.last, scenario)
    const done = graph.filter((vertex) => isDone(system, vertex, scenario))
    const isComplete = graph.length < STATES_MAX
    states += graph.length
    if (isComplete && done.length === 0 && succeedsUnpartitioned(system, settled.last, scenario)) {
      const proof = `It can succeed without the partition, but in no run with it (all ${count(graph.length, 'state')}, up to ${TIMEOUTS_MAX} timeouts).`
      return { verdict: 'invalid', trace: traceTo(run, deadEnd(system, graph, scenario), scenario, proof) }
    }
    const refused = graph.find(
      ({ hasFailed, state }) => hasFailed && system.budgetLeft(state, 'timeout') === TIMEOUTS_MAX,
    )
    if (refused)
      refusal ??= traceTo(
        run,
        refused,
        scenario,
        'No timeout is involved, and the node may refuse it without a partition too.',
      )
    if (!isComplete) undecidedReason ??= `a search reached its limit of ${count(STATES_MAX, 'state')}`
    else if (ancestorsOf(done).size < graph.length)
      undecidedReason ??= 'an operation does not succeed in every run, possibly because of the timeouts'
  }
  if (refusal !== undefined) return { verdict: 'invalid', trace: refusal }
  return undecidedReason === undefined
    ? { verdict: 'valid', bounds: boundsText(system, scenarios, states) }
    : { verdict: 'unknown', reason: undecidedReason }
}

/** A protocol may declare only other shapes of partition, but the definition concerns a split into two sides. */
function withSplits(protocol: AnyProtocol): AnyProtocol {
  const { definition } = protocol
  if (definition.network?.partitions === undefined) return protocol
  return { ...protocol, definition: { ...definition, network: { ...definition.network, partitions: ['split'] } } }
}

/** Small sides come first: their searches are the cheapest, and the most likely to block. */
function scenariosOf({ splits, cluster }: System, cutOff: readonly string[] | undefined): Scenario[] {
  const ids = cluster.nodes.map(({ id }): string => id)
  const isWanted = (side: readonly string[]): boolean =>
    cutOff === undefined || (side.length === cutOff.length && side.every((id) => cutOff.includes(id)))
  return splits
    .flatMap(({ groups }, split) =>
      listedOperationsOf(cluster, 'availability').flatMap((requests, client): Scenario[] => {
        if (requests.length === 0 || !groups.some(isWanted)) return []
        const sides = groups.map((side) => side.map((id) => ids.indexOf(id)))
        // A client that may choose its node is tried on each side, or it would always escape to the majority.
        const usable = sides.filter((side) => requests.every(({ nodes }) => nodes.some((node) => side.includes(node))))
        return (usable.length > 0 ? usable : [sides.flat()]).map((side) => ({
          client,
          split,
          entries: new Set(side),
          nodes: new Set(side),
        }))
      }),
    )
    .sort((a, b) => a.nodes.size - b.nodes.size)
}

function stepsOf(system: System, state: State): number[] {
  const steps: number[] = []
  system.enabled(state, steps, [])
  return steps
}

const isDelivery = (event: number): boolean => kindOf(event) === EVENT.deliver

function settledRun(system: System): Run {
  const run = new Run(system)
  while (run.length < DELIVERIES_MAX) {
    const event = stepsOf(system, run.last).find(isDelivery)
    if (event === undefined) break
    run.take({ event, alternative: 0 })
  }
  return run
}

function belongsToScenario(system: System, event: number, { client, entries, nodes }: Scenario): boolean {
  const [kind, operand] = [kindOf(event), operandOf(event)]
  if (kind === EVENT.invoke) return clientOf(event) === client && entries.has(nodeOf(event))
  if (kind === EVENT.deliver) return nodes.has(system.messages.receiverOf(operand))
  return kind === EVENT.timeout ? nodes.has(nodeOf(event)) : kind === EVENT.tick
}

const isDone = ({ cluster }: System, { successes }: Vertex, { client }: Scenario): boolean =>
  successes === cluster.clients[client]!.length

function vertexOf(system: System, state: State, via?: Vertex['via']): Vertex {
  const types = system.histories.eventsOf(state[system.at.history]!).map(({ type }) => type)
  const successes = types.filter((type) => type === 'ok').length
  return {
    state,
    ...(via && { via }),
    predecessors: [],
    successes,
    hasFailed: types.includes('fail') || types.includes('info'),
  }
}

/** Returns the states in breadth-first order. A run ends when the client has finished, or at its first failure. */
function search(system: System, start: State, scenario: Scenario): Vertex[] {
  const seen = new Map([[start.join(), vertexOf(system, start)]])
  for (const from of seen.values()) {
    if (seen.size >= STATES_MAX) break
    if (from.hasFailed || isDone(system, from, scenario)) continue
    for (const choice of choicesOf(system, from.state, scenario)) {
      const state = system.successor(from.state, choice.event, choice.alternative)
      const key = state.join()
      if (!seen.has(key)) seen.set(key, vertexOf(system, state, { from, choice }))
      seen.get(key)!.predecessors.push(from)
    }
  }
  return [...seen.values()]
}

const choicesOf = (system: System, state: State, scenario: Scenario): ChosenEvent[] =>
  stepsOf(system, state)
    .filter((event) => belongsToScenario(system, event, scenario))
    .flatMap((event) =>
      Array.from({ length: system.alternativeCount(state, event) }, (_, alternative) => ({ event, alternative })),
    )

/** A depth-first search that tries timers last, because one successful run is enough. */
function succeedsUnpartitioned(system: System, start: State, scenario: Scenario): boolean {
  const withAllNodes = { ...scenario, nodes: new Set(system.cluster.nodes.keys()) }
  const isTimer = ({ event }: ChosenEvent): number =>
    Number(kindOf(event) === EVENT.timeout || kindOf(event) === EVENT.tick)
  const seen = new Set<string>()
  const stack = [start]
  while (stack.length > 0 && seen.size < STATES_MAX) {
    const vertex = vertexOf(system, stack.pop()!)
    if (isDone(system, vertex, withAllNodes)) return true
    if (vertex.hasFailed || seen.has(vertex.state.join())) continue
    seen.add(vertex.state.join())
    for (const { event, alternative } of choicesOf(system, vertex.state, withAllNodes)
      .sort((a, b) => isTimer(a) - isTimer(b))
      .reverse())
      stack.push(system.successor(vertex.state, event, alternative))
  }
  return false
}

function ancestorsOf(vertices: readonly Vertex[]): Set<Vertex> {
  const found = new Set(vertices)
  for (const { predecessors } of found) for (const each of predecessors) found.add(each)
  return found
}

/** The nearest state in which the operation that never succeeds has failed, or waits with nothing left to deliver. */
function deadEnd(system: System, graph: readonly Vertex[], scenario: Scenario): Vertex {
  const most = graph.reduce((max, { successes }) => Math.max(max, successes), 0)
  const reached = graph.filter(
    ({ state, successes, hasFailed }) =>
      successes === most && (hasFailed || clientWord.isPending(state[system.at.clients + scenario.client]!)),
  )
  const isIdle = ({ state }: Vertex): boolean =>
    !choicesOf(system, state, scenario).some(({ event }) => isDelivery(event))
  return reached.find((vertex) => vertex.hasFailed || isIdle(vertex)) ?? reached[0]!
}

function traceTo(start: Run, end: Vertex, { client, split }: Scenario, proof: string): Trace {
  const run = start.prefix(start.length)
  const choices: ChosenEvent[] = []
  for (let { via } = end; via !== undefined; via = via.from.via) choices.unshift(via.choice)
  for (const choice of choices) run.take(choice)
  const { histories, at, splits } = run.system
  const { f, error } = histories.eventsOf(run.last[at.history]!).at(-1)!
  const [a, b] = splits[split]!.groups.map((side) => side.join(', '))
  const fate = end.hasFailed ? `fails${error === undefined ? '' : ` (${error})`}` : 'gets no answer'
  return recordTrace(run, {
    property: { name: AVAILABLE, kind: 'finally' },
    ...explanationFields([
      { parts: [`A partition separates ${a} from ${b} `, citeStep(start.length), ', and never heals.'] },
      { parts: [`client${client + 1}'s ${f} ${fate}.`] },
      { parts: [proof] },
    ]),
    modelFile: null,
    minimality: 'unshrunk',
    origin: { seed: null, run: null, steps: run.length },
  })
}

function boundsText({ cluster }: System, scenarios: readonly Scenario[], states: number): string {
  const requests = operationsOf(cluster)
  const nodes = [...new Set(requests.flatMap((request) => request.nodes))].map((node) => cluster.nodes[node]!.id)
  const partitions = count(new Set(scenarios.map(({ split }) => split)).size, 'partition')
  return `all ${count(states, 'state')} of ${count(requests.length, 'operation')} at ${nodes.join(', ')}; ${partitions}, one client at a time, up to ${TIMEOUTS_MAX} timeouts`
}
