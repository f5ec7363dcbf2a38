/** The workload `phantom`, on in-memory stores. */
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { defineAdapter, type RowTransaction } from '../../recording/adapter.js'
import { generateOperations, isReadOnly } from '../../recording/workloads.js'
import { type Interceptor, memoryAdapter, rowsInRange } from './memory-store.js'
import { checkLater, recordTrial } from './run.js'

const PHANTOM = { workload: 'phantom' } as const

/** Reads from a snapshot, and commits after the other clients have taken theirs. Inserts never conflict. */
function snapshotStore() {
  const table = new Map<number, number>()
  return defineAdapter({
    workloads: ['phantom'],
    async invoke({ value: steps }: RowTransaction) {
      const snapshot = new Map(table)
      for (const step of steps) {
        if (step[0] === 'insert') snapshot.set(step[1], step[2])
        else step[2] = rowsInRange(snapshot, step[1])
      }
      await setImmediate()
      for (const step of steps) if (step[0] === 'insert') table.set(step[1], step[2])
      return { type: 'ok', value: steps }
    },
  })
}

test('each key is inserted once, into a range that the transaction read, and is read at the end', () => {
  const source = generateOperations('phantom', 1)
  const keys: number[] = []
  const covers = (steps: RowTransaction['value'], key: number) =>
    steps.some((step) => step[0] === 'rp' && step[1][1] <= key && key <= step[1][2])
  for (let i = 0; i < 1000; i += 1) {
    const { value: steps } = source.next() as RowTransaction
    const inserted = steps.flatMap((step) => (step[0] === 'insert' ? [step[1]] : []))
    expect(inserted.filter((key) => !covers(steps, key))).toEqual([])
    keys.push(...inserted)
  }
  expect(keys.length).toBeGreaterThan(500)
  expect(new Set(keys).size).toBe(keys.length)
  const finalSteps = [...source.finalReads()].flatMap((read) => (read as RowTransaction).value)
  expect(keys.filter((key) => !covers(finalSteps, key))).toEqual([])
})

test.each([1, 2, 3])('snapshots fail only serializable, with a core of two transactions (seed %i)', async (seed) => {
  const { verdict, file } = await recordTrial(snapshotStore(), { seed, check: 'snapshot-isolation' })
  expect(verdict).toBe('valid')
  const { weakestFailing, explained } = await checkLater(file, { check: 'all' })
  expect(weakestFailing).toEqual(['serializable'])
  expect(explained![0]!.transactions).toHaveLength(2)
})

test('rows that the final reads lack are counted as lost', async () => {
  const wiped: Interceptor = (op, apply) =>
    op.final && op.f === 'row-txn' ? { type: 'ok', value: op.value.map(([f, range]) => [f, range, []]) } : apply()
  const { verdict, lostWrites, lines } = await recordTrial(memoryAdapter(wiped), PHANTOM)
  const steps = lines.flatMap(({ type, value }) => (type === 'ok' ? (value as unknown[][]) : []))
  expect([verdict, lostWrites]).toEqual(['invalid', steps.filter(([f]) => f === 'insert').length])
})

test('a row of a failed transaction in the final reads is not atomic, even as read-uncommitted', async () => {
  let writes = 0
  const keepsAborted: Interceptor = (op, apply) =>
    !isReadOnly(op) && ++writes % 5 === 0 ? apply() && { type: 'fail', error: 'rolled back' } : apply()
  const result = await recordTrial(memoryAdapter(keepsAborted), { ...PHANTOM, check: 'read-uncommitted' })
  expect(result).toMatchObject({ verdict: 'invalid', checker: 'atomic' })
})

test('a run in which only readers succeed is unknown', async () => {
  const refusesWrites: Interceptor = (op, apply) => (isReadOnly(op) ? apply() : { type: 'fail', error: 'refused' })
  const { verdict, reason } = await recordTrial(memoryAdapter(refusesWrites), PHANTOM)
  expect([verdict, reason]).toEqual(['unknown', expect.stringContaining('no write succeeded')])
})

test.each<[string, (step: unknown[]) => unknown[]]>([
  ['another range', ([f, , rows]) => [f, ['keys', -2, -1], rows]],
  ['no result', (step) => step],
  ['keys without values', ([f, range]) => [f, range, [0]]],
  ['strings', ([f, range]) => [f, range, [['0', '1']]]],
])('an adapter that answers with %s is refused', async (_, change) => {
  const adapter = memoryAdapter((op) => ({ type: 'ok', value: (op as RowTransaction).value.map(change) }))
  await expect(recordTrial(adapter, PHANTOM)).rejects.toThrow(/the same steps, and an array of \[key, value\] pairs/)
})

test('a database without range queries, and a check of another workload, are refused before connecting', async () => {
  await expect(recordTrial('etcd://127.0.0.1:1', PHANTOM)).rejects.toThrow(/that etcd implements .* got phantom/)
  await expect(recordTrial(memoryAdapter(), { ...PHANTOM, check: 'monotonic-reads' })).rejects.toThrow(
    /fits the workload phantom \(an isolation level\)/,
  )
})
