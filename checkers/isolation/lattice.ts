/** Checks all isolation levels and finds the boundary between those that hold and those that fail. */
import { explainOrElse } from '../../kernel/base/index.js'
import { type Limits, type Verdict, worst } from '../verdict.js'
import { type Anomalies, anomalyNames, findAnomalies, type KeyAssumptions } from './anomalies/index.js'
import { cachedAnomalies } from './explanation/index.js'
import { explainDecision, type IsolationResult, type LevelResult } from './judge.js'
import {
  type Definition,
  hierarchyOf,
  type Implication,
  type IsolationLevel,
  isolationLevels,
  ruleOf,
  STOPPED,
} from './levels/index.js'
import type { Observations } from './observations/index.js'
import { type LevelResults, settleLevels } from './settle.js'

export interface LatticeLevel {
  readonly level: IsolationLevel
  readonly verdict: Verdict
  /** A weaker failing level that implies this failure and holds the evidence. */
  readonly because?: IsolationLevel
  /** A stronger valid level that implies this one. */
  readonly impliedBy?: IsolationLevel
  /** Present unless the verdict follows from another level's. */
  readonly result?: IsolationResult
}

export interface Lattice {
  readonly type: 'lattice'
  readonly definition: Definition
  /** Present if the history has predicate reads. Without them, repeatable read implies snapshot isolation. */
  readonly hasPredicates?: true
  /** `valid` if all levels hold. */
  readonly verdict: Verdict
  /** Weakest first. Omits levels that need information the history lacks, such as real time. */
  readonly levels: readonly LatticeLevel[]
  /** The maximal levels that hold. */
  readonly strongest: readonly IsolationLevel[]
  /** The minimal levels that fail. */
  readonly weakestFailing: readonly IsolationLevel[]
  /** The anomalies found, regardless of level. */
  readonly anomalies: Anomalies['anomalies']
  /** Anomalies whose search reached a limit. */
  readonly undecided: Anomalies['undecided']
  /** Present when no level could have failed. */
  readonly vacuous?: string
  /** What may explain a violation, such as an initial value that was not declared. One sentence each. */
  readonly notes?: readonly string[]
}

/** Withdraws the verdicts of all levels. */
export function undecidedLattice(lattice: Lattice, result: IsolationResult & { readonly verdict: 'unknown' }): Lattice {
  const { verdict } = result
  const levels = lattice.levels.map(({ level }) => ({ level, verdict, result }))
  return { ...lattice, verdict, strongest: [], weakestFailing: [], levels }
}

/** Returns the levels that are distinct under the definition and checkable on the history. */
function applicableLevels(definition: Definition, { realTime }: { readonly realTime: boolean }): IsolationLevel[] {
  return isolationLevels.filter((level) => {
    if (level === 'strict-serializable' || level === 'strong-snapshot-isolation') return realTime
    // Under Biswas-Enea the session forms equal their base levels. They do not define repeatable read.
    const forms = ['strong-session-snapshot-isolation', 'strong-session-serializable', 'repeatable-read']
    return definition === 'adya' || !forms.includes(level)
  })
}

/**
 * Checks all levels on shared observations. Levels decided before a limit is reached keep their verdicts.
 * @param keys register assumptions, which can reveal more anomalies but do not affect the levels
 * @param onProgress receives the levels that are decided so far, before a search that may take long
 */
export function judgeLattice(
  seen: Observations,
  definition: Definition,
  limits: Limits,
  keys: KeyAssumptions = {},
  onProgress?: (partial: Lattice) => void,
): Lattice {
  const { shouldStop = () => false } = limits
  const applicable = applicableLevels(definition, seen.history)
  const explained = new Map<IsolationLevel, IsolationResult>()
  const explain = (level: IsolationLevel, outcome: LevelResult): IsolationResult =>
    outcome.verdict === 'unknown'
      ? outcome
      : explained.getOrInsertComputed(level, () => explainDecision(seen, ruleOf(level, definition), outcome, limits))
  let found: ListedAnomalies | undefined
  const findOnce = (): ListedAnomalies => (found ??= listAnomalies(seen, keys, shouldStop))
  const outcomes = settleLevels(seen, definition, applicable, limits, (partial) => {
    const levels = levelsOf(applicable, partial, hierarchyOf(seen), explain)
    // Until a level fails, the remaining levels matter more than a search for anomalies.
    const anomalies = levels.some(({ verdict }) => verdict === 'invalid') ? findOnce() : NOT_SEARCHED
    onProgress?.(latticeOf(seen, definition, levels, anomalies))
  })
  return latticeOf(seen, definition, levelsOf(applicable, outcomes, hierarchyOf(seen), explain), findOnce())
}

const NOT_SEARCHED: Anomalies = { anomalies: [], undecided: anomalyNames }

type ListedAnomalies = Anomalies & Pick<Lattice, 'notes'>

/** No verdict depends on the list, so a failure leaves only the anomalies undecided. */
function listAnomalies(seen: Observations, keys: KeyAssumptions, shouldStop: () => boolean): ListedAnomalies {
  return explainOrElse<ListedAnomalies>(
    'the list of anomalies',
    () =>
      Object.keys(keys).length === 0 ? cachedAnomalies(seen, shouldStop) : findAnomalies(seen, { keys, shouldStop }),
    (warning) => ({ ...NOT_SEARCHED, notes: [warning] }),
  )
}

function latticeOf(
  seen: Observations,
  definition: Definition,
  levels: readonly LatticeLevel[],
  anomalies: ListedAnomalies,
): Lattice {
  const holds = (verdict: Verdict) => levels.filter((each) => each.verdict === verdict).map(({ level }) => level)
  const [valid, invalid] = [holds('valid'), holds('invalid')]
  const vacuous = levels.map(({ result }) => result && 'vacuous' in result && result.vacuous).find((text) => text)
  return {
    type: 'lattice',
    definition,
    ...(seen.hasPredicates && { hasPredicates: true }),
    verdict: worst(levels.map(({ verdict }) => verdict)),
    levels,
    strongest: strongestOf(valid, hierarchyOf(seen)),
    weakestFailing: weakestOf(invalid, hierarchyOf(seen)),
    ...anomalies,
    ...(vacuous ? { vacuous } : {}),
  }
}

const strongestOf = (levels: readonly IsolationLevel[], implies: Implication) =>
  levels.filter((level) => !levels.some((other) => other !== level && implies(other, level)))
const weakestOf = (levels: readonly IsolationLevel[], implies: Implication) =>
  levels.filter((level) => !levels.some((other) => other !== level && implies(level, other)))

/** Builds the level entries. Implied verdicts get no result of their own. */
function levelsOf(
  applicable: readonly IsolationLevel[],
  outcomes: LevelResults,
  implies: Implication,
  explain: (level: IsolationLevel, outcome: LevelResult) => IsolationResult,
): LatticeLevel[] {
  const { strongest, weakest } = frontierOf(outcomes, implies)
  return applicable.map((level): LatticeLevel => {
    const impliedBy = strongest.find((other) => implies(other, level))
    if (impliedBy !== undefined && impliedBy !== level) return { level, verdict: 'valid', impliedBy }
    const because = weakest.find((other) => implies(level, other))
    if (because !== undefined && because !== level) return { level, verdict: 'invalid', because }
    const result = explain(level, outcomes.get(level) ?? STOPPED)
    return { level, verdict: result.verdict, result }
  })
}

/** Returns the strongest valid and weakest invalid levels decided so far. */
function frontierOf(outcomes: LevelResults, implies: Implication) {
  const decided = [...outcomes].filter(([, { verdict }]) => verdict !== 'unknown')
  const held = decided.filter(([, { verdict }]) => verdict === 'valid').map(([level]) => level)
  const failed = decided.filter(([, { verdict }]) => verdict !== 'valid').map(([level]) => level)
  return { strongest: strongestOf(held, implies), weakest: weakestOf(failed, implies) }
}
