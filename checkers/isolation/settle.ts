/**
 * Decides all levels with few searches. What takes near-linear time goes first, so that a time limit costs only the
 * hard levels. Implied levels are skipped, and a core that refuted one level is tried on the others before the full
 * history.
 */
import type { Limits } from '../verdict.js'
import { decideWithoutEncoding, isDefinedFor } from './decide.js'
import { partOfTransactions } from './explanation/index.js'
import { decideLevel, isRefuted, type LevelResult, refutingFlaw } from './judge.js'
import {
  type Decision,
  type Definition,
  hierarchyOf,
  type IsolationLevel,
  type LevelRule,
  ruleOf,
  STOPPED,
} from './levels/index.js'
import type { Observations } from './observations/index.js'
import { hasReachedMemoryLimit } from './version-order/index.js'
import { decideWeakLevels, isWeakLevel } from './weak-levels/index.js'

/** Weakest first, because the cost grows with the level. */
const WEAK_LEVELS: readonly IsolationLevel[] = ['read-uncommitted', 'read-committed', 'read-atomic', 'causal']

/** Within each group from strong to weak, since more constraints end a search sooner. */
const SEARCH_ORDER: readonly IsolationLevel[] = [
  ...WEAK_LEVELS.toReversed(),
  'strong-session-serializable',
  'repeatable-read',
  'serializable',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
  'parallel-snapshot-isolation',
  'prefix',
]

export type LevelResults = ReadonlyMap<IsolationLevel, LevelResult>

const CONFLICT_BUDGETS = [2_000, 50_000] as const
const CORE_MAX = 500
/** Number of reads and candidate writers from which even the set-up of a search takes noticeable time. */
const LARGE_HISTORY = 20_000

/**
 * Returns the levels that were decided directly, which include all boundary levels. A missing level is implied by
 * another, or was not tried before a stop.
 * @param beforeLongSearch receives the results so far if they have changed, so that a time limit can preempt neither
 * their evidence nor their report
 */
export function settleLevels(
  seen: Observations,
  definition: Definition,
  requested: readonly IsolationLevel[],
  limits: Limits,
  beforeLongSearch: (outcomes: LevelResults) => void,
): LevelResults {
  return new LevelScheduler(seen, definition, requested, limits, beforeLongSearch).run()
}

class LevelScheduler {
  readonly #outcomes = new Map<IsolationLevel, LevelResult>()
  readonly #cores: (readonly number[])[] = []
  readonly #isLarge: boolean
  #decidedAtLastReport = 0

  constructor(
    private readonly seen: Observations,
    private readonly definition: Definition,
    private readonly requested: readonly IsolationLevel[],
    private readonly limits: Limits,
    private readonly beforeLongSearch: (outcomes: LevelResults) => void,
  ) {
    this.#isLarge = seen.readKey.length + seen.candidates.total >= LARGE_HISTORY
  }

  run(): LevelResults {
    const { configurations } = this.limits
    const top = this.requested.at(-1)!
    if (this.seen.candidates.size === 0) this.#decideWeak()
    else {
      for (const level of WEAK_LEVELS) this.#decideWithoutEncoding(level)
      if (this.#isLarge) this.#report()
      for (const level of [top, ...SEARCH_ORDER.slice(WEAK_LEVELS.length)]) this.#decideWithoutEncoding(level)
    }
    const budgets = [...CONFLICT_BUDGETS.filter((budget) => budget < (configurations ?? Infinity)), configurations]
    // If the strongest level holds, one search decides all. Otherwise its core may refute the others.
    for (const [round, budget] of budgets.entries())
      for (const level of round === 0 ? [top, ...SEARCH_ORDER] : [...SEARCH_ORDER, top]) {
        if (!this.#isWorthSearching(level)) continue
        if (this.#isLarge || round > 0) this.#report()
        if (!this.#mustStop()) this.#search(level, budget)
      }
    return this.#outcomes
  }

  /** A small history is still tried after a stop, because it is usually decided before the first poll. */
  #mustStop(): boolean {
    return this.#isLarge && this.limits.shouldStop?.() === true
  }

  #report(): void {
    const decided = [...this.#outcomes.values()].filter(({ verdict }) => verdict !== 'unknown').length
    if (decided > this.#decidedAtLastReport) this.beforeLongSearch(this.#outcomes)
    this.#decidedAtLastReport = decided
  }

  #isWorthSearching(level: IsolationLevel): boolean {
    const earlier = this.#outcomes.get(level)
    if (earlier?.verdict === 'unknown' && earlier.isUndecidable) return false
    return this.#isOpen(level) && (earlier === undefined || !hasReachedMemoryLimit(earlier))
  }

  #isOpen(level: IsolationLevel): boolean {
    if (!this.requested.includes(level)) return false
    const implies = hierarchyOf(this.seen)
    for (const [other, { verdict }] of this.#outcomes) {
      if (verdict === 'valid' ? implies(other, level) : verdict !== 'unknown' && implies(level, other)) return false
    }
    return true
  }

  /** A flaw costs nothing to apply, so it counts even after a stop. */
  #decideWithoutEncoding(level: IsolationLevel): void {
    if (!this.#isOpen(level)) return
    const { seen, limits } = this
    const rule = ruleOf(level, this.definition)
    const decision = this.#mustStop() ? undefined : decideWithoutEncoding(seen, rule, limits)
    const outcome = decideLevel(seen, rule, limits, decision ?? STOPPED)
    if (outcome !== STOPPED) this.#record(level, outcome)
  }

  #search(level: IsolationLevel, configurations: number | undefined): void {
    const rule = ruleOf(level, this.definition)
    const { shouldStop } = this.limits
    const limits = {
      ...(shouldStop ? { shouldStop } : {}),
      ...(configurations === undefined ? {} : { configurations }),
    }
    this.#record(level, this.#equivalentResult(rule) ?? decideLevel(this.seen, rule, limits, this.#refuteByCore(rule)))
  }

  #record(level: IsolationLevel, outcome: LevelResult): void {
    this.#outcomes.set(level, outcome)
    if (outcome.verdict !== 'invalid' || outcome.supposed !== undefined || outcome.nodes.length > CORE_MAX) return
    this.#cores.push(outcome.nodes)
  }

  /** Reuses the result of a level with the same rule, such as repeatable read without predicate reads. */
  #equivalentResult({ base, order, allowsPhantoms }: LevelRule): LevelResult | undefined {
    for (const [level, outcome] of this.#outcomes) {
      const other = ruleOf(level, this.definition)
      if (this.seen.hasPredicates && other.allowsPhantoms !== allowsPhantoms) continue
      if (other.base === base && other.order === order && outcome.verdict !== 'unknown') return outcome
    }
    return undefined
  }

  #refuteByCore(rule: LevelRule): Decision | undefined {
    const { history, transactionOf } = this.seen
    const nodes = this.#cores.find((core) => {
      const { history: part } = partOfTransactions(
        history,
        core.map((node) => transactionOf[node]!),
      )
      return isRefuted(part, rule, this.limits)
    })
    return nodes && { verdict: 'invalid', algorithm: 'search', nodes }
  }

  /** Decides the weak levels together on shared indexes. Requires unambiguous reads. */
  #decideWeak(): void {
    const rules = this.requested
      .map((level) => ruleOf(level, this.definition))
      .filter((rule) => isWeakLevel(rule) && isDefinedFor(this.seen, rule))
    const flawless = rules.filter((rule) => refutingFlaw(this.seen, rule) === undefined)
    const decisions = decideWeakLevels(this.seen, flawless, this.limits)
    for (const rule of rules)
      this.#outcomes.set(rule.level, decideLevel(this.seen, rule, this.limits, decisions[flawless.indexOf(rule)]))
  }
}
