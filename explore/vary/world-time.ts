/**
 * Decides how far time leaps in a world. A world makes each of its runs at ever larger scales, so that a handler which catches up
 * tick by tick is seen to be slow while it is still affordable. Every scale costs a run, so most worlds stop at the one that passes
 * the constants of the design.
 */
import type { SystemOptions } from '../../kernel/index.js'
import type { Cluster } from '../../kernel/system/index.js'
import { CatchUpLimit } from '../../kernel/system/time/index.js'
import { NEAR_TICKS } from '../bounded/deadline-searcher.js'
import { isLeapingRun, LAST_LEAPING_TICK, LONGEST_LEAPS, scaleOfLeapingRun } from '../walks/schedulers/index.js'

/** Of every four worlds, these leap. Alternating would tie time to a dimension of size, since those take turns too. */
const LEAPING_TURNS = { of: 4, are: [1, 2] }
/** A deadline may be computed, or come from a package. So from this world on, one in `odds` of those that leap has every scale. */
const EVERY_SCALE = { fromTurn: 24, odds: 3 }
/** Most leaps are far below the longest of their scale, so that must exceed a constant by this factor. */
const MARGIN = 16
/** The time that the slow calls of handlers may take in one world. */
const SLOW_CALLS_MS = 20

/** The scales of the world with this number, as indices of `LONGEST_LEAPS`. Empty if it stays within the horizon. */
export function scalesOfWorld(index: number, largestConstant: number): number[] {
  if (!LEAPING_TURNS.are.includes(index % LEAPING_TURNS.of)) return []
  const hasAll = index >= EVERY_SCALE.fromTurn && index % EVERY_SCALE.odds === 0
  const isNeeded = (scale: number): boolean => scale === 0 || LONGEST_LEAPS[scale - 1]! < MARGIN * largestConstant
  return [...LONGEST_LEAPS.keys()].filter((scale) => hasAll || isNeeded(scale))
}

/** The scales that repeat the run with this number. */
export const scalesOfRun = (path: number): number[] => (isLeapingRun(path) ? [scaleOfLeapingRun(path)] : [])

/** The options of a system in which time leaps. Any handler can afford the first scale, so no result there depends on the machine. */
export function leapingClockOf({ clock }: Cluster, scales: readonly number[]): SystemOptions {
  const slowCallsMs = scales.some((scale) => scale > 0) ? SLOW_CALLS_MS : Infinity
  return { lastTick: LAST_LEAPING_TICK, catchUpLimit: new CatchUpLimit(clock!.horizon + NEAR_TICKS, slowCallsMs) }
}
