/**
 * Graph-based reference checker. Enumerates all reads-from assignments and version orders, and tests for forbidden
 * cycles by naive closure.
 *
 * Sources: Adya, "Weak consistency" (1999); Cerone & Gotsman, "Analysing snapshot isolation" (2016).
 * Requires fewer than 30 transactions, and is practical for only a few.
 */
import type { RecordedTransactions } from '../../history/index.js'
import { product } from '../../testing/combinations.js'
import { FIRST, factsOf, type HistoryFacts, has, numbers } from './facts.js'
import { conditionOf, type Definition, type Kind, type Level } from './levels.js'

/** Bitset of predecessors per transaction. */
type Relation = readonly number[]

/** Whether the level holds. Without timing data, real-time levels check only session order. */
export function holdsByGraphs(history: RecordedTransactions, level: Level, definition: Definition): boolean {
  const { kind, order } = conditionOf(level, definition)
  const facts = factsOf(history, kind === 'uncommitted')
  if (facts.refutedFrom === 'read-uncommitted' || (facts.refutedFrom && kind !== 'uncommitted')) return false
  const S = order === 'none' ? emptyRelation(facts) : order === 'session' ? facts.session : facts.sessionAndTime
  const reads = kind === 'uncommitted' ? [] : facts.reads
  return product(reads.map(({ candidates }) => candidates)).some((sources) => {
    const inPlay = sources.reduce((set, source) => set | (1 << source), facts.certain)
    const orders = facts.writers.map((writers, key) => ordersOf(members(writers & inPlay), facts.shown[key]!))
    return someOf(orders, (ww) => {
      const isOk = isAllowed(kind, relationsOf(facts, restrict(S, inPlay), sources, ww))
      return isOk && (kind !== 'monotonic' || neverReadsBackwards(facts, sources, ww))
    })
  })
}

interface Relations {
  readonly S: Relation
  readonly wr: Relation
  readonly ww: Relation
  readonly rw: Relation
}

function relationsOf(
  facts: HistoryFacts,
  S: Relation,
  sources: readonly number[],
  orders: readonly Relation[],
): Relations {
  const [wr, rw] = [[...emptyRelation(facts)], [...emptyRelation(facts)]]
  for (const [i, t1] of sources.entries()) {
    const { reader: t3, key, appenders } = facts.reads[i]!
    wr[t3]! |= (1 << t1) | appenders
    for (const t2 of numbers(facts.size)) if (t2 !== t3 && has(orders[key]![t2]!, t1)) rw[t2]! |= 1 << t3
  }
  return { S, wr, ww: orders.reduce(union, emptyRelation(facts)), rw }
}

function isAllowed(kind: Kind, { S, wr, ww, rw }: Relations): boolean {
  const seen = union(S, wr)
  const known = union(seen, ww)
  switch (kind) {
    case 'uncommitted':
      return isAcyclic(union(S, ww))
    case 'committed':
    case 'monotonic':
      return isAcyclic(known)
    case 'atomic':
      return isAcyclic(known) && isDisjoint(seen, inverse(rw))
    case 'causal':
      return isAcyclic(known) && isDisjoint(closure(seen), inverse(rw))
    case 'parallel-snapshot':
      return isAcyclic(known) && isDisjoint(closure(known), inverse(rw))
    case 'prefix':
      return isAcyclic(union(union(seen, compose(seen, rw)), ww))
    case 'snapshot':
      return isAcyclic(union(known, compose(known, rw)))
    case 'serializable':
      return isAcyclic(union(known, rw))
  }
}

/** Whether no read returns a version overwritten by a transaction that an earlier read of its own has read from. */
function neverReadsBackwards(
  { reads }: HistoryFacts,
  sources: readonly number[],
  orders: readonly Relation[],
): boolean {
  return reads.every(({ reader, key }, i) => {
    const t1 = sources[i]!
    const seen = reads
      .slice(0, i)
      .flatMap((earlier, j) => (earlier.reader === reader ? [sources[j]!, ...members(earlier.appenders)] : []))
    return seen.every((t2) => !has(orders[key]![t2]!, t1))
  })
}

/** Returns all total orders of a key's writers that start with `FIRST` and extend the list order. */
function ordersOf(writers: readonly number[], shown: Relation): Relation[] {
  const orders: Relation[] = []
  const rows = shown.map(() => 0)
  const extend = (placed: number, left: readonly number[]) => {
    if (left.length === 0) orders.push([...rows])
    for (const t of left) {
      const rest = left.filter((other) => other !== t)
      if (rest.some((other) => other === FIRST || has(shown[t]!, other))) continue
      rows[t] = placed
      extend(placed | (1 << t), rest)
      rows[t] = 0
    }
  }
  extend(0, writers)
  return orders
}

function someOf(options: readonly (readonly Relation[])[], isOk: (chosen: readonly Relation[]) => boolean): boolean {
  const chosen: Relation[] = []
  const search = (key: number): boolean => {
    if (key === options.length) return isOk(chosen)
    return options[key]!.some((order) => {
      chosen[key] = order
      return search(key + 1)
    })
  }
  return search(0)
}

const emptyRelation = ({ size }: HistoryFacts): Relation => Array<number>(size).fill(0)

const members = (set: number): number[] => numbers(30).filter((member) => has(set, member))

const restrict = (relation: Relation, set: number): Relation => relation.map((row, t) => (has(set, t) ? row & set : 0))

const union = (a: Relation, b: Relation): Relation => a.map((row, t) => row | b[t]!)

const isDisjoint = (a: Relation, b: Relation): boolean => a.every((row, t) => (row & b[t]!) === 0)

const inverse = (relation: Relation): Relation =>
  relation.map((_, from) => relation.reduce((set, row, to) => (has(row, from) ? set | (1 << to) : set), 0))

function compose(first: Relation, second: Relation): Relation {
  return second.map((row) => first.reduce((set, before, t) => (has(row, t) ? set | before : set), 0))
}

function closure(relation: Relation): Relation {
  const closed = [...relation]
  for (let middle = 0; middle < closed.length; middle += 1)
    for (let t = 0; t < closed.length; t += 1) if (has(closed[t]!, middle)) closed[t]! |= closed[middle]!
  return closed
}

const isAcyclic = (relation: Relation): boolean => closure(relation).every((row, t) => !has(row, t))
