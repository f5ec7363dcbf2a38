/** `record` keeps what a call answered, and a driver's receipt costs no pass. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { casRegister, checkHistory, linearizable, type SequentialSpecification, specifications } from '../index.js'
import type { History, Value } from './index.js'
import { readHistory } from './read.js'
import { type RecordedCall, record } from './record.js'
import { reject } from './specification.js'

beforeEach(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}))
afterEach(() => void vi.restoreAllMocks())

/** Records the calls one after the other, each with its answer. */
async function historyOf(...calls: (readonly [RecordedCall, answer: unknown])[]): Promise<History> {
  let log = ''
  const client = record(
    { run: async (_: RecordedCall, answer: unknown) => answer },
    { to: (line) => (log += line), operations: { run: (call: RecordedCall) => call } },
  )
  for (const [call, answer] of calls) expect(await client.run(call, answer)).toBe(answer)
  return readHistory(log).history
}

const verdictOf = async <State>(
  specification: SequentialSpecification<State>,
  ...calls: Parameters<typeof historyOf>
) => linearizable(specification).check(await historyOf(...calls)).verdict

class ResultSetHeader {
  readonly affectedRows = 1
}
const cyclic: Record<string, unknown> = {}
cyclic.self = cyclic

const RECEIPTS: readonly unknown[] = [
  ...[
    undefined,
    null,
    true,
    'OK',
    1,
    7,
    2n,
    Number.NaN,
    2 ** 60,
    new Date(0),
    new Map(),
    new ResultSetHeader(),
    cyclic,
  ],
  ...[
    [],
    [['r', 'y', 3]],
    { acknowledged: true, modifiedCount: 0, upsertedId: undefined },
    { command: 'UPDATE', rowCount: 1 },
  ],
  ...[{ changes: 1, lastInsertRowid: 1n }, { error: null, status: 201 }, { status: 'queued' }, { statusCode: 1 }],
]

describe.each(RECEIPTS.map((receipt, i) => [i, receipt]))('a write that returns receipt %i', (_, receipt) => {
  test('still passes', async () => {
    const read = (f: string, answer: Value, key?: string) => [{ f, ...(key && { key }) }, answer] as const
    const verdicts = [
      await verdictOf(specifications.kv(), [{ f: 'put', key: 'x', value: 'a' }, receipt], read('get', 'a', 'x')),
      await verdictOf(specifications.set(), [{ f: 'add', value: 'a' }, receipt], read('read', ['a'])),
      await verdictOf(specifications.queue(), [{ f: 'enqueue', value: 'a' }, receipt], read('dequeue', 'a')),
      await verdictOf(casRegister(), [{ f: 'cas', value: [null, 'a'] }, receipt], read('read', 'a')),
    ]
    const transactions = await historyOf(
      [{ f: 'txn', value: [['w', 'x', 1]] }, receipt],
      [{ f: 'txn', value: [['r', 'x', null]] }, [['r', 'x', 1]]],
    )
    expect([...verdicts, checkHistory(transactions, 'serializable').verdict]).toEqual(Array(5).fill('valid'))
  })
})

describe('a set that answers true twice for one element', () => {
  const [add, remove] = [
    { f: 'add', value: 'a' },
    { f: 'remove', value: 'a' },
  ]
  const setVerdictOf = (...calls: Parameters<typeof historyOf>) => verdictOf(specifications.set(), ...calls)

  test('gives receipts if it never answers false', async () => {
    expect(await setVerdictOf([add, true], [add, true], [{ f: 'read' }, ['a']])).toBe('valid')
    expect(await setVerdictOf([add, true], [remove, true], [remove, true], [{ f: 'read' }, []])).toBe('valid')
    expect(await setVerdictOf([add, true], [add, true], [{ f: 'read' }, []])).toBe('invalid')
  })

  test('is wrong if it ever answers false, or if `result` gave the answer', async () => {
    expect(await setVerdictOf([add, true], [add, false])).toBe('valid')
    expect(await setVerdictOf([add, true], [add, true], [add, false])).toBe('invalid')
    const mapped = { ...add, result: (count: unknown) => count === 1 }
    expect(await setVerdictOf([mapped, 1], [mapped, 1])).toBe('invalid')
  })

  test('is wrong if only concurrent calls do so', async () => {
    let log = ''
    const client = record(
      { run: async (_: RecordedCall) => true },
      { to: (line) => (log += line), operations: { run: (call: RecordedCall) => call } },
    )
    const verdict = () => linearizable(specifications.set()).check(readHistory(log).history).verdict
    for (const call of [add, remove]) await client.run(call)
    await Promise.all([client.run(add), client.run(add)])
    expect(verdict()).toBe('invalid')
    await client.run(add)
    expect(verdict()).toBe('valid')
    expect(readHistory(log).notes).toEqual([expect.stringContaining('results of add are not judged')])
  })

  test("keeps its answers for a user's specification", async () => {
    const bag: SequentialSpecification<number> = {
      name: 'bag',
      initial: 0,
      operations: {
        add: {
          kind: 'update',
          step: (size, { output }) => (output === size < 2 ? Math.min(size + 1, 2) : reject('no')),
        },
      },
    }
    expect(await verdictOf(bag, [add, true], [add, true])).toBe('valid')
    expect(await verdictOf(bag, [add, true], [add, true], [add, true])).toBe('invalid')
  })
})

test('contains is judged by its answer', async () => {
  const [add, contains] = [
    { f: 'add', value: 'a' },
    { f: 'contains', value: 'a' },
  ]
  expect(await verdictOf(specifications.set(), [contains, false], [add, true], [contains, true])).toBe('valid')
  expect(await verdictOf(specifications.set(), [add, true], [contains, false])).toBe('invalid')
})

test('a cas that returns 0 did not swap', async () => {
  const swap = { f: 'cas', value: [null, 'a'] }
  expect(await verdictOf(casRegister(), [swap, 1], [swap, 0])).toBe('valid')
  expect(await verdictOf(casRegister(), [swap, 0])).toBe('invalid')
})

test.each([false, { ok: false }, { status: 409 }])(
  'a write that answers %j is not taken for a success',
  async (answer) => {
    expect(await verdictOf(specifications.register(), [{ f: 'write', value: 1 }, answer], [{ f: 'read' }, 1])).toBe(
      'unknown',
    )
  },
)

test('keeps the answers of other operations, and the values that a transaction computed', async () => {
  const history = await historyOf(
    [{ f: 'withdraw', value: 5 }, { status: 'overdrawn' }],
    [{ f: 'lookup', value: 'x' }, null],
    [{ f: 'txn', value: [['w', 'x', null]] }, [['w', 'x', 4]]],
  )
  expect(history.filter(({ type }) => type === 'ok').map(({ value }) => value)).toEqual([
    { status: 'overdrawn' },
    null,
    [['w', 'x', 4]],
  ])
})

test.each<[unknown]>([[null], [{ rowCount: 0 }], [[0]], [Object.assign(new ResultSetHeader(), { affectedRows: 0 })]])(
  'a cas that answers %j is not blamed for a swap that it may not have made',
  async (answer) => {
    expect(await verdictOf(casRegister(), [{ f: 'cas', value: [1, 2] }, answer], [{ f: 'read' }, null])).toBe('valid')
    expect(process.emitWarning).toHaveBeenCalledWith(expect.stringContaining('pass `result`'), 'FaultlineWarning')
  },
)

test.each([false, { committed: false }])(
  'a transaction that answers %j is not recorded as committed',
  async (answer) => {
    expect((await historyOf([{ f: 'txn', value: [['w', 'x', 1]] }, answer]))[1]!.type).toBe('info')
  },
)

test('a read may answer with a Set, and a cas with a bigint', async () => {
  expect(await verdictOf(specifications.set(), [{ f: 'add', value: 'a' }, true], [{ f: 'read' }, new Set('a')])).toBe(
    'valid',
  )
  expect(await verdictOf(casRegister(), [{ f: 'cas', value: [null, 2] }, 0n])).toBe('invalid')
})

test('contains may answer with a count, and a read with a bigint', async () => {
  const [add, contains] = [
    { f: 'add', value: 1 },
    { f: 'contains', value: 1 },
  ]
  expect(await verdictOf(specifications.set(), [contains, 0], [add, true], [contains, 1])).toBe('valid')
  expect(await verdictOf(specifications.counter(), [add, undefined], [{ f: 'read' }, 1n])).toBe('valid')
  expect(await verdictOf(specifications.counter(), [add, undefined], [{ f: 'read' }, 0n])).toBe('invalid')
})
