/** Broken stores whose remaining operations are all consistent, so that only the recorder's coverage exposes them. */
import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { RecorderOperation } from '../../recording/adapter.js'
import { type Interceptor, memoryAdapter } from './memory-store.js'
import { checkLater, recordTrial } from './run.js'

const refuse = () => ({ type: 'fail', error: 'refused' })

test.each<[string, Interceptor]>([
  ['acknowledged but lost', () => ({ type: 'ok' })],
  ['refused but applied', (_, apply) => apply() && refuse()],
  ['applied twice', (_, apply) => apply() && apply()],
])('bank finds one transfer that was %s', async (_, bug) => {
  let transfers = 0
  const adapter = memoryAdapter((op, apply) => (op.f === 'transfer' && ++transfers === 3 ? bug(op, apply) : apply()))
  const { verdict, reason } = await recordTrial(adapter, { workload: 'bank' })
  expect([verdict, reason]).toEqual(['invalid', 'the transfers do not explain the final balance of 2 accounts'])
})

test('bank also judges the final reads of a history that another tool recorded', async () => {
  const adapter = memoryAdapter((op, apply) => (op.f === 'transfer' ? { type: 'ok' } : apply()))
  const { file, lines, verdict } = await recordTrial(adapter, { workload: 'bank' })
  const events = lines.slice(1).map((line) => `${JSON.stringify(line)}\n`)
  writeFileSync(file, events.join(''))
  expect([verdict, (await checkLater(file, { check: 'bank' })).verdict]).toEqual(['invalid', 'invalid'])
})

test.each(['register', 'list-append'] as const)('%s finds a store that loses a retired key', async (workload) => {
  const adapter = memoryAdapter((op, apply) => {
    if (op.final && op.f === 'read' && op.key === 0) return { type: 'ok', value: null }
    const outcome = apply()
    if (op.final && op.f === 'txn') for (const step of op.value) if (step[1] === 0) step[2] = []
    return outcome
  })
  const check = workload === 'register' ? 'linearizable' : 'strict-serializable'
  expect((await recordTrial(adapter, { workload, check, operations: 500 })).verdict).toBe('invalid')
})

test.each<[string, (operation: RecorderOperation) => boolean, RegExp]>([
  ['compare-and-set', ({ f }) => f === 'cas', /no compare-and-set succeeded \(last error: refused\)/],
  [
    'list-append',
    (op) => op.f === 'txn' && op.value.length > 1 && op.value.some(([f]) => f === 'append'),
    /no transaction with a write and another step succeeded/,
  ],
])('%s is unknown if its characteristic operation never succeeds', async (workload, isRefused, message) => {
  const adapter = memoryAdapter((op, apply) => (isRefused(op) ? refuse() : apply()))
  const { verdict, reason } = await recordTrial(adapter, { workload })
  expect([verdict, reason]).toEqual(['unknown', expect.stringMatching(message)])
})

test('a run whose reads stop early is unknown', async () => {
  let calls = 0
  const adapter = memoryAdapter((op, apply) => (++calls > 50 && op.f === 'read' && !op.final ? refuse() : apply()))
  const { file, lines } = await recordTrial(adapter)
  const slowed = lines.map((line, i) => `${JSON.stringify(i === 0 ? line : { ...line, time: i * 25 })}\n`)
  writeFileSync(file, slowed.join(''))
  expect((await checkLater(file)).reason).toMatch(/no read succeeded after the first/)
})

test.each(['compare-and-set', 'bank'])('%s records the arguments that an adapter overwrites', async (workload) => {
  const adapter = memoryAdapter((op, apply) => {
    const outcome = apply()
    if (op.f === 'cas') Object.assign(op.value, [-1, -1])
    if (op.f === 'transfer') Object.assign(op.value, { amount: -1 })
    return outcome
  })
  const { verdict, lines } = await recordTrial(adapter, { workload })
  expect(verdict).toBe('valid')
  expect(JSON.stringify(lines.slice(1))).not.toContain('-1')
})

test('clients that cannot log in at once do so in turn', async () => {
  let logins = 0
  const open = () => (++logins <= 8 ? Promise.reject(new Error('busy')) : {})
  expect((await recordTrial({ ...memoryAdapter(), open })).verdict).toBe('valid')
})
