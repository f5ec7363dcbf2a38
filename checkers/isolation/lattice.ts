/** All levels of a history at once: which hold, which fail, and where the border runs. */
import { type Limits, type Verdict, worst } from '../verdict.js'
import { type Anomalies, findAnomalies, type KeyAssumptions } from './anomalies/index.js'
import { anomaliesIn } from './explanation/index.js'
import { explained, type IsolationResult } from './judge.js'
import { type Definition, type IsolationLevel, implies, isolationLevels, ruleOf } from './levels/index.js'
import type { Observations } from './observations/index.js'
import { type LevelResults, settleLevels } from './settle.js'

export interface LatticeLevel {
  readonly level: IsolationLevel
  readonly verdict: Verdict
  /** Of an invalid level that follows from a weaker one: that one, whose evidence is its own as well. */
  readonly because?: IsolationLevel
  /** Of a valid level that follows from a stronger one: that one. */
  readonly impliedBy?: IsolationLevel
  /** Present unless the verdict follows from another level's. */
  readonly result?: IsolationResult
}

export interface Lattice {
  readonly type: 'lattice'
  readonly definition: Definition
  /** `valid` where all levels hold. */
  readonly verdict: Verdict
  /** Weakest first. Levels that the history tells nothing about (of real time, say) are left out. */
  readonly levels: readonly LatticeLevel[]
  /** The levels that hold and of which no stronger one does. */
  readonly strongest: readonly IsolationLevel[]
  /** The levels that fail and of which no weaker one does. */
  readonly weakestFailing: readonly IsolationLevel[]
  /** What is certainly wrong, by name, whatever level forbids it; and names that the search had no time to look for. */
  readonly anomalies: Anomalies['anomalies']
  readonly undecided: Anomalies['undecided']
  /** Present when no level could have failed. */
  readonly vacuous?: string
}

/** Levels that a definition tells apart, of those that the history can be asked about. */
function levelsAsked(definition: Definition, { realTime }: { readonly realTime: boolean }): IsolationLevel[] {
  return isolationLevels.filter((level) => {
    if (level === 'strict-serializable' || level === 'strong-snapshot-isolation') return realTime
    // With session order in every level these are the plain ones; without predicates repeatable read is serializability.
    const forms = ['strong-session-snapshot-isolation', 'strong-session-serializable', 'repeatable-read']
    return definition === 'adya' || !forms.includes(level)
  })
}

/**
 * Judges all levels on shared observations. What a limit cuts off leaves the levels that were decided by then.
 * @param keys what the user says of the keys of registers: more anomalies are then certain, while levels stay what they are
 */
export function judgeLattice(
  seen: Observations,
  definition: Definition,
  limits: Limits,
  keys: KeyAssumptions = {},
): Lattice {
  const { shouldStop = () => false } = limits
  const asked = levelsAsked(definition, seen.history)
  const levels = levelsOf(seen, definition, asked, limits)
  const holds = (verdict: Verdict) => levels.filter((each) => each.verdict === verdict).map(({ level }) => level)
  const [good, bad] = [holds('valid'), holds('invalid')]
  const vacuous = levels.map(({ result }) => result && 'vacuous' in result && result.vacuous).find((text) => text)
  return {
    type: 'lattice',
    definition,
    verdict: worst(levels.map(({ verdict }) => verdict)),
    levels,
    strongest: strongestOf(good),
    weakestFailing: weakestOf(bad),
    ...(Object.keys(keys).length === 0 ? anomaliesIn(seen, shouldStop) : findAnomalies(seen, { keys, shouldStop })),
    ...(vacuous ? { vacuous } : {}),
  }
}

const strongestOf = (levels: readonly IsolationLevel[]) =>
  levels.filter((level) => !levels.some((other) => other !== level && implies(other, level)))
const weakestOf = (levels: readonly IsolationLevel[]) =>
  levels.filter((level) => !levels.some((other) => other !== level && implies(level, other)))

/** Only what is on the border has a result of its own. */
function levelsOf(
  seen: Observations,
  definition: Definition,
  asked: readonly IsolationLevel[],
  limits: Limits,
): LatticeLevel[] {
  const results = new Map<IsolationLevel, IsolationResult>()
  const explain = (outcomes: LevelResults) => {
    for (const level of borderOf(outcomes).weakest)
      results.set(level, explained(seen, ruleOf(level, definition), outcomes.get(level)!, limits))
  }
  const outcomes = settleLevels(seen, definition, asked, limits, explain)
  const { strongest, weakest } = borderOf(outcomes)
  return asked.map((level): LatticeLevel => {
    const impliedBy = strongest.find((other) => implies(other, level))
    if (impliedBy !== undefined && impliedBy !== level) return { level, verdict: 'valid', impliedBy }
    const because = weakest.find((other) => implies(level, other))
    if (because !== undefined && because !== level) return { level, verdict: 'invalid', because }
    const result = results.get(level) ?? explained(seen, ruleOf(level, definition), outcomes.get(level)!, limits)
    return { level, verdict: result.verdict, result }
  })
}

/** The strongest levels that hold, and the weakest that fail, as far as they have been decided. */
function borderOf(outcomes: LevelResults) {
  const decided = [...outcomes].filter(([, { verdict }]) => verdict !== 'unknown')
  const held = decided.filter(([, { verdict }]) => verdict === 'valid').map(([level]) => level)
  const failed = decided.filter(([, { verdict }]) => verdict !== 'valid').map(([level]) => level)
  return { strongest: strongestOf(held), weakest: weakestOf(failed) }
}
