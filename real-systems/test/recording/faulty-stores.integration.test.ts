/** Which workloads detect stores that lose, duplicate, reorder or delay writes. docs/real-systems/recording.md has this table. */
import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { OperationOutcome, RecorderOperation } from '../../recording/adapter.js'
import { isReadOnly } from '../../recording/workloads.js'
import { type Interceptor, memoryAdapter } from './memory-store.js'
import { checkLater, recordTrial } from './run.js'

const acknowledge = (op: RecorderOperation): OperationOutcome => ({
  type: 'ok',
  value: op.f === 'txn' ? op.value : true,
})

/** Writes that return no data, so that acknowledging them needs no execution. */
const isBlind = (op: RecorderOperation): boolean =>
  op.f === 'txn' ? op.value.every(([f]) => f === 'append') : !isReadOnly(op) && op.f !== 'cas'

/** Acknowledges every fifth blind write at once, and applies it after the first operation that `releases` it. */
function holding(releases: (op: RecorderOperation, waited: number) => boolean): Interceptor {
  let [writes, now] = [0, 0]
  let held: { readonly apply: () => unknown; readonly since: number }[] = []
  return (op, apply) => {
    now += 1
    if (isBlind(op) && ++writes % 5 === 0) {
      held.push({ apply, since: now })
      return acknowledge(op)
    }
    const outcome = op.final ? undefined : apply()
    held = held.filter((write) => !((op.final || releases(op, now - write.since)) && write.apply()))
    return outcome ?? apply()
  }
}

const FAULTS: Record<string, () => Interceptor> = {
  lose() {
    let writes = 0
    return (op, apply) => (isBlind(op) && ++writes % 5 === 0 ? acknowledge(op) : apply())
  },
  duplicate: () => (op, apply) => (isBlind(op) ? apply() && apply() && acknowledge(op) : apply()),
  reorder: () => holding((_, waited) => waited > 10),
  // Applied in order, before the next write: only reads see the delay.
  delay() {
    let held: (() => unknown) | undefined
    return (op, apply) => {
      if (op.final || !isReadOnly(op)) {
        held?.()
        held = undefined
      }
      if (!isBlind(op)) return apply()
      held = apply
      return acknowledge(op)
    }
  },
}

test.each([
  ['list-append', 'read-uncommitted', 'lose duplicate'],
  ['list-append', 'read-committed', 'lose duplicate'],
  ['list-append', 'snapshot-isolation', 'lose duplicate'],
  ['list-append', 'serializable', 'lose duplicate'],
  ['list-append', 'strict-serializable', 'lose duplicate reorder delay'],
  ['register', 'linearizable', 'lose reorder delay'],
  ['compare-and-set', 'linearizable', 'lose reorder delay'],
  ['set', 'set', 'lose duplicate'],
  ['set', 'set-full', 'lose duplicate'],
  ['bank', 'bank', 'lose duplicate'],
])('%s, checked as %s, detects: %s', async (workload, check, expected) => {
  const detected: string[] = []
  // A longer run would empty an account, and a postponed transfer that then fails is a loss.
  const operations = workload === 'bank' ? 60 : 400
  for (const [name, fault] of Object.entries(FAULTS)) {
    // One client makes the history independent of timing.
    const { verdict } = await recordTrial(memoryAdapter(fault()), { workload, check, clients: 1, operations })
    expect(verdict, name).not.toBe('unknown')
    if (verdict === 'invalid') detected.push(name)
  }
  expect(detected.join(' ')).toBe(expected)
})

/** Loses all data before the final reads. */
const wiped: Interceptor = (op, apply) => {
  if (!op.final) return apply()
  return { type: 'ok', value: op.f === 'txn' ? op.value.map(([f, key]) => [f, key, []]) : op.f === 'read' ? null : [] }
}

test.each([
  ['list-append', 'read-committed', 'append'],
  ['list-append', 'serializable', 'append'],
  ['list-append', 'all', 'append'],
  ['list-append', 'monotonic-reads', 'append'],
  ['register', 'linearizable', 'write'],
  ['register', 'sequential', 'write'],
  ['register', 'read-your-writes', 'write'],
  ['set', 'set', 'add'],
])('%s, checked as %s, counts the lost writes of all keys', async (workload, check, f) => {
  const operations = workload === 'set' ? 1200 : 300
  const {
    verdict,
    reason,
    notes = [],
    lines,
  } = await recordTrial(memoryAdapter(wiped), { workload, check, operations })
  const steps = lines.flatMap((line) =>
    line.type !== 'ok' ? [] : line.f === 'txn' ? (line.value as string[][]) : [[line.f]],
  )
  const acknowledged = steps.filter(([name]) => name === f).length
  expect(verdict).toBe('invalid')
  expect([reason, ...notes].join('\n')).toMatch(new RegExp(`\\b${acknowledged} acknowledged \\w+ were`))
})

test('a write with an unknown outcome may be missing, or may be the one that remains', async () => {
  let writes = 0
  const timesOut: Interceptor = (op, apply) => {
    if (isReadOnly(op) || ++writes % 3 > 0) return apply()
    if (writes % 2 === 0) apply()
    return { type: 'info', error: 'timeout' }
  }
  for (const [workload, check] of [
    ['list-append', 'serializable'],
    ['register', 'monotonic-reads'],
  ] as const)
    expect(await recordTrial(memoryAdapter(timesOut), { workload, check, operations: 60 })).toMatchObject({
      verdict: 'valid',
    })
})

test.each([
  ['list-append', 'serializable'],
  ['register', 'linearizable'],
  ['compare-and-set', 'sequential'],
  ['set', 'set-full'],
  ['bank', 'bank'],
  ['phantom', 'serializable'],
] as const)('%s, checked as %s, does not pass without its last final read', async (workload, check) => {
  const operations = workload === 'list-append' ? 400 : 100
  const { file, lines, verdict } = await recordTrial(memoryAdapter(), { workload, check, operations })
  expect(verdict).toBe('valid')
  writeFileSync(
    file,
    lines
      .slice(0, -2)
      .map((line) => `${JSON.stringify(line)}\n`)
      .join(''),
  )
  expect(await checkLater(file)).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('final read') })
})

test('a store that never rolls back is not atomic, even as read-uncommitted', async () => {
  let writes = 0
  const keepsAborted: Interceptor = (op, apply) =>
    isBlind(op) && ++writes % 5 === 0 ? apply() && { type: 'fail', error: 'rolled back' } : apply()
  const options = { workload: 'list-append', check: 'read-uncommitted', operations: 60 } as const
  const result = await recordTrial(memoryAdapter(keepsAborted), options)
  expect(result).toMatchObject({ verdict: 'invalid', checker: 'atomic' })
  expect(result.reason).toMatch(/in a final read without a write that could have succeeded/)
  expect(result).not.toHaveProperty('lostWrites')
})

test('set-full reads the sets during the run', async () => {
  const dirty: Interceptor = (op, apply) =>
    op.f === 'read-set' && !op.final && ++reads > 2 ? { type: 'ok', value: [-1] } : apply()
  let reads = 0
  expect((await recordTrial(memoryAdapter(dirty), { workload: 'set', check: 'set-full' })).reason).toContain(
    'without a prior add',
  )
})

test.each([
  ['postgresql://127.0.0.1:1,127.0.0.1:2/test', { readFrom: 'replica' }],
  ['etcd://127.0.0.1:1', { isolation: 'serializable' }],
])('set refuses the stale reads of %s before it connects', async (url, flags) => {
  await expect(recordTrial(url, { workload: 'set', ...flags })).rejects.toThrow(/the workload set cannot test/)
})
