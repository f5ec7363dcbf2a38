/** Selects the algorithm for one level, and tries cheap proofs before an expensive encoding. */
import type { Limits } from '../verdict.js'
import {
  type Decide,
  type Decision,
  type IsolationLevel,
  isAbove,
  isolationLevels,
  type LevelRule,
  ruleOf,
} from './levels/index.js'
import { type Observations, withoutAmbiguousReads, withoutPredicateAntiDependencies } from './observations/index.js'
import { decideBySearch, hasCommittedWitness, hasSerialWitness } from './version-order/index.js'
import { decideWeak, isWeakLevel } from './weak-levels/index.js'

/** Defined in the bundle of a page, whose histories are short and which should stay small. */
declare const FAULTLINE_PAGE: true | undefined

/** Number of candidate writers, over all reads, below which the encoding is cheaper than any attempt to avoid it. */
const SMALL_ENCODING = 500
/** Conflict limit of an attempt at a stronger level. */
const ATTEMPT_CONFLICTS = 2_000

export const decide: Decide = (seen, rule, limits) => {
  if (!isDefinedFor(seen, rule)) return boundMonotonicReads(seen, rule, limits)
  const view = viewFor(seen, rule)
  // Ambiguous reads do not affect read uncommitted.
  if (view.candidates.size === 0 || rule.base === 'read-uncommitted') return decideUnambiguous(view, rule, limits)
  const shortcut = typeof FAULTLINE_PAGE === 'undefined' ? decideCheaply(view, rule, limits) : undefined
  return shortcut ?? decideBySearch(view, rule, limits)
}

const viewFor = (seen: Observations, { allowsPhantoms }: LevelRule): Observations =>
  allowsPhantoms && seen.hasPredicates ? withoutPredicateAntiDependencies(seen) : seen

const decideUnambiguous: Decide = (seen, rule, limits) =>
  isWeakLevel(rule) ? decideWeak(seen, rule, limits) : decideBySearch(seen, rule, limits)

/** Monotonic read committed depends on the order of a transaction's reads, and the rows of one query have none. */
export const isDefinedFor = ({ hasPredicates }: Observations, { base, definition }: LevelRule): boolean =>
  !hasPredicates || base !== 'read-committed' || definition === 'adya'

/** Returns the strongest rule that is defined for the history, and whose violation is one of `rule`. */
export const refutableRule = (seen: Observations, rule: LevelRule): LevelRule =>
  isDefinedFor(seen, rule) ? rule : { ...rule, definition: 'adya' }

const boundMonotonicReads: Decide = (seen, rule, limits) => {
  const weaker = decide(seen, refutableRule(seen, rule), limits)
  if (weaker.verdict !== 'valid') return weaker
  const stronger = decide(seen, ruleOf('read-atomic', rule.definition), limits)
  if (stronger.verdict !== 'invalid') return stronger
  return {
    verdict: 'unknown',
    reason: 'Biswas and Enea do not define read committed for predicate reads: use --definition adya',
    isUndecidable: true,
  }
}

/**
 * Tries the proofs and refutations that do not list the candidates of ambiguous reads, and so take near-linear time.
 * Returns `undefined` if none applies, or if the search is as cheap.
 */
export function decideWithoutEncoding(seen: Observations, rule: LevelRule, limits: Limits): Decision | undefined {
  if (rule.base === 'read-uncommitted') return decide(seen, rule, limits)
  return isDefinedFor(seen, rule) ? decideByShortcut(viewFor(seen, rule), rule, limits) : undefined
}

function decideByShortcut(seen: Observations, rule: LevelRule, limits: Limits): Decision | undefined {
  if (seen.candidates.total < SMALL_ENCODING) return undefined
  if (hasCachedWitness(seen, limits)) return { verdict: 'valid', algorithm: 'serial replay' }
  if (rule.base === 'read-committed' && rule.definition === 'adya' && hasCommittedWitness(seen))
    return { verdict: 'valid', algorithm: 'order inference' }
  return refuteByUnambiguousReads(seen, rule, limits)
}

function decideCheaply(seen: Observations, rule: LevelRule, limits: Limits): Decision | undefined {
  if (seen.candidates.total < SMALL_ENCODING) return undefined
  const decided = decideByShortcut(seen, rule, limits)
  if (decided !== undefined) return decided
  const earlier = attempts.get(seen)?.get(attemptKey(rule, limits))
  if (earlier !== undefined && earlier.verdict !== 'unknown') return earlier
  for (const level of strongerLevels(seen, rule)) {
    const stronger = ruleOf(level, 'adya')
    const decision = refuteByUnambiguousReads(seen, stronger, limits) ?? attempt(seen, stronger, limits, decideBySearch)
    if (decision.verdict === 'valid') return decision
  }
  return undefined
}

function refuteByUnambiguousReads(seen: Observations, rule: LevelRule, limits: Limits): Decision | undefined {
  const relaxed = relaxedViews.getOrInsertComputed(seen, () => withoutAmbiguousReads(seen))
  const isKnownToHold = (level: IsolationLevel) =>
    attempts.get(relaxed)?.get(attemptKey(ruleOf(level, rule.definition), limits))?.verdict === 'valid'
  if (isolationLevels.some((level) => isAbove(level, rule.level) && isKnownToHold(level))) return undefined
  const decision = attempt(relaxed, rule, limits, decideUnambiguous)
  return decision.verdict === 'invalid' ? decision : undefined
}

/** Returns levels that imply the rule and add session or real-time order, which prunes most candidates. */
function strongerLevels({ history }: Observations, { level, order }: LevelRule): readonly IsolationLevel[] {
  if (order === (history.realTime ? 'real-time' : 'session')) return []
  const ordered: readonly IsolationLevel[] = history.realTime
    ? ['strict-serializable', 'strong-snapshot-isolation']
    : ['strong-session-serializable', 'strong-session-snapshot-isolation']
  return ordered.filter((other) => isAbove(other, level))
}

/** Results per history, shared by all levels. */
const witnesses = new WeakMap<Observations, boolean>()
const relaxedViews = new WeakMap<Observations, Observations>()
const attempts = new WeakMap<Observations, Map<string, Decision>>()

function hasCachedWitness(seen: Observations, limits: Limits): boolean {
  const isFound = witnesses.get(seen) ?? hasSerialWitness(seen, limits)
  if (!limits.shouldStop?.()) witnesses.set(seen, isFound)
  return isFound
}

const attemptConflicts = ({ configurations = Infinity }: Limits): number => Math.min(ATTEMPT_CONFLICTS, configurations)
const attemptKey = ({ level, definition }: LevelRule, limits: Limits): string =>
  `${level} ${definition} ${attemptConflicts(limits)}`

/** Runs `algorithm` with few conflicts. Only an attempt that was stopped could end otherwise a second time. */
function attempt(seen: Observations, rule: LevelRule, limits: Limits, algorithm: Decide): Decision {
  const known = attempts.getOrInsertComputed(seen, () => new Map<string, Decision>())
  const key = attemptKey(rule, limits)
  const decision = known.get(key) ?? algorithm(seen, rule, { ...limits, configurations: attemptConflicts(limits) })
  if (decision.verdict !== 'unknown' || !limits.shouldStop?.()) known.set(key, decision)
  return decision
}
