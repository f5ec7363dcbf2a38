/** Properties of a mixed protocol whose answers follow from the reference semantics alone. */
import type { AnyProtocol, AnyView, Clock } from '../../../kernel/index.js'
import {
  type AnyProperty,
  always,
  eventually,
  everyStep,
  finallyHolds,
  sometimes,
} from '../../../properties/kinds/index.js'
import { Reference } from '../../reference/implementation.js'
import { canonical, type ReferenceState } from '../../reference/state.js'
import type { NaiveResult } from '../oracle.js'
import type { MixedNode } from './mixed-protocol.js'

export interface KnownAnswer {
  readonly property: AnyProperty
  readonly isViolated: boolean
  /** The steps of a shortest counterexample. */
  readonly shortest?: number
}

/** The part of a state that the properties read. */
const summarise = (nodes: readonly unknown[]): string =>
  (nodes as readonly MixedNode[]).map(({ value, lease }) => `${value} ${lease}`).join()
export const ofView = ({ nodes }: AnyView): string => summarise(Object.values(nodes).flat())
export const ofState = ({ nodes }: ReferenceState): string => summarise(Object.values(nodes).map(({ state }) => state))

const holding = (property: object): KnownAnswer => ({ property: property as AnyProperty, isViolated: false })
const violated = (property: object, shortest?: number): KnownAnswer => ({
  property: property as AnyProperty,
  isViolated: true,
  ...(shortest !== undefined && { shortest }),
})

/** For each kind, one property allows exactly what the reference does, and another forbids the last thing that it found. */
export function knownAnswersOf(protocol: AnyProtocol, { levels }: NaiveResult): KnownAnswer[] {
  const reference = new Reference(protocol)
  const [states, steps] = [new Map<string, number>(), new Map<string, number>()]
  for (const [distance, level] of levels.entries())
    for (const state of level) {
      const before = ofState(state)
      if (!states.has(before)) states.set(before, distance)
      for (const after of reference.successors(state).map(ofState))
        if (after !== before && !steps.has(`${before} > ${after}`)) steps.set(`${before} > ${after}`, distance + 1)
    }
  const [[lastState, stateDistance], [lastStep, stepDistance]] = [[...states].at(-1)!, [...steps].at(-1)!]
  const stepOf = (before: AnyView, after: AnyView): string => `${ofView(before)} > ${ofView(after)}`
  // The reference has listed only the states within the horizon, and a check also searches later times.
  const { horizon = Infinity } = (protocol.definition.clock ?? {}) as Partial<Clock>
  const isLate = ({ time }: AnyView): boolean => time > horizon
  return [
    holding(always<AnyView>('known states', (view) => isLate(view) || states.has(ofView(view)))),
    violated(
      always<AnyView>('avoids a state', (view) => ofView(view) !== lastState),
      stateDistance,
    ),
    holding(sometimes<AnyView>('reaches a state', (view) => ofView(view) === lastState)),
    holding(
      everyStep<AnyView>('known steps', (a, b) => isLate(b) || ofView(a) === ofView(b) || steps.has(stepOf(a, b))),
    ),
    violated(
      everyStep<AnyView>('avoids a step', (a, b) => stepOf(a, b) !== lastStep),
      stepDistance,
    ),
    // A repeating network never empties.
    ...(protocol.definition.network?.delivery === 'repeated' ? [] : answersAboutEnds(protocol, levels.flat())),
  ]
}

function answersAboutEnds(protocol: AnyProtocol, states: readonly ReferenceState[]): KnownAnswer[] {
  const ends = lastingSummaries(protocol, states)
  const isEnd = (view: AnyView): boolean => ends.has(ofView(view))
  const over = states.findLast(isSurelyOver)
  const fairness = { weak: ['deliver', 'timeout', 'invoke', 'tick', 'restart', 'resume', 'heal'] } as const
  return [
    holding(finallyHolds('known ends', isEnd)),
    ...(over ? [violated(finallyHolds<AnyView>('avoids an end', (view) => ofView(view) !== ofState(over)))] : []),
    // A lasso may exceed a bound on timeouts, and then has states that the reference has not listed.
    ...(states[0]!.budgets.timeout === Infinity ? [holding(eventually('ends', isEnd, { fairness }))] : []),
  ]
}

const isSurelyOver = ({ nodes, flight, clients }: ReferenceState): boolean =>
  flight.length === 0 &&
  Object.values(nodes).every(({ up, timers }) => up && timers.length === 0) &&
  clients.every(({ ended }) => ended > 0)

/** The summaries that can last for ever once the faults have stopped, with timeouts and time unlimited. */
function lastingSummaries(protocol: AnyProtocol, starts: readonly ReferenceState[]): Set<string> {
  const { definition } = protocol
  const clock = definition.clock && { ...(definition.clock as Clock), horizon: Infinity }
  const reference = new Reference({ ...protocol, definition: { ...definition, ...(clock && { clock }) } })
  const { restart = 0, heal = 0, resume = 0 } = reference.initial.budgets
  const budgets = { timeout: Infinity, restart, heal, resume }
  const [lasting, seen] = [new Set<string>(), new Set<string>()]
  const keyOf = (state: ReferenceState): string => canonical(state, definition.network?.order === 'fifo')
  const visit = (state: ReferenceState, key = keyOf(state)): void => {
    if (seen.has(key)) return
    seen.add(key)
    const { lease, until } = state.nodes.hub!.state as MixedNode
    // Only the lease reads the clock, so other ticks change nothing.
    const isWaiting = lease === 'held' && state.time + state.skews.hub! < until
    const successors = reference
      .successors(state)
      .filter(({ time }) => isWaiting || time === state.time)
      .map((next) => ({ ...next, budgets }))
      .map((next) => [next, keyOf(next)] as const)
    if (successors.every(([, nextKey]) => nextKey === key)) lasting.add(ofState(state))
    for (const [next, nextKey] of successors) visit(next, nextKey)
  }
  for (const start of starts) visit({ ...start, budgets })
  return lasting
}
