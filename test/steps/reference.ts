/** Brute force for step properties: a breadth-first walk that calls the predicate on every transition, without any cache. */
import { describe as describeChoice, type System, viewOf } from '../../kernel/index.js'
import { MachineSystem } from '../../kernel/machine/index.js'

/** A view, a state or an event of a generated model, or a value that a test gets wrong on purpose. */
// biome-ignore lint/suspicious/noExplicitAny: the fields of a generated model have no static types
export type Untyped = any

interface Transition<View> {
  readonly before: View
  readonly after: View
  readonly event: Untyped
}

export interface Graph<View> {
  readonly initial: readonly View[]
  /** In order of distance. `length` counts the steps up to and including this one. */
  readonly transitions: readonly (Transition<View> & { readonly length: number })[]
  readonly states: number
}

type Edge<State> = readonly [event: unknown, after: State]

function walk<State, View>(
  starts: readonly State[],
  edgesOf: (state: State) => Edge<State>[],
  keyOf: (state: State) => string,
  show: (state: State) => View,
  statesMax: number,
): Graph<View> | undefined {
  const found = new Map(starts.map((state) => [keyOf(state), { state, depth: 0, view: show(state) }]))
  const initial = [...found.values()].map(({ view }) => view)
  const transitions: (Transition<View> & { length: number })[] = []
  for (const { state, depth, view } of found.values()) {
    if (found.size > statesMax) return undefined
    for (const [event, after] of edgesOf(state)) {
      const key = keyOf(after)
      if (!found.has(key)) found.set(key, { state: after, depth: depth + 1, view: show(after) })
      transitions.push({ before: view, after: found.get(key)!.view, event, length: depth + 1 })
    }
  }
  return { initial, transitions, states: found.size }
}

/** Events are taken from the schedule, so they do not pass through the code under test. `undefined` if it is too large. */
export function protocolGraph(system: System, statesMax: number): Graph<Untyped> | undefined {
  const { network } = system.at
  const edgesOf = (state: readonly number[]): Edge<readonly number[]>[] => {
    const events: number[] = []
    system.enabled(state, events, events)
    return events.flatMap((event) =>
      Array.from({ length: system.alternativeCount(state, event) }, (_, alternative) => {
        const scheduled: Untyped = describeChoice(system, state, { event, alternative }, false)
        return [{ node: scheduled.to, ...scheduled }, system.successor(state, event, alternative)] as const
      }),
    )
  }
  const rank = (envelope: number) => (system.cluster.fifo ? system.messages.linkOf(envelope) : envelope)
  const keyOf = (state: readonly number[]) =>
    `${state.slice(0, network)} ${state.slice(network).sort((a, b) => rank(a) - rank(b))}`
  return walk([system.initial], edgesOf, keyOf, (state) => viewOf(system, state), statesMax)
}

export function machineGraph(machine: ConstructorParameters<typeof MachineSystem>[0]): Graph<Untyped> {
  const system = new MachineSystem(machine)
  const starts: number[][] = []
  system.initial((words) => starts.push([...words]))
  const edgesOf = (state: number[]): Edge<number[]>[] => {
    const edges: Edge<number[]>[] = []
    system.successors(state, (words) => {
      const [action, parameter] = system.actions[system.lastAction]!.label.split(/[()]/)
      edges.push([{ type: 'action', action, parameters: parameter ? [parameter] : [] }, [...words]])
    })
    return edges
  }
  return walk(starts, edgesOf, String, (state) => system.variablesOf(state), Infinity)!
}

/** The length of the shortest run whose last step is not allowed, if there is one. */
export const shortestViolation = <View>(
  { transitions }: Graph<View>,
  holds: (before: View, after: View, event: Untyped) => boolean,
): number | undefined => transitions.find(({ before, after, event }) => !holds(before, after, event))?.length
