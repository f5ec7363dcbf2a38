/**
 * Which levels hold, with as few searches as suffice: what follows from another level is not decided, the strongest level and
 * the weak ones come first, and transactions that refuted one level are tried at the weaker ones before all others are.
 */
import type { Limits } from '../verdict.js'
import { partOfTransactions } from './explanation/index.js'
import { decideLevel, isRefuted, type LevelResult } from './judge.js'
import { type Decision, type Definition, type IsolationLevel, implies, type LevelRule, ruleOf } from './levels/index.js'
import type { Observations } from './observations/index.js'
import { decideWeakLevels, isWeakLevel } from './weak-levels/index.js'

/** Strongest first: the more a level asks, the sooner a search ends; but weak levels take the least. */
const ORDER: readonly IsolationLevel[] = [
  'causal',
  'read-atomic',
  'read-committed',
  'read-uncommitted',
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

/** Dead ends that a search may meet before the other levels have their turn. */
const PATIENCE = [2_000, 50_000] as const
/** Transactions that refuted one level are tried at others only if they are so few. */
const CORE_MAX = 500

/**
 * How each level was decided; those that follow from others are not among them, unless they are on the border.
 * @param explain is told what has been decided before searches begin that may be long, so that a limit leaves time for it
 */
export function settleLevels(
  seen: Observations,
  definition: Definition,
  asked: readonly IsolationLevel[],
  limits: Limits,
  explain: (outcomes: LevelResults) => void,
): LevelResults {
  return new Settling(seen, definition, asked, limits).run(explain)
}

class Settling {
  readonly #outcomes = new Map<IsolationLevel, LevelResult>()
  /** Transactions that sufficed to refute some level. */
  readonly #cores: (readonly number[])[] = []

  constructor(
    private readonly seen: Observations,
    private readonly definition: Definition,
    private readonly asked: readonly IsolationLevel[],
    private readonly limits: Limits,
  ) {}

  run(explain: (outcomes: LevelResults) => void): LevelResults {
    const { configurations = Number.POSITIVE_INFINITY } = this.limits
    const top = this.asked.at(-1)!
    this.#decide(top, Math.min(PATIENCE[0], configurations))
    if (this.#isOpen(ORDER[0]!)) this.#decideWeak()
    for (const patience of PATIENCE) {
      if (patience >= configurations) break
      for (const level of [...ORDER, top]) if (this.#isOpen(level)) this.#decide(level, patience)
      if (patience === PATIENCE[0] && [...ORDER, top].some((level) => this.#isOpen(level))) explain(this.#outcomes)
    }
    for (const level of [...ORDER, top]) if (this.#isOpen(level)) this.#decide(level, this.limits.configurations)
    return this.#outcomes
  }

  #isOpen(level: IsolationLevel): boolean {
    if (!this.asked.includes(level)) return false
    for (const [other, { verdict }] of this.#outcomes) {
      if (verdict === 'valid' ? implies(other, level) : verdict !== 'unknown' && implies(level, other)) return false
    }
    return true
  }

  #decide(level: IsolationLevel, configurations: number | undefined): void {
    const rule = ruleOf(level, this.definition)
    const { shouldStop } = this.limits
    const limits = {
      ...(shouldStop ? { shouldStop } : {}),
      ...(configurations === undefined ? {} : { configurations }),
    }
    const outcome = this.#likeOther(rule) ?? decideLevel(this.seen, rule, limits, this.#byCore(rule))
    this.#outcomes.set(level, outcome)
    if (outcome.verdict !== 'invalid' || outcome.nodes.length > CORE_MAX) return
    this.#cores.push(outcome.nodes)
  }

  /** Some levels differ in what histories do not tell. */
  #likeOther({ base, order }: LevelRule): LevelResult | undefined {
    for (const [level, outcome] of this.#outcomes) {
      const other = ruleOf(level, this.definition)
      if (other.base === base && other.order === order && outcome.verdict !== 'unknown') return outcome
    }
    return undefined
  }

  #byCore(rule: LevelRule): Decision | undefined {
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

  /** On one ground; not where it is open who read from whom. */
  #decideWeak(): void {
    if (this.seen.candidates.size > 0) return
    const rules = this.asked.map((level) => ruleOf(level, this.definition)).filter(isWeakLevel)
    for (const [i, decision] of decideWeakLevels(this.seen, rules, this.limits).entries())
      this.#outcomes.set(rules[i]!.level, decideLevel(this.seen, rules[i]!, this.limits, decision))
  }
}
