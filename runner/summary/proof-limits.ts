/** What fixed random values and the bounds on time and timeouts kept from happening in a proof, and the words for it. */
import { listText } from '../../kernel/base/index.js'

/** What a proof does not cover, although the model has it. */
export interface ProofLimits {
  /** The proof holds up to this tick of the clock: its horizon, or a later one that was searched as well. */
  readonly lastTick?: number
  /** The first later tick at which a step has another result, if one was found. */
  readonly deadline?: number
  /** Later times were searched in part, up to this tick. */
  readonly searchedTick?: number
  /** The handler that ended that search early, because its work grows with the time that has passed. */
  readonly slowHandler?: string
  /** A deadline that lies beyond that search. */
  readonly missedDeadline?: number
  /** The timers, as `role.timer`, that were set and that the bound on timeouts never let fire. */
  readonly unfiredTimers?: readonly string[]
  /** The added timers that had to be counted against the bound on timeouts, for the search to finish. */
  readonly countedTimers?: readonly string[]
  /** Real code drew random values, and the proof covers one stream of them. Others were only sampled. */
  readonly oneStream?: true
  /** Real code read the time, and no `clock` lets it pass. */
  readonly stillTime?: true
}

const TIMERS_NAMED_MAX = 3

/** Takes the limits of each proved configuration. Example: `, up to tick 3 (a deadline lies at tick 5)`. */
export function proofLimitsText(all: readonly ProofLimits[]): string {
  const timed = all.filter(({ lastTick }) => lastTick !== undefined)
  const held = all.filter(({ unfiredTimers }) => unfiredTimers !== undefined)
  const counted = all.filter(({ countedTimers }) => countedTimers !== undefined)
  const drawing = all.filter(({ oneStream }) => oneStream)
  const still = all.filter(({ stillTime }) => stillTime)
  const clause = (some: readonly ProofLimits[], textOf: typeof timeText): string =>
    some.length === 0 ? '' : `, ${some.length === all.length ? '' : `in ${some.length} of them only `}${textOf(some)}`
  return [
    clause(drawing, () => 'for one stream of random values'),
    clause(still, () => 'while time stands still'),
    clause(timed, timeText),
    clause(counted, countedText),
    clause(held, timersText),
  ].join('')
}

/** The sentence that follows a proof if something was searched beyond it. */
export function laterTimesText(all: readonly ProofLimits[]): string {
  const missed = all.flatMap(({ missedDeadline }) => missedDeadline ?? [])
  if (missed.length > 0)
    return `Later times were searched in part, and never as far as the deadline at tick ${Math.min(...missed)}.`
  const cut = all.flatMap((each) => (each.slowHandler === undefined ? [] : (each.searchedTick ?? each.lastTick!)))
  if (cut.length > 0) return `Later times were searched in part, and only up to tick ${Math.min(...cut)}.`
  return all.some(({ searchedTick }) => searchedTick !== undefined) ? 'Later times were searched in part.' : ''
}

function timeText(all: readonly ProofLimits[]): string {
  const ticks = all.map(({ lastTick }) => lastTick!)
  const deadlines = all.flatMap(({ deadline }) => deadline ?? [])
  const isCommon = ticks.every((tick) => tick === ticks[0])
  const end = isCommon ? `tick ${ticks[0]}` : `ticks from ${Math.min(...ticks)} to ${Math.max(...ticks)}`
  if (deadlines.length === 0) return `up to ${end}`
  return `up to ${end} (${all.length === 1 ? 'a' : 'the first unsearched'} deadline lies at tick ${Math.min(...deadlines)})`
}

function countedText(all: readonly ProofLimits[]): string {
  const names = [...new Set(all.flatMap(({ countedTimers }) => countedTimers!))]
  return `with ${listText(names)} counted against the bound on timeouts`
}

function timersText(all: readonly ProofLimits[]): string {
  const names = [...new Set(all.flatMap(({ unfiredTimers }) => unfiredTimers!))]
  const rest = names.length - TIMERS_NAMED_MAX
  const shown = rest <= 1 ? names : [...names.slice(0, TIMERS_NAMED_MAX), `${rest} more timers`]
  return `if ${listText(shown)} never ${names.length === 1 ? 'fires' : 'fire'}`
}
