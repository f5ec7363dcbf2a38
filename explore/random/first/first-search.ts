/**
 * The first search of a check: one search for a violation in all configurations of a suite, before any work that only a pass needs.
 * It judges only the safety properties that should hold. What it finds must be confirmed (see `confirmedViolations`), and what it
 * does not find is no evidence for anything.
 *
 * It counts its work, and uses systems of its own, so its result depends only on the models, the seed and the limits.
 */
import { isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Judge } from '../../judging/judge.js'
import { provedStalls } from '../../liveness/progress/index.js'
import { seededSource } from '../../walks/seeded-source.js'
import { type PathStep, replayPath } from '../guided/path.js'
import type { SearchedConfiguration, ViolatingPath } from './configuration-search.js'
import { type FirstFinding, SharedSearch } from './shared-search.js'
import { smallestViolation } from './smallest-violation.js'

export interface FirstSearchRequest {
  readonly seed: number
  /** The maximum length of a run. */
  readonly depth: number
  /** The most work. A step is one unit, and a call of a handler whose result is not cached is three more. */
  readonly work: number
  /** The names of the properties at whose violation the search ends. That of any other is only recorded. */
  readonly until: readonly string[]
  /**
   * If given, the first violation of another property does end the search, unless this much further work in its configuration
   * violates one of `until`.
   */
  readonly workPastLemma?: number
}

/** Plain data, so it can cross threads. */
export interface FirstSearchResult {
  /** In the order in which they were found. Only the last can have ended the search. */
  readonly findings: readonly FirstFinding[]
  /** `spent`: it did all the work that was due, and violated none of `until`. */
  readonly end: 'found' | 'spent' | 'stopped' | 'paused'
  readonly work: number
}

interface FirstSearchOptions {
  /** The search pauses after this much work, unless it has found something. A pause changes nothing that it finds. */
  readonly pauseAt?: number | undefined
  /** Polled between turns. */
  readonly shouldStop?: () => boolean
  readonly onProgress?: (work: number) => void
}

/** The search ends early if the second half of its work has met no new situation, but not before this much work. */
const WORK_MIN = 40_000
/** The same if the second half has met nothing new at all, which means that the configurations are small. */
const WORK_MIN_IF_SMALL = 2_000
const PROGRESS_WORK = 2_000

export class FirstSearch {
  readonly #shared: SharedSearch

  constructor(
    configurations: readonly SearchedConfiguration[],
    private readonly request: FirstSearchRequest,
  ) {
    this.#shared = new SharedSearch(configurations, {
      random: seededSource(String(request.seed)),
      depth: request.depth,
    })
  }

  /** Call it again only after a pause, to go on from there. */
  run({ pauseAt = Infinity, shouldStop = () => false, onProgress }: FirstSearchOptions = {}): FirstSearchResult {
    const [shared, request] = [this.#shared, this.request]
    const isDecisive = ({ name }: AnyProperty): boolean => request.until.includes(name)
    const findings: FirstFinding[] = []
    const violated = new Set<string>()
    const resultOf = (end: FirstSearchResult['end']): FirstSearchResult => ({ findings, end, work: shared.work })
    let lemma: { readonly index: number; readonly violation: ViolatingPath; readonly endsAt: number } | undefined
    for (let reportedAt = 0; shared.work < (lemma?.endsAt ?? workDue(shared, request));) {
      if (shouldStop()) return resultOf('stopped')
      if (shared.work >= pauseAt && findings.length === 0) return resultOf('paused')
      const { index, take } = shared.nextTurn(lemma?.index)
      if (catchModelError(take) instanceof ModelError) {
        findings.push({ index, path: shared.existingSearchOf(index)?.latestPath ?? [] })
        return resultOf('found')
      }
      const search = shared.searchOf(index)
      const violations = search.hasViolations
        ? search.takeViolations().filter(({ property }) => !violated.has(property.name))
        : []
      const decisive = violations.find(({ property }) => isDecisive(property))
      if (decisive !== undefined) {
        findings.push(smallestViolation(shared, index, decisive, { mayLead: isDecisive, shouldStop }))
        return resultOf('found')
      }
      if (violations.length > 0 && request.workPastLemma !== undefined)
        lemma ??= { index, violation: violations[0]!, endsAt: shared.work + request.workPastLemma }
      for (const { property, path } of violations) {
        violated.add(property.name)
        findings.push({ index, path })
      }
      if (shared.work - reportedAt < PROGRESS_WORK) continue
      reportedAt = shared.work
      onProgress?.(reportedAt)
    }
    if (lemma === undefined) return resultOf('spent')
    const smallest = smallestViolation(shared, lemma.index, lemma.violation, { mayLead: () => true, shouldStop })
    return { ...resultOf('found'), findings: [smallest] }
  }
}

const workDue = ({ workAtNewSituation, workAtNewCoverage }: SharedSearch, { work }: FirstSearchRequest): number =>
  Math.min(work, Math.max(WORK_MIN, 2 * workAtNewSituation), Math.max(WORK_MIN_IF_SMALL, 2 * workAtNewCoverage))

export interface ConfirmedViolation {
  readonly property: string
  /** The error message, if the property threw instead of returning `false`. */
  readonly threw: string | undefined
}

/**
 * Takes the steps of a finding in the judge's system, and returns the properties that the run violates there. Throws `ModelError`,
 * with its schedule, if a handler fails.
 */
export function confirmedViolations(
  path: readonly PathStep[],
  properties: readonly AnyProperty[],
  judge: Judge,
): ConfirmedViolation[] {
  const run = replayPath(judge.system, path)
  try {
    const violated = properties.flatMap((property) => {
      const failsAt = judge.failsAt(run, property)
      return failsAt === undefined ? [] : { property: property.name, threw: judge.thrownAt(run, failsAt, property) }
    })
    if (violated.length > 0) return violated
    const stalled = provedStalls(run, properties.filter(isQuiescenceProperty), judge)
    return stalled.map(({ name }) => ({ property: name, threw: undefined }))
  } catch (error) {
    throw run.blame(error)
  }
}
