/** Verdicts and explanations for histories as other tools and real servers write them. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { type HistoryEvent, readHistory, type Value, writeEdn, writeJsonLines } from '../../checkers/history/index.js'
import type { HistoryFlags } from './flags.js'
import { judgeHistoryFile } from './judge.js'
import { historySourceOf } from './sources.js'

async function judge(files: string | Record<string, string>, flags: Partial<HistoryFlags> = {}, path = '') {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-history-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(typeof files === 'string' ? { run: files } : files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  const source = historySourceOf(join(folder, typeof files === 'string' ? 'run' : path))
  return (
    await judgeHistoryFile({ source, flags: { workers: 1, ...flags }, shouldStop: () => false, onRead: () => {} })
  ).outcome
}

const verdict = async (...args: Parameters<typeof judge>) => (await judge(...args)).result.verdict
const lines = (...rows: readonly object[]) =>
  rows
    .flat()
    .map((row) => `${JSON.stringify(row)}\n`)
    .join('')
const op = (
  process: number,
  f: string,
  input: Value,
  output = input,
  end: Partial<HistoryEvent> = {},
): HistoryEvent[] => [
  { process, type: 'invoke', f, value: input },
  { process, type: 'ok', f, value: output, ...end },
]
const finalRead = (process: number, value: Value) => op(process, 'read', null, value, { final: true })
const txn = (process: number, steps: string) => op(process, 'txn', JSON.parse(steps))

describe('Maelstrom', () => {
  test.each([writeEdn, writeJsonLines])('counters are judged by their final reads (%#)', async (write) => {
    const run = (total: number) =>
      write(
        [op(0, 'add', 6), op(1, 'add', -4, -4, { type: 'info' }), op(2, 'read', null, 0), finalRead(2, total)].flat(),
      )
    expect(await judge(run(2))).toMatchObject({ checker: 'pn-counter', result: { verdict: 'valid' } })
    expect((await judge(run(4))).result).toMatchObject({ reason: expect.stringContaining('only be 2 or 6') })
    expect(await verdict(run(12), { initial: '10' })).toBe('valid')
    expect(await verdict(run(2), { model: 'counter' })).toBe('invalid')
  })

  test('a broadcast may arrive late, but must reach every final read', async () => {
    const run = (first: Value) =>
      lines(op(0, 'broadcast', 8), op(1, 'read', null, []), finalRead(1, first), finalRead(0, [8]))
    expect(await judge(run([8]))).toMatchObject({ checker: 'set-full', result: { verdict: 'valid' } })
    expect(await verdict(run([]))).toBe('invalid')
  })

  test.each(['[]', '[["w",1,9]]', '[["w",2,3]]', '[["r",1,3]]', '[["w",1,3],["w",2,4]]'])(
    'refuses the completion %s of another write',
    async (steps) => {
      const run = lines(op(0, 'txn', [['w', 1, 3]], JSON.parse(steps)))
      for (const flags of [{}, { check: 'read-your-writes' }, { check: 'linearizable', model: 'multi-register' }])
        await expect(judge(run, flags)).rejects.toThrow(/step \d of the completion/)
    },
  )

  test('refuses a Kafka completion without an invoked send', async () => {
    await expect(judge(lines(op(0, 'txn', [['poll'], ['send', 1, 5]], [['poll', {}]])))).rejects.toThrow(/step 2/)
  })
})

test.each([
  ['read', 'write'],
  ['get', 'put'],
])('independent keys survive a %s invoked without one', async (read, write) => {
  const run = (found: number) =>
    lines(
      op(0, write, ['a', 1]),
      op(0, write, ['b', 2]),
      op(1, read, null, 'timeout', { type: 'info' }),
      op(2, read, ['a', null], ['a', 1]),
      op(2, read, null, ['b', found]),
    )
  expect([await verdict(run(2)), await verdict(run(1))]).toEqual(['valid', 'invalid'])
})

describe('explanations', () => {
  test('name an own append between two reads', async () => {
    const { isolation } = await judge(
      lines(txn(0, '[["append",1,4]]'), txn(1, '[["r",1,[]],["append",1,5],["r",1,[4,5]]]')),
    )
    expect(isolation!.parts[0]!.why[0]).toContain('T2 read 1 → [], appended 5 to 1 and then read 1 → [4 5]')
  })

  test('do not call appends to one list a long fork', async () => {
    const { isolation } = await judge(
      lines(
        txn(0, '[["append",1,4]]'),
        txn(1, '[["append",1,5]]'),
        txn(2, '[["r",1,[4,5]],["r",1,[]]]'),
        txn(3, '[["r",1,[4]]]'),
      ),
    )
    expect(
      isolation!.anomalies.map(({ name }) => name).filter((name) => /^(long-fork|G-nonadjacent)$/.test(name)),
    ).toEqual(['G-nonadjacent'])
  })

  const values = Array.from({ length: 40 }, (_, i) => 500 + i)
  test.each(['add', 'append'])('name and draw the lost %s', async (f) => {
    const { core } = await judge(
      lines(...values.map((value) => op(0, f, value)), op(1, 'read', null, values.toSpliced(17, 1))),
    )
    expect(core!.why[0]).toContain('lacks 517')
    expect(core!.rows.map(({ line }) => line)).toEqual([35, 36, 81, 82])
  })

  test('name a resurrected or misplaced element of a long list', async () => {
    const why = async (f: string, ...rest: object[]) =>
      (await judge(lines(...values.map((value) => op(0, f, value)), ...rest))).core!.why.join(' ')
    expect(await why('add', op(0, 'remove', 517), op(1, 'read', null, values))).toContain('should not contain 517')
    expect(await why('append', op(1, 'read', null, values.toSpliced(17, 2, 518, 517)))).toContain(
      '517 as element 18, not 518',
    )
  })
})

const call = (Call: number, Input: Value, Output: Value, ClientId = 0) => ({
  ClientId,
  Input,
  Call,
  Output,
  Return: Call + 5,
})

describe('timed operations', () => {
  test('mean the same in every JSON shape as in CSV', () => {
    const rows = [
      { client: 1, op: 'write', value: 4, start: 3, end: 9 },
      { client: 0, op: 'write', value: 2, start: 1, end: 5 },
    ]
    const { history } = readHistory('client,op,value,start,end\n1,write,4,3,9\n0,write,2,1,5\n')
    for (const text of [
      lines(rows),
      `# run 3\n${lines(rows)}`,
      JSON.stringify(rows, null, 2),
      JSON.stringify({ run: { rows } }),
    ])
      expect(readHistory(text).history).toEqual(history)
    expect(readHistory(lines(rows), { format: 'jsonl' }).history).toEqual(history)
    expect(() => readHistory('app | {"process":0,"type":"ok","f":"read","start":1,"end":2}')).toThrow(/log prefixes/)
  })

  test.each<[string, Value, Value, Value, Value]>([
    ['key-value', { Op: '1', Key: 'k', Value: 'a' }, { Op: 0, Key: 'k', Value: '' }, { Value: '' }, { Value: 'a' }],
    ['register', { op: false, value: 7 }, { op: true, value: 0 }, 0, 7],
    [
      'compare-and-set',
      { Op: 1, Arg1: 7, Arg2: 0 },
      { Op: 0, Arg1: 0, Arg2: 0 },
      { Ok: false, Exists: false, Value: 0 },
      { Ok: false, Exists: true, Value: 7 },
    ],
  ])("read Porcupine's %s model, with closed intervals", async (_, write, read, before, after) => {
    expect(await verdict(lines(call(0, write, null), call(5, read, before), call(6, read, after)))).toBe('valid')
    expect(await verdict(lines(call(0, write, null), call(6, read, before)))).toBe('invalid')
  })

  test.each(['9223372036854775807', 'null', '-1'])('a client continues after a return at %s', async (end) => {
    const csv = `client,op,value,start,end\n0,write,1,1,${end}\n0,read,,2,3\n0,read,1,4,5\n`
    const json = lines(
      call(1, { op: 'put', value: 1 }, null),
      call(10, { op: 'get' }, null),
      call(20, { op: 'get' }, 1),
    ).replace(':6}', `:${end}}`)
    expect([await verdict(csv), await verdict(json)]).toEqual(['valid', 'valid'])
    expect(await verdict(json, { check: 'sequential' })).toBe('unknown')
  })

  test('never pass with fields that are not understood, or when truncated', async () => {
    const put = { Op: 'put', Key: 'k', Value: 'a' }
    expect(await verdict(lines(call(0, { ...put, Version: 3 }, {})))).toBe('unknown')
    expect(await verdict(lines(call(0, put, { Previous: 'b' })))).toBe('unknown')
    await expect(judge(lines(call(0, {}, {})))).rejects.toThrow(/exported fields/)
    await expect(judge(lines(call(0, put, {})).replace('Return', 'Retrun'))).rejects.toThrow(/"end" or "return"/)
    await expect(judge(lines(call(0, put, {}), call(9, put, {})).slice(0, -9))).rejects.toThrow(/run:2/)
  })
})

describe('etcd reports', () => {
  const put = {
    Type: 'txn',
    Txn: { OperationsOnSuccess: [{ Type: 'put-operation', Put: { Key: 'k', Value: { Value: 'a' } } }] },
  }
  const found = {
    Range: { KVs: [{ Key: 'k', Value: { Value: 'a' }, ModRevision: 2, Version: 1 }], Count: 1 },
    Revision: 2,
  }
  const stale = { Range: { KVs: [], Count: 0 }, Revision: 1 }
  const report = (read: Value, written: Value = { Txn: { Results: [{}] }, Revision: 2 }) => ({
    'client-1/operations.json': JSON.stringify(call(1, put, written), null, 2),
    'client-2/operations.json': lines(call(10, { Type: 'range', Range: { Start: 'k' } }, read, 1)),
  })

  test('are one history of all clients, whichever part is named', async () => {
    for (const path of ['', 'client-2', 'client-2/operations.json'])
      expect([await verdict(report(found), {}, path), await verdict(report(stale), {}, path)]).toEqual([
        'valid',
        'invalid',
      ])
    expect(await verdict((await judge(report(stale))).core!.text)).toBe('invalid')
  })

  test('a write with an error may have happened or not', async () => {
    for (const read of [found, stale]) expect(await verdict(report(read, { Error: 'timeout' }))).toBe('valid')
  })

  test('are unknown with watches, unknown fields or missing clients', async () => {
    const watches = { 'client-3/watch.json': '{}' }
    expect(await verdict({ ...report(found), ...watches })).toBe('unknown')
    expect(await verdict({ ...report(found), ...watches }, { check: 'linearizable' })).toBe('valid')
    expect(await verdict({ ...report(stale), ...watches })).toBe('invalid')
    expect(await verdict(report({ ...found, More: true }))).toBe('unknown')
    expect(await verdict(report(found)['client-2/operations.json'])).toBe('unknown')
  })
})
