/**
 * A quiescent state may still have work for a later time: a timer or a kept message whose handler compares its clock with a
 * deadline. The horizon ends a search, but not time, so such a run is cut short rather than finished.
 */
import { catchModelError } from '../base/catch-model-error.js'
import { EVENT } from '../base/events/index.js'
import { CatchUpError, CatchUpLimit } from '../guards/catch-up.js'
import { isClockHeld, isIgnored } from './enabled.js'
import { eventOf, operandOf } from './events.js'
import type { State } from './layout.js'
import { lookAheadFrom, withCatchUpLimit } from './look-ahead.js'
import { isRotationIdle, judgeTimers } from './quiescence.js'
import { followRotation, otherPhasesOf } from './rotations/index.js'
import type { System } from './system.js'
import type { TimerChain } from './timer-chains.js'

/** Each of these ticks is tried, for work that is due only at certain times. */
const CONSECUTIVE_TICKS = 128
/** Then the distance grows by this factor, which finds any deadline, because a deadline stays passed. */
const GROWTH = 8
/**
 * How far to look, and how long the slow calls of one handler may take. It is over a century in milliseconds, and so includes a
 * date that counts from 1970.
 */
export const LOOK_AHEAD = { ticks: 2 ** 42, slowCallsMs: 100 }

/** Up to this distance, the tries may be denser than `GROWTH` makes them, to find a window that closes again. */
const DENSE_TICKS = 2_000_000_000

/** The growth with which this many tries cover that distance. */
export const growthFor = (tries: number): number => Math.min(GROWTH, DENSE_TICKS ** (1 / tries))

/**
 * Returns the least number of ticks up to `max` that passes the test. Beyond `consecutive` ticks, the test must stay passed until the
 * distance has grown by the factor `growth`.
 */
export function findLaterTick(
  test: (ticks: number) => boolean,
  max: number,
  consecutive = CONSECUTIVE_TICKS,
  growth = GROWTH,
): number | undefined {
  if (max < 1) return undefined
  let [failed, passed] = [0, 1]
  while (!test(passed)) {
    if (passed === max) return undefined
    failed = passed
    const factor = passed < DENSE_TICKS ? growth : GROWTH
    passed = passed < consecutive ? passed + 1 : Math.min(max, Math.ceil(factor * passed))
  }
  while (passed - failed > 1) {
    const middle = Math.floor((failed + passed) / 2)
    if (test(middle)) passed = middle
    else failed = middle
  }
  return passed
}

/** The deliveries of the messages that a network keeps while they have no effect. They need not be enabled. */
export function keptDeliveries({ at, cluster, locals, messages }: System, state: State): number[] {
  return (cluster.keepsIgnored ? state.slice(at.network) : [])
    .filter((envelope) => locals.canStep(state[messages.receiverOf(envelope)]!))
    .map((envelope) => eventOf(EVENT.deliver, envelope))
}

/**
 * Returns a number of ticks after which a quiescent state has work again, or `undefined` if time alone gives it none. A
 * handler that fails, or gets too costly, counts as work. The timers of programs are left to their runtime, which knows when they are due.
 */
export function ticksUntilWork(system: System, state: State, ignored: readonly string[]): number | undefined {
  const { cluster, locals } = system
  if (cluster.clock === null || isClockHeld(system, state)) return undefined
  const timed = [...cluster.nodes.keys()].filter(
    (node) => cluster.nodes[node]!.definition.runtime === undefined && locals.timersOf(state[node]!) !== 0,
  )
  if (timed.length === 0 && keptDeliveries(system, state).length === 0) return undefined
  const ahead = lookAheadFrom(system, state)
  const kept = keptDeliveries(ahead.system, ahead.state).map(operandOf)
  const rotationIn = (each: State, node: number) =>
    followRotation(ahead.system, each[node]!, ahead.system.nowAt(each, node), ignored)
  const rotations = cluster.nodes.map((_, node) => (timed.includes(node) ? rotationIn(ahead.state, node) : undefined))
  const stillRotates = (later: State, node: number): boolean => {
    const rotation = rotations[node] && rotationIn(later, node)
    return rotation !== undefined && isRotationIdle(ahead.system, later, rotation)
  }
  // A deadline may find a rotating node in any of its phases.
  const phases = [ahead.state, ...otherPhasesOf(ahead.state, rotations)]
  // A chain outlasts its tick, because a timer may pass a deadline on in the data of the next one.
  const chains = phases.map(() => timed.map((): TimerChain => new Map()))
  const isIdleAt = (time: number): boolean =>
    phases.every((phase, p) => {
      const later = ahead.system.withTime(phase, time)
      const isIdle = (node: number, i: number): boolean =>
        stillRotates(later, node) || judgeTimers(ahead.system, later, node, ignored, chains[p]![i]!).isIdle
      return timed.every(isIdle) && kept.every((envelope) => isIgnored(ahead.system, later, envelope))
    })
  const time = system.timeAt(state)
  const limit = new CatchUpLimit(time + CONSECUTIVE_TICKS, LOOK_AHEAD.slowCallsMs)
  let tried = 0
  const hasWork = (ticks: number): boolean => {
    tried = ticks
    return catchModelError(() => isIdleAt(time + ticks)) !== true
  }
  try {
    return withCatchUpLimit(ahead.system, limit, () => findLaterTick(hasWork, LOOK_AHEAD.ticks))
  } catch (error) {
    if (error instanceof CatchUpError) return tried
    throw error
  }
}
