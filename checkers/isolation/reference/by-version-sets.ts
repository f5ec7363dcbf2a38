/**
 * Reference checker for histories with predicate reads. Enumerates the outcomes of indeterminate transactions, the
 * commit orders, and the version that each query saw of every key, matching or not.
 *
 * Sources: Adya (1999) for version sets and PL-2.99; Biswas & Enea (2019) for the axioms. Practical for four
 * transactions on three keys.
 */
import type { Transaction, Value } from '../../history/index.js'
import { subsets } from '../../testing/combinations.js'
import { conditionOf, type Definition, type Level } from './levels.js'

export interface RowHistory {
  readonly transactions: readonly Transaction[]
  /** The initial value of the keys 0, 1, … */
  readonly rows: readonly Value[]
}

/** Independent of the checker's evaluation. */
export function selects(predicate: Value, key: number, value: Value): boolean {
  if (value === null) return false
  if (predicate === 'true') return true
  const [name, a, b] = predicate as readonly [string, number, number]
  if (name === 'and') return selects(a, key, value) && selects(b, key, value)
  if (name === 'keys') return a <= key && key <= b
  return name === '=' ? value === a : (value as number) % a === b
}

interface Read {
  readonly key: number
  readonly isOmitted: boolean
  readonly accepts: (value: Value) => boolean
}

/** `undefined` stands for the initial state. */
type Writer = Transaction | undefined

const finalValue = ({ accesses }: Pick<Transaction, 'accesses'>, key: number): Value | undefined =>
  accesses.findLast((access) => access.type === 'write' && access.key === key)?.value

/** Returns the reads of other transactions' versions, or `undefined` if the transaction contradicts itself. */
function externalReads({ status, accesses }: Transaction, rows: readonly Value[]): Read[] | undefined {
  const reads: Read[] = []
  if (status !== 'committed') return reads
  for (const [i, { type, key: target, value: result }] of accesses.entries()) {
    for (const key of rows.keys()) {
      if (type === 'write' || (type === 'read' && target !== key)) continue
      const returned =
        type === 'read' ? [[key, result]] : (result as [number, Value][]).filter(([each]) => each === key)
      // A version set has one version of each key.
      if (returned.length > 1) return undefined
      const found = returned[0]?.[1]
      if (type !== 'read' && found !== undefined && !selects(target, key, found)) return undefined
      const accepts = (value: Value) => (found === undefined ? !selects(target, key, value) : value === found)
      const own = finalValue({ accesses: accesses.slice(0, i) }, key)
      if (own === undefined) reads.push({ key, isOmitted: found === undefined, accepts })
      else if (!accepts(own)) return undefined
    }
  }
  return reads
}

/** Does not cover the monotonic read committed of Biswas and Enea, which is not defined for queries. */
export function holdsByVersionSets(history: RowHistory, level: Level, definition: Definition): boolean {
  const { transactions, rows } = history
  const { kind, order } = conditionOf(level, definition)
  const reads = transactions.map((transaction) => externalReads(transaction, rows))
  if (reads.includes(undefined)) return false
  const isWritten = ({ key, isOmitted, accepts }: Read) =>
    isOmitted ||
    accepts(rows[key]!) ||
    transactions.some(({ accesses }) => accesses.some((a) => a.type === 'write' && a.key === key && accepts(a.value!)))
  if (kind === 'uncommitted') return reads.every((own) => own!.every(isWritten))

  const precedes = (a: Transaction, b: Transaction) =>
    order !== 'none' &&
    ((a.session === b.session && a.index < b.index) ||
      (order === 'real-time' && a.status === 'committed' && a.completed! < b.invoked!))
  const conflicts = (a: Transaction, b: Transaction) =>
    rows.some((_, key) => finalValue(a, key) !== undefined && finalValue(b, key) !== undefined)

  /** @param pasts what each transaction of `placed` sees */
  const extend = (placed: Transaction[], pasts: Transaction[][], left: Transaction[]): boolean =>
    left.length === 0 ||
    left.some((next) => {
      if (left.some((other) => precedes(other, next))) return false
      const own = reads[next.index]!
      const rankOf = (writer: Writer) => (writer === undefined ? -1 : placed.indexOf(writer))
      const visibleWith = (sources: readonly Writer[]): Transaction[] => {
        if (kind === 'serializable') return placed
        if (kind === 'committed' || kind === 'monotonic') return []
        const ordersWrites = kind === 'snapshot' || kind === 'parallel-snapshot'
        const direct = placed.filter(
          (other) => sources.includes(other) || precedes(other, next) || (ordersWrites && conflicts(other, next)),
        )
        if (kind === 'atomic') return direct
        if (kind === 'prefix' || kind === 'snapshot') return placed.slice(0, rankOf(direct.at(-1)) + 1)
        return placed.filter((other) => direct.some((seen) => seen === other || pasts[rankOf(seen)]!.includes(other)))
      }
      const tried = new Set<string>()
      const choose = (sources: readonly Writer[]): boolean => {
        const visible = visibleWith(sources)
        const missesWrite = (source: Writer, i: number) =>
          !(level === 'repeatable-read' && own[i]!.isOmitted) &&
          visible.some((other) => finalValue(other, own[i]!.key) !== undefined && rankOf(other) > rankOf(source))
        if (sources.some(missesWrite)) return false
        if (sources.length < own.length) {
          const { key, accepts } = own[sources.length]!
          return [undefined, ...placed].some((writer) => {
            const value = writer === undefined ? rows[key] : finalValue(writer, key)
            return value !== undefined && accepts(value) && choose([...sources, writer])
          })
        }
        const name = visible.map(({ index }) => index).join()
        if (tried.has(name)) return false
        tried.add(name)
        const rest = left.filter((other) => other !== next)
        return extend([...placed, next], [...pasts, visible], rest)
      }
      return choose([])
    })

  const committed = transactions.filter(({ status }) => status === 'committed')
  const indeterminate = transactions.filter(({ status }) => status === 'unknown')
  return subsets(indeterminate).some((some) => extend([], [], [...committed, ...some]))
}
