/**
 * Compares the outcome of a run, which is its stored data and its replies, with those of serial runs of the same system.
 *
 * Pending timers may finish deferred work, but must not erase a difference. So the data must be equal once the timers of
 * both runs have fired, with what a cleanup deletes put back. And at some point on that way, the observed data must equal
 * what the requests of the serial run have left. A fault or a job that has run leaves work half done, and lifts the latter.
 */

import { Numbering } from '../../../kernel/base/integers/index.js'
import type { System } from '../../../kernel/index.js'
import type { WorkloadOperation } from '../../../kernel/internal.js'
import { hasOverlap, type LogicalRequest, operationName, planOfRequests, statusOf } from './attempts.js'
import { EntryReader } from './entries.js'
import { type DataCourse, readCourse } from './later-data.js'
import { findNearestRun, type SerialDifference } from './nearest-run.js'
import { circumstancesOf, type ObservedOutcome, observedRepliesFor, type RunCircumstances } from './observed-outcome.js'
import { requestsOf } from './requests.js'
import { type RunMatch, SerialOutcomes } from './serial-outcomes.js'
import { NO_EARLY_TIMERS, type SerialGap, type SerialRun, type TimeAllowance } from './serial-runs.js'
import { type Moment, SerialWorld } from './serial-world.js'
import type { SimulatedPrograms } from './simulated-programs.js'
import { type StoredData, StoredDataReader, UndecidedComparison } from './stored-data.js'
import { withoutEqual } from './value-tree.js'

export interface ComparisonSettings {
  readonly ignore: readonly string[]
  readonly statesMax: number
}

export interface SerialMatch {
  readonly run: SerialRun
  /** What the match takes for granted. */
  readonly notes: readonly string[]
}

/** `undefined` if the outcomes differ. */
type Judgement = SerialMatch | UndecidedComparison | undefined

/** A difference that a timer removes only after this long may be a bug that a periodic job repairs. */
const REPAIR_DELAY_MS = 60_000
const NAMES_MAX = 3

const NEEDS_EXPIRY =
  'an outcome is serial only if a key expires between the operations, which a lost update would resemble. Without a clock, keys expire at any step: set clock: { horizon: 1 }'
const RETRY_IN_SAME_MILLISECOND =
  'a retry stores more if time has passed since the first attempt, but without a clock all read the same time: set clock: { horizon: 1 }'
const OWN_COLLISION =
  'the requests store more if time passes between them, also when they do not overlap; the search lets it pass only with timers or a clock, so that was not counted as a race'

const listOf = (names: readonly string[]): string => [...new Set(names)].slice(0, NAMES_MAX).join(', ')
const isMatch = (judgement: Judgement): judgement is SerialMatch => judgement !== undefined && 'run' in judgement

/** The first match, or else the first doubt. */
function bestOf(attempts: readonly (() => Judgement)[]): Judgement {
  let best: Judgement
  for (const attempt of attempts) {
    const judgement = attempt()
    if (isMatch(judgement)) return judgement
    best ??= judgement
  }
  return best
}

function judgementOf(run: SerialRun, match: RunMatch): Judgement {
  if (match.type === 'different') return undefined
  if (match.type === 'ambiguous')
    return new UndecidedComparison(
      `an outcome differs from a serial one only in what depends on chance or time, and is not clearly an id or a time: ${listOf(match.names)}. If any value will do there, name it in the option ignore`,
    )
  const notes = match.codes.map((name) => `the random number in ${name} counts as a code, and was renamed like an id`)
  return { run, notes }
}

export class SerialComparison {
  private readonly world: SerialWorld
  private readonly outcomes: SerialOutcomes
  private readonly observed: StoredDataReader
  /** Numbers the texts of data and replies, so that the keys of `results` are exact and still short. */
  private readonly texts = new Numbering<string>()
  private readonly results = new Map<string, Judgement>()

  constructor(
    private readonly system: System,
    programs: SimulatedPrograms,
    private readonly settings: ComparisonSettings,
  ) {
    const entries = new EntryReader(settings.ignore)
    this.observed = new StoredDataReader(system, programs, entries)
    this.world = new SerialWorld(system.copy(), programs, entries, settings.statesMax)
    this.outcomes = new SerialOutcomes(this.world)
  }

  /** Whether the outcome is, as it stands, that of a serial run in which no timer fires early. */
  matchesNow(outcome: ObservedOutcome): boolean {
    const now = this.observed.read(outcome.nodes)
    const judge = (run: SerialRun) => this.judgeAt(outcome, now, run, 'now')
    return isMatch(this.search(outcome, [now], 'now', NO_EARLY_TIMERS, judge))
  }

  /**
   * Returns a serial run with the same outcome, or `undefined` if there is none.
   * @throws UndecidedComparison if there may be one
   */
  findMatch(outcome: ObservedOutcome): SerialMatch | undefined {
    const course = this.courseOf(outcome)
    const circumstances = circumstancesOf(outcome, this.observed)
    const data = [course.now, ...course.stages.flatMap(({ actual, retained }) => [actual, retained])]
    const facts = [circumstances, course.stages.map(({ delayMs }) => delayMs), hasOverlap(outcome.history)]
    const judge = (run: SerialRun) => this.withoutCollisions(outcome, this.judge(outcome, course, circumstances, run))
    const result = this.search(outcome, data, facts, circumstances.allowance, judge)
    if (result instanceof UndecidedComparison) throw result
    return result
  }

  /** Whether the outcome would be another if the serial run left out these operations. */
  dependsOn(outcome: ObservedOutcome, run: SerialRun, omitted: readonly WorkloadOperation[]): boolean {
    const without = this.world.plainRun(
      run.done.flatMap(({ operation }) => (omitted.includes(operation) ? [] : operation)),
    )
    const differsAt = (moment: 'now' | 'settled') =>
      !isMatch(this.judgeAt(outcome, this.world.dataAt(run.state, moment), without!, moment))
    return without === undefined || differsAt('now') || differsAt('settled')
  }

  /** Whether the operation succeeds in every serial order. */
  neverFailsSerially(operation: WorkloadOperation): boolean {
    const requests = requestsOf(this.system)
      .flat()
      .map((each): LogicalRequest => [{ operation: each, end: undefined, status: 'certain' }])
    const search = this.world.runs.search(
      planOfRequests(requests, () => true),
      NO_EARLY_TIMERS,
    )
    for (let next = search.next(); ; next = search.next()) {
      if (next.done) return next.value === undefined
      if (next.value.done.some((each) => each.operation.id === operation.id && each.end.type !== 'ok')) return false
    }
  }

  /** Whether one of these operations is accepted when the clients take turns. */
  acceptsSerially(operations: readonly WorkloadOperation[]): boolean {
    const { done = [] } = this.world.plainRun(requestsOf(this.system).flat()) ?? {}
    return done.some(({ operation, end }) => operations.includes(operation) && statusOf(end) === 'certain')
  }

  findNearest(outcome: ObservedOutcome): SerialDifference {
    const { now, settled } = this.courseOf(outcome)
    const { mayHaveFault, hasRunJob } = circumstancesOf(outcome, this.observed)
    if (!mayHaveFault && !hasRunJob && !this.matchesNow(outcome))
      return findNearestRun(this.outcomes, outcome, now, 'now')
    return { ...findNearestRun(this.outcomes, outcome, settled, 'settled'), isAfterTimers: settled !== now }
  }

  private courseOf({ nodes }: ObservedOutcome): DataCourse {
    return readCourse(this.observed, nodes, this.observed.read(nodes))
  }

  /** `judge` may depend only on the replies, on `data`, which begins with that of the outcome, and on `facts`. */
  private search(
    outcome: ObservedOutcome,
    data: readonly StoredData[],
    facts: unknown,
    allowance: TimeAllowance,
    judge: (run: SerialRun) => Judgement,
  ): Judgement {
    const ends = outcome.requests.map((request) =>
      request.map(({ operation, end }) => [operation.id, end?.type, end?.value]),
    )
    const stored = data.map(({ tree, clock }) => [this.texts.of(tree.key), clock])
    const key = JSON.stringify([this.texts.of(JSON.stringify(ends)), stored, facts, [...allowance.counted]])
    if (this.results.has(key)) return this.results.get(key)
    const accepts = (run: SerialRun) =>
      this.outcomes.mayGive(run, observedRepliesFor(outcome, run, this.world.entries), data[0]!.clock)
    const search = this.world.runs.search(planOfRequests(outcome.requests, accepts), allowance)
    const remember = (result: Judgement) => this.results.set(key, result).get(key)
    let doubt: Judgement
    for (let next = search.next(); ; next = search.next()) {
      if (next.done) return remember(doubt ?? (next.value && this.describeGap(next.value, allowance)))
      const judgement = judge(next.value)
      if (isMatch(judgement) && !next.value.hasUntimedExpiry) return remember(judgement)
      doubt ??= isMatch(judgement) ? new UndecidedComparison(NEEDS_EXPIRY) : judgement
    }
  }

  private judgeAt(outcome: ObservedOutcome, data: StoredData, run: SerialRun, moment: Moment): Judgement {
    return judgementOf(
      run,
      this.outcomes.match(run, moment, observedRepliesFor(outcome, run, this.world.entries), data),
    )
  }

  private judge(outcome: ObservedOutcome, course: DataCourse, given: RunCircumstances, run: SerialRun): Judgement {
    const at = (data: StoredData, moment: Moment) => () => this.judgeAt(outcome, data, run, moment)
    // The timers of the serial run could otherwise have erased its side of the difference.
    const stages = run.hasEarlyTimer ? [] : course.stages
    if (given.mayHaveFault || given.hasRunJob)
      return bestOf([
        at(course.settled, 'settled'),
        // The job may already have cleaned up.
        ...(given.hasRunJob ? [at(course.settled, 'final')] : []),
        // A recovery may consist in deleting what the fault has left.
        ...(given.mayHaveFault ? stages.map(({ actual }) => at(actual, 'now')) : []),
      ])
    const now = at(course.now, 'now')()
    const writing = stages.filter(({ retained }) => retained !== course.now)
    if (now === undefined && writing.length === 0) return undefined
    const settled = at(course.settled, 'settled')()
    if (settled === undefined) return undefined
    const later = writing.map(
      ({ retained, delayMs }) =>
        () =>
          this.afterTimers(at(retained, 'now')(), course.now, retained, delayMs),
    )
    const reached = bestOf([() => now, ...later])
    return isMatch(reached) && !isMatch(settled) ? settled : reached
  }

  /** Qualifies a match that only the pending timers have brought about. */
  private afterTimers(judgement: Judgement, now: StoredData, later: StoredData, delayMs: number): Judgement {
    if (!isMatch(judgement)) return judgement
    const names = listOf(withoutEqual(later.entries, now.entries).map(({ name }) => name))
    const fact = `the requests may leave ${names} as no serial run does, until a timer of ${delayMs} ms changes it`
    if (delayMs < REPAIR_DELAY_MS)
      return { ...judgement, notes: [...judgement.notes, `${fact}; that counts as deferred work`] }
    return new UndecidedComparison(`${fact}. If it may be wrong for that long, name it in the option ignore`)
  }

  /** The clock stands still in the runs of a search, but real requests that do not overlap read different times. */
  private withoutCollisions({ history, requests }: ObservedOutcome, judgement: Judgement): Judgement {
    if (!isMatch(judgement)) return judgement
    const collides = (run: SerialRun | undefined) =>
      run !== undefined && this.outcomes.withoutCollision(run) !== undefined
    if (collides(judgement.run)) {
      const isRace = hasOverlap(history) && !this.outcomes.soloRunsOf(judgement.run).some(collides)
      return isRace ? undefined : { ...judgement, notes: [...judgement.notes, OWN_COLLISION] }
    }
    const hasRetry = requests.some(({ length }) => length > 1)
    const hidesRetry = hasRetry && collides(this.world.plainRun(requestsOf(this.system).flat()))
    return hidesRetry ? new UndecidedComparison(RETRY_IN_SAME_MILLISECOND) : judgement
  }

  private describeGap(gap: SerialGap, { timers }: TimeAllowance): UndecidedComparison {
    const advice = timers === Infinity ? ', or set bounds: { timeout: 1 } if timers fire repeatedly' : ''
    const problem =
      gap.kind === 'states'
        ? `they have more than ${this.settings.statesMax} states; raise the option states of the property${advice}`
        : gap.operation
          ? `${operationName(gap.operation)} does not end when it runs alone`
          : 'one of them never becomes quiescent'
    return new UndecidedComparison(`an outcome matches none of the serial runs that were computed, but ${problem}`)
  }
}
