/**
 * Axiomatic reference checker. Enumerates all reads-from assignments and commit orders.
 *
 * Source: Biswas & Enea, "On the complexity of checking transactional consistency" (2019). Each axiom has the form: if
 * t3 reads x from t1, and t2 also wrote x and is visible to t3, then t2 committed before t1. Levels differ in
 * visibility. Parallel snapshot isolation follows Cerone, Bernardi & Gotsman, "A framework for transactional
 * consistency models with atomic visibility" (2015): visibility is transitive and orders all writers of a key.
 * Requires fewer than 30 transactions, and is practical for only a few.
 */
import type { RecordedTransactions } from '../../history/index.js'
import { FIRST, factsOf, type HistoryFacts, has } from './facts.js'
import { type Condition, conditionOf, type Definition, type Level } from './levels.js'

/** Whether the level holds. Without timing data, real-time levels check only session order. */
export function holdsByAxioms(history: RecordedTransactions, level: Level, definition: Definition): boolean {
  const condition = conditionOf(level, definition)
  const { kind } = condition
  const facts = factsOf(history, kind === 'uncommitted')
  if (facts.refutedFrom === 'read-uncommitted') return false
  if (kind === 'uncommitted') return new CommitOrderSearch(facts, condition, []).exist()
  if (facts.refutedFrom === 'read-committed') return false
  const sources: number[] = []
  const choose = (): boolean => {
    if (sources.length === facts.reads.length) return new CommitOrderSearch(facts, condition, sources).exist()
    for (const source of facts.reads[sources.length]!.candidates) {
      sources.push(source)
      if (choose()) return true
      sources.pop()
    }
    return false
  }
  return choose()
}

class CommitOrderSearch {
  /** Bitset of committed transactions, including observed indeterminate ones. */
  private committed: number
  /** Direct predecessors by session order, real time and wr. */
  private readonly follows: number[]
  /** Predecessors by list order. */
  private readonly shown: number[]
  /** Predecessors of each placed transaction in the commit order. */
  private readonly before: number[] = []
  /** Transitive closure of `follows`. */
  private readonly past: number[] = []
  /** Transitive visibility, for parallel snapshot isolation. */
  private readonly visible: number[] = []
  /** Bitset of written keys per transaction. */
  private readonly written: number[]

  constructor(
    private readonly facts: HistoryFacts,
    private readonly condition: Condition,
    private readonly sources: readonly number[],
  ) {
    const { order } = condition
    this.committed = facts.certain
    for (const source of sources) this.committed |= 1 << source
    this.follows =
      order === 'none' ? facts.session.map(() => 0) : [...facts[order === 'session' ? 'session' : 'sessionAndTime']]
    for (const [i, source] of sources.entries())
      this.follows[facts.reads[i]!.reader]! |= (1 << source) | facts.reads[i]!.appenders
    this.shown = facts.session.map((_, t) => facts.shown.reduce((all, rows) => all | rows[t]!, 0))
    this.written = facts.session.map((_, t) =>
      facts.writers.reduce((all, set, key) => all | (((set >> t) & 1) << key), 0),
    )
  }

  exist(): boolean {
    this.before[FIRST] = 0
    this.past[FIRST] = 0
    this.visible[FIRST] = 0
    return this.extend(1 << FIRST)
  }

  /** Extends the order. Axioms depend only on a reader's predecessors, so each reader is checked when placed. */
  private extend(placed: number): boolean {
    const { committed, follows, shown, facts } = this
    if (placed === committed) return true
    for (let t = 1; t < facts.size; t += 1) {
      const isReady = has(committed & ~placed, t) && ((follows[t]! | shown[t]!) & committed & ~placed) === 0
      if (!isReady) continue
      this.before[t] = placed
      this.past[t] = this.withPredecessors(follows[t]! & placed, this.past)
      this.visible[t] = this.withPredecessors((follows[t]! | this.conflictingWriters(t)) & placed, this.visible)
      if (this.satisfiesAxiom(t) && this.extend(placed | (1 << t))) return true
    }
    return false
  }

  private satisfiesAxiom(t3: number): boolean {
    const { reads, writers } = this.facts
    for (let i = 0; i < reads.length; i += 1) {
      const { reader, key } = reads[i]!
      if (reader !== t3 || this.sources.length === 0) continue
      const t1 = this.sources[i]!
      const others = writers[key]! & this.committed & ~(1 << t1)
      if ((others & this.visibleTo(t3, i) & ~this.before[t1]!) !== 0) return false
    }
    return true
  }

  /** Returns the transactions visible to read `i` of `t3` under the level's axiom. */
  private visibleTo(t3: number, i: number): number {
    const { before } = this
    switch (this.condition.kind) {
      case 'uncommitted':
      case 'committed':
        return 0
      case 'monotonic':
        return this.readBefore(t3, i)
      case 'atomic':
        return this.follows[t3]! & before[t3]!
      case 'causal':
        return this.past[t3]!
      case 'parallel-snapshot':
        return this.visible[t3]!
      case 'prefix':
        return this.withPredecessors(this.follows[t3]! & before[t3]!, before)
      case 'snapshot':
        return this.withPredecessors((this.follows[t3]! | this.conflictingWriters(t3)) & before[t3]!, before)
      case 'serializable':
        return before[t3]!
    }
  }

  private readBefore(t3: number, i: number): number {
    let set = 0
    for (let j = 0; j < i; j += 1)
      if (this.facts.reads[j]!.reader === t3) set |= (1 << this.sources[j]!) | this.facts.reads[j]!.appenders
    return set
  }

  /** All transactions that write a key that `t` writes. */
  private conflictingWriters(t: number): number {
    const { writers } = this.facts
    return writers.reduce((all, set, key) => (has(this.written[t]!, key) ? all | set : all), 0)
  }

  /** Returns the union of a set and its members' predecessors. */
  private withPredecessors(set: number, rows: readonly number[]): number {
    let all = set
    for (let t = 0; t < this.facts.size; t += 1) if (has(set, t)) all |= rows[t]!
    return all
  }
}
