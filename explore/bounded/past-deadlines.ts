/**
 * Searches the time beyond a clock's horizon. The horizon ends a search, but not time, so a violation there is one of the model.
 * There are five kinds of search, and each finds what the others miss:
 *
 * 1. A search of every tick, past the near deadlines. Only this one extends a proof.
 * 2. Random runs with ever longer leaps. They need no deadline, so they also catch a comparison of two stored times. They rarely hit a
 *    narrow window, such as the margin of a lease.
 * 3. A search whose clock stops only around each deadline, however far away. It follows the runs, which show how far the handlers can
 *    afford to leap.
 * 4. If that search is too large, or keeps revealing deadlines: searches whose clock leaps to the deadlines of each state's own steps.
 * 5. After a complete search within the horizon: a search whose clock makes a few very long leaps. It finds an expiry between two stored
 *    times that needs a rare order of steps, which the random runs miss.
 */
import { type AnyProtocol, ModelError, type SystemOptions } from '../../kernel/index.js'
import { buildCluster } from '../../kernel/system/index.js'
import { CatchUpError, TIME_MAX } from '../../kernel/system/time/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { LedgerFact } from '../verdicts/ledger/index.js'
import { factsOfDeadlineSearches } from './deadline-facts.js'
import {
  type DeadlineFindings,
  type DeadlineSearch,
  DeadlineSearcher,
  type LateWitness,
  NEAR_TICKS,
  type SearcherOptions,
  UNSEARCHED,
} from './deadline-searcher.js'
import { AT_DEADLINE, BEFORE_AND_AT_DEADLINE } from './following-clock.js'
import { LEAP_SCALES, timeAround, timeWithLongLeaps } from './leaps.js'

/** Survives structured cloning. */
export interface PastDeadlines {
  /** In ascending order of their horizons. */
  readonly searches: readonly DeadlineSearch[]
  readonly witnesses: readonly LateWitness[]
  /** What both mean for the verdicts. */
  readonly facts: readonly LedgerFact[]
}

export interface DeadlineRequest extends Omit<SearcherOptions, 'modelFile' | 'shouldStop'> {
  /** Those of a complete search with the declared horizon. Default: those of random runs. */
  readonly deadlines?: readonly number[] | undefined
  /** The steps of the random runs around the deadlines, if the states there are too many. */
  readonly steps: number
}

type DeadlineOptions = DeadlineRequest & SearcherOptions

/** Each search may reveal further deadlines, as a renewed lease does, so their number is limited. */
const RAISES_MAX = 3
/** The random runs around the deadlines come in batches, so that the later ones pass the deadlines that the earlier ones reveal. */
const BATCHES = 2
/** The steps of the runs with random leaps, for each scale. */
const STEPS_PER_SCALE = 1_000
/** If a handler ended those runs early, a deadline is still searched up to this multiple of the time that they reached. */
const REACH_FACTOR = 64
/** The most skew for which the clock makes further stops, on each side of a deadline. */
const SKEW_STOPS_MAX = 2
/** The states of each search with long leaps: a share of those of any other search here, and a limit. */
const LONG_LEAP_STATES = { share: 1 / 3, max: 100_000 }

/** `properties` are safety properties and `sometimes`. Throws `ModelError` if a handler fails before any of them is violated. */
export function searchPastDeadlines(
  protocol: AnyProtocol,
  properties: readonly AnyProperty[],
  given: SystemOptions,
  options: DeadlineOptions,
): PastDeadlines {
  const { clock, budgets } = buildCluster(protocol, given)
  // One tick more lets a timer fire late, which a test such as `now === until` does not survive.
  const margin = 1 + (budgets.clock > 0 ? Math.min(clock!.skew, SKEW_STOPS_MAX) : 0)
  const later = new DeadlineProgress(new DeadlineSearcher(protocol, given, options), properties, options)
  const isNearProved = later.searchEveryTick()
  const { reached, reach } = later.leapAtRandom()
  later.searchAroundDeadlines(margin, isNearProved, reach)
  later.searchLongLeaps(reached)
  later.noteMissedDeadline()
  const searches = later.searches.toSorted((a, b) => a.horizon - b.horizon)
  const { witnesses } = later
  return { searches, witnesses, facts: factsOfDeadlineSearches(properties, searches, witnesses) }
}

/** What has been searched and found so far. */
class DeadlineProgress {
  readonly searches: DeadlineSearch[] = []
  readonly witnesses: LateWitness[] = []
  /** Those of the steps within the horizon, in ascending order. */
  readonly #firstDeadlines: readonly number[]
  readonly #deadlines: Set<number>
  /** The properties that have no witness yet. */
  #open: readonly AnyProperty[]
  #isDecided = false

  constructor(
    private readonly searcher: DeadlineSearcher,
    properties: readonly AnyProperty[],
    private readonly options: DeadlineOptions,
  ) {
    this.#open = properties
    this.#firstDeadlines = options.deadlines ?? searcher.discover(options.steps)
    this.#deadlines = new Set(this.#firstDeadlines)
  }

  get #isOver(): boolean {
    return this.#isDecided || this.options.shouldStop()
  }

  readonly #isNear = (tick: number): boolean => tick - this.searcher.declared <= NEAR_TICKS

  /** Returns whether all of its searches were complete. None can be, unless that of the declared horizon was. */
  searchEveryTick(): boolean {
    let { deadlines } = this.options
    if (deadlines === undefined) return false
    for (let raises = 0; raises < RAISES_MAX && !this.#isOver; raises++) {
      const deadline: number | undefined = deadlines.findLast(this.#isNear)
      if (deadline === undefined) break
      const time = { lastTick: deadline + 1 }
      const round = this.#add(`the deadline at tick ${deadline}`, () => this.searcher.search(time, this.#open))
      if (!round?.isComplete) return false
      deadlines = round.deadlines
    }
    return true
  }

  /** `reached` is the last tick of the runs. `reach` is the last one at which the handlers are likely to be affordable. */
  leapAtRandom(): { readonly reached: number; readonly reach: number } {
    let reached = this.searcher.declared + NEAR_TICKS
    for (const scale of LEAP_SCALES) {
      if (this.#isOver) break
      const round = this.#add('the horizon', () => this.searcher.leap(scale, this.#open, STEPS_PER_SCALE))
      if (round === undefined) return { reached, reach: Math.min(TIME_MAX, REACH_FACTOR * reached) }
      reached = round.horizon
    }
    return { reached, reach: TIME_MAX }
  }

  searchAroundDeadlines(margin: number, isNearProved: boolean, reach: number): void {
    const { searcher, options } = this
    const affordable = (): number[] => [...this.#deadlines].filter((tick) => tick <= reach)
    if (affordable().every((tick) => isNearProved && this.#isNear(tick))) {
      // The deadlines within a horizon that is too far to prove are left to the random leaps. With `maxDelay` those miss them,
      // since a message can be late only by a few ticks.
      if (!isNearProved && searcher.limitsDelays) this.#follow(reach, () => 'the horizon')
      return
    }
    const timeNow = () => timeAround(affordable(), searcher.declared, margin)
    const place = (): string => `the deadline at tick ${Math.max(...affordable())}`
    for (let raises = 0; raises < RAISES_MAX && !this.#isOver; raises++) {
      const before = timeNow()
      const round = this.#add(place(), () => searcher.search(before, this.#open))
      if (round === undefined) return
      if (round.handlersNever === undefined) break
      if (JSON.stringify(timeNow()) === JSON.stringify(before)) return
    }
    if (!this.#follow(reach, place)) return
    for (let batch = 0; batch < BATCHES && !this.#isOver; batch++) {
      const sample = () => searcher.sample(timeNow(), this.#open, options.steps / BATCHES, batch)
      if (this.#add(place(), sample) === undefined) return
    }
  }

  /** Returns whether further searches may follow. */
  #follow(reach: number, place: () => string): boolean {
    return [AT_DEADLINE, BEFORE_AND_AT_DEADLINE].every(
      (stops) =>
        !this.#isOver && this.#add(place(), () => this.searcher.follow(stops, reach, this.#open)) !== undefined,
    )
  }

  /** If the states with the ticks of the horizon are too many, a clock that only leaps has far fewer, and so gets deeper. */
  searchLongLeaps(lastTick: number): void {
    const { searcher, options } = this
    if (options.deadlines === undefined) return
    const states = Math.min(LONG_LEAP_STATES.max, Math.ceil(LONG_LEAP_STATES.share * options.states))
    for (const lastNearTick of new Set([searcher.declared, 0])) {
      if (this.#isOver) return
      const time = timeWithLongLeaps(lastNearTick, lastTick)
      const round = this.#add('the horizon', () => searcher.searchLongLeaps(time, this.#open, states))
      if (round === undefined || round.handlersNever !== undefined) return
    }
  }

  /** A renewed lease always has a further deadline, so only one that a step within the horizon has is worth naming. */
  noteMissedDeadline(): void {
    const missedDeadline = this.#firstDeadlines.find((tick) => tick > this.#lastTick)
    if (missedDeadline !== undefined && !this.#isOver) this.#noteEnd({ missedDeadline })
  }

  get #lastTick(): number {
    return Math.max(this.searcher.declared, ...this.searches.map(({ horizon }) => horizon))
  }

  #noteEnd(reason: Pick<DeadlineSearch, 'slowHandler' | 'missedDeadline'>): void {
    this.searches.push({ ...UNSEARCHED, stops: 'none', horizon: this.#lastTick, facts: [], ...reason })
  }

  /** Returns `undefined` if a handler was too costly. */
  #add(place: string, work: () => DeadlineFindings): DeadlineFindings | undefined {
    let round: DeadlineFindings
    try {
      round = work()
    } catch (error) {
      if (error instanceof ModelError) error.message += `, in the search past ${place}`
      if (!(error instanceof CatchUpError)) throw error
      this.#noteEnd({ slowHandler: error.handler })
      return undefined
    }
    const { witnesses, ...search } = round
    this.searches.push(search)
    this.witnesses.push(...witnesses)
    for (const tick of search.deadlines) this.#deadlines.add(tick)
    const decided = this.#open.filter(({ name }) => witnesses.some(({ trace }) => trace.property.name === name))
    this.#open = this.#open.filter((each) => !decided.includes(each))
    this.#isDecided = this.#open.length === 0 || decided.some(this.searcher.endsSearch)
    return round
  }
}
