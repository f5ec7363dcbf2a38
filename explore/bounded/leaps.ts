/** The clocks that leap: one that stops only around deadlines, two that make a few very long leaps, and one that leaps at random. */
import { EVENT, isQuiescent, kindOf, type Run, type State, type System } from '../../kernel/index.js'
import { type ExtendedClock, TIME_MAX, tickEvent, ticksAllowed } from '../../kernel/system/time/index.js'
import { LAST_LEAPING_TICK, type RandomSource, type Scheduler, schedulerDefault } from '../walks/schedulers/index.js'
import { DEPTH_DEFAULT } from '../walks/schedules.js'
import { walk } from '../walks/walk.js'

/** A clock that stops at each tick up to the declared horizon, and within `margin` ticks of each deadline. */
export function timeAround(deadlines: Iterable<number>, declared: number, margin: number): Required<ExtendedClock> {
  const leaps: [number, number][] = []
  let lastTick = declared
  for (const deadline of [...deadlines].sort((a, b) => a - b)) {
    const ticks = deadline - margin - lastTick
    if (ticks > 1) leaps.push([lastTick, ticks])
    lastTick = Math.min(TIME_MAX, deadline + margin)
  }
  return { lastTick, leaps }
}

/** The longest leap of each group of random runs: 8 ticks, 64, and so on up to 2³⁶, which is two years in milliseconds. */
export const LEAP_SCALES: readonly number[] = Array.from({ length: 12 }, (_, i) => 8 ** (i + 1))

/** Enough for a value to be stored, to be moved to an older generation, and to be forgotten. */
const LONG_LEAPS = 3

/**
 * A clock that stops at each tick up to `lastNearTick`, and then reaches `lastTick` in a few equal leaps. Any two of its times are either
 * close or very far apart, so it passes an expiry between stored times without knowing its length.
 */
export function timeWithLongLeaps(lastNearTick: number, lastTick: number): Required<ExtendedClock> {
  const ticks = Math.floor((lastTick - lastNearTick) / LONG_LEAPS)
  const leaps = Array.from({ length: LONG_LEAPS }, (_, i) => [lastNearTick + i * ticks, ticks] as const)
  return { lastTick: lastNearTick + LONG_LEAPS * ticks, leaps }
}

/** A run lasts for this many of its longest leaps. */
const LEAPS_PER_RUN = 4

export const lastTickAt = (scale: number, declared: number): number =>
  Math.min(LAST_LEAPING_TICK, declared + LEAPS_PER_RUN * scale)

/**
 * A random run in which three of four ticks are leaps, of up to `scale` ticks. The scheduler still decides when time passes. That suits
 * a short run, whereas the long run of a world would spend all its time early, and so has `withLeaps`.
 */
export function leapingRun(system: System, random: RandomSource, scale: number): Run {
  const ticksLeft = (state: State): number => system.cluster.clock!.horizon - system.timeAt(state)
  const begin: Scheduler['begin'] = (...given) => {
    const policy = schedulerDefault.begin(...given)
    // This fills the gap to the scale below.
    const longest = scale / 2 ** random.nextInt(0, 2)
    return {
      choose(state, steps, faults) {
        const event = policy.choose(state, steps, faults)
        if (event === undefined || kindOf(event) !== EVENT.tick || random.nextInt(0, 3) === 0) return event
        return tickEvent(Math.min(random.nextInt(1, longest), ticksAllowed(system, state)))
      },
    }
  }
  const hasEnded = (state: State): boolean => ticksLeft(state) === 0 && isQuiescent(system, state)
  return walk(system, random, DEPTH_DEFAULT, { name: 'leaps', begin }, hasEnded)
}
