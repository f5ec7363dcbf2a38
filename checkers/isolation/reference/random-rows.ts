/** Generates small histories with predicate reads, from a store whose reads may be stale, dirty or wrong. */
import type { RecordedTransactions, Transaction, Value } from '../../history/index.js'
import type { Access } from '../../history/transactions.js'
import { type RowHistory, selects } from './by-version-sets.js'
import type { ReferenceRandom } from './drafts.js'

const KEYS = [0, 1, 2]
const VALUES = [1, 2, 3, 4]
const PREDICATES: readonly Value[] = [
  'true',
  ['=', 1],
  ['mod', 2, 0],
  ['mod', 2, 1],
  ['keys', 0, 1],
  ['keys', 1, 2],
  ['and', ['keys', 0, 1], ['mod', 2, 1]],
]

export function randomRowHistory(random: ReferenceRandom): RowHistory & RecordedTransactions {
  const rows = KEYS.map(() => (random.percent(55) ? null : random.pick(VALUES)))
  const count = 2 + random.below(4)
  const [staleRate, faultRate] = [random.pick([0, 0, 25]), random.pick([0, 0, 0, 10])]
  const installed: Map<number, Value>[] = []
  const transactions: Transaction[] = []
  for (let index = 0; index < count; index += 1) {
    const status = random.pick(['aborted', 'unknown', ...Array<'committed'>(8).fill('committed')] as const)
    const takeSnapshot = () => installed.filter(() => random.percent(60))
    let snapshot = takeSnapshot()
    const own = new Map<number, Value>()
    const lookUp = (key: number): Value => {
      if (random.percent(faultRate)) return random.pick([null, ...VALUES])
      const writes = [...snapshot, own].findLast((each) => each.has(key))
      return (writes === undefined ? rows[key] : writes.get(key)) ?? null
    }
    const accesses = Array.from({ length: 1 + random.below(3) }, (_, step): Access => {
      if (random.percent(staleRate)) snapshot = takeSnapshot()
      const key = random.pick(KEYS)
      if (random.percent(step === 0 ? 30 : 65)) {
        const value = random.percent(25) ? null : random.pick(VALUES)
        own.set(key, value)
        return { type: 'write', key, value, statement: value === null ? 'delete' : 'insert' }
      }
      if (random.percent(20)) return { type: 'read', key, ...(status === 'committed' && { value: lookUp(key) }) }
      const predicate = random.pick(PREDICATES)
      const value = KEYS.map((each) => [each, lookUp(each)] as const).filter((row) => selects(predicate, ...row))
      return { type: 'predicate-read', key: predicate, ...(status === 'committed' && { value }) }
    })
    if (status === 'committed' || random.percent(status === 'unknown' ? 70 : 15)) installed.push(own)
    const [invoked, completed] = [10 * index, 10 * (index + random.below(3)) + 1 + index]
    const isIdle = ({ session }: Transaction) =>
      transactions.every(
        (other) => other.session !== session || (other.status !== 'unknown' && other.completed! < invoked),
      )
    const session = (random.percent(50) ? transactions.find(isIdle)?.session : undefined) ?? index
    transactions.push({ index, session, status, accesses, invoked, completed })
  }
  const initial = Object.fromEntries(rows.entries())
  const source = { kind: 'transactions', format: 'events', lines: [], defaults: { definition: 'adya' } } as const
  return { ...source, type: 'register', realTime: true, initial, rows, transactions }
}

/** Makes some queries return one of their rows again, at any position and with any value. */
export function withRepeatedRows<H extends RowHistory>(history: H, random: ReferenceRandom): H {
  const repeat = (access: Access): Access => {
    const rows = (access.type === 'predicate-read' && access.value ? access.value : []) as readonly Value[][]
    if (rows.length === 0 || random.percent(60)) return access
    const [key, value] = random.pick(rows) as [Value, Value]
    return {
      ...access,
      value: rows.toSpliced(random.below(rows.length + 1), 0, [key, random.pick([value, ...VALUES])]),
    }
  }
  return {
    ...history,
    transactions: history.transactions.map((each) => ({ ...each, accesses: each.accesses.map(repeat) })),
  }
}
