/**
 * Decides how many states a breadth-first search may store, given its work so far. A state that only combines cached
 * steps costs far less than one that calls the user's code, so some searches may go on while their states are cheap.
 * Others end early, because their states are large or take many calls. All work is counted, and never timed, so a search ends at the same state on every machine.
 */
import { NO_NUMBER } from '../../engine/engine.js'

export interface StateLimits {
  /** Maximum number of stored states. Default: no limit. */
  readonly states?: number
  /** @internal A higher limit, for a simulation or a machine whose states are cheap. */
  readonly extendedStates?: number
  /** @internal Ends the search, as the limit on states does, once it has called the user's code this often. */
  readonly callsMax?: number
  /** @internal Set if the user asked for that many states, whatever they cost. Otherwise `states` is a budget. */
  readonly isExact?: boolean
}

/** See `ModelInstance`. No count depends on the number of threads, or on an earlier search. */
export interface WorkCounts {
  countCalls?(): number
  countProgramSteps?(): number
  /** The cost of storing and reading large values, as a number of ordinary states (see `Digests` and `workOfReading`). */
  countValueWork?(): number
  /** The most messages that were in flight in an expanded state. */
  countInFlightMax?(): number
  /** Whether a property has read them. */
  listsNetwork?(): boolean
}

export interface SearchSize {
  readonly states: number
  /** The number of states at each distance. The last level is complete. */
  readonly levels: readonly number[]
}

/** Starting a level takes as long as this many calls, which matters if the states form a long chain. */
const CALLS_PER_LEVEL = 5
/** The calls that a machine's search may add by its extension, for each state of its usual limit. */
const EXTENSION_CALLS_PER_STATE = 0.5
/** A search whose level has this share of the greatest width is likely to end soon, so its extended limits are multiplied. */
const NARROWING = { width: 0.9, limits: 1.5 }

/**
 * What a budget pays for, for each of its states. Ordinary models stay far below both, and so are limited by their states alone. The
 * reserve is for the start of a search, where nearly every step needs a call.
 */
const ALLOWANCE = { calls: 10, sizeWork: 1, reserveStates: 20_000 }
/** Visiting this many messages in flight takes as long as finding an ordinary state. So does listing far fewer for a property. */
const MESSAGES_PER_STATE = { visited: 1_000, listed: 25 }
/** The time of an ordinary state allows for listing this many. */
const ORDINARY_IN_FLIGHT_MAX = 128

/** The work that large states have added to a search, in ordinary states. */
export function sizeWorkOf(states: number, counts: WorkCounts): number {
  const inFlight = counts.countInFlightMax?.() ?? 0
  const listed = inFlight > ORDINARY_IN_FLIGHT_MAX && counts.listsNetwork?.() ? inFlight - ORDINARY_IN_FLIGHT_MAX : 0
  const perState = inFlight / MESSAGES_PER_STATE.visited + listed / MESSAGES_PER_STATE.listed
  return states * perState + (counts.countValueWork?.() ?? 0)
}

function isOverBudget(budget: number, { states }: SearchSize, calls: number, counts: WorkCounts): boolean {
  const paid = budget + ALLOWANCE.reserveStates
  return calls > ALLOWANCE.calls * paid || sizeWorkOf(states, counts) > ALLOWANCE.sizeWork * paid
}

export function stateLimitOf(limits: StateLimits, size: SearchSize, counts: WorkCounts): number {
  const { states = NO_NUMBER, extendedStates, callsMax, isExact = false } = limits
  const countCalls = (): number => (counts.countCalls?.() ?? 0) + CALLS_PER_LEVEL * size.levels.length
  if (callsMax !== undefined && countCalls() > callsMax) return size.states
  // The usual limit of a simulation was divided by the cost of a program's step, which most of its calls do not take.
  const budget = counts.countProgramSteps === undefined ? states : (extendedStates ?? states)
  if (!isExact && limits.states !== undefined && isOverBudget(budget, size, countCalls(), counts)) return size.states
  if (extendedStates === undefined) return states
  const extended =
    counts.countProgramSteps === undefined
      ? machineLimitOf(states, extendedStates, size, countCalls())
      : simulationLimitOf(states, extendedStates, size, counts.countProgramSteps())
  return extended ?? Math.max(states, size.states)
}

/** The extension lasts until programs have taken as many distinct steps as the usual limit has states. */
function simulationLimitOf(usual: number, extended: number, { levels }: SearchSize, steps: number): number | undefined {
  const factor = levels.at(-1)! < NARROWING.width * Math.max(...levels) ? NARROWING.limits : 1
  return steps < factor * usual ? Math.floor(factor * extended) : undefined
}

/** The extension has the states that its calls would pay for at their rate so far. It ends once those cannot suffice. */
function machineLimitOf(usual: number, extended: number, size: SearchSize, calls: number): number | undefined {
  const affordable = Math.floor((EXTENSION_CALLS_PER_STATE * usual * size.states) / calls)
  const limit = Math.min(extended, usual + affordable)
  return expectedStatesMin(size) <= limit ? limit : undefined
}

/**
 * A cautious estimate of all states. The levels of a finite search narrow about as slowly as they widen, so one that
 * is still widening has seen less than half, and the faster it widens, the less. The growth is taken over two levels,
 * because many machines alternate between wide and narrow ones.
 */
function expectedStatesMin({ states, levels }: SearchSize): number {
  const growth = levels.at(-1)! / (levels.at(-3) ?? 1)
  return growth < 1 ? states : 2 * growth ** 2 * states
}
