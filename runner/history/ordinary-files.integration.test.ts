/** Files as people first bring them get their verdict without options, and their violations are still found. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readHistory, type Value } from '../../checkers/history/index.js'
import { convertHistory } from '../../checkers/history/internal.js'
import { sessionGuarantees } from '../../checkers/index.js'
import { folder } from '../../test/cli/run.js'
import type { HistoryFlags } from './flags.js'
import { judgeHistoryFile } from './judge.js'
import { historySourceOf } from './sources.js'

async function judge(text: string, flags: Partial<HistoryFlags> = {}) {
  const file = join(folder(), 'run')
  writeFileSync(file, text)
  const task = { source: historySourceOf(file), flags: { workers: 1, ...flags }, shouldStop: () => false, onRead() {} }
  return (await judgeHistoryFile(task)).outcome
}

const verdict = async (...given: Parameters<typeof judge>) => (await judge(...given)).result.verdict
const jsonLines = (rows: readonly object[]): string => rows.map((row) => `${JSON.stringify(row)}\n`).join('')

const op = (f: string, input: Value, output = input, more: object = {}): string =>
  jsonLines([
    { process: 0, type: 'invoke', f, value: input, ...more },
    { process: 0, type: 'ok', f, value: output, ...more },
  ])

describe('a counter that does not exist yet', () => {
  const missing = op('read', null, null)

  test.each(['linearizable', 'sequential', 'counter'])('reads as 0 for %s', async (check) => {
    const added = op('add', 2) + op('read', null, 2)
    expect(await verdict(missing + added, { check })).toBe('valid')
    expect(await verdict(added + missing, { check })).toBe('invalid')
    expect(await verdict(missing + op('add', 2) + op('read', null, 7), { check, initial: '5' })).toBe('invalid')
  })

  test('has a final read of 0, but only if no addition was acknowledged', async () => {
    const final = (key: string, total: Value) => op('read', null, total, { key, final: true })
    const added = op('add', 2, 2, { key: 'a' })
    expect(await verdict(added + final('a', 2) + final('b', null))).toBe('valid')
    expect(await verdict(added + final('a', null) + final('b', 0))).toBe('unknown')
  })
})

describe('operations that no specification has', () => {
  const bank = (balance: number) =>
    op('read', null, { a: 6, b: 4 }) +
    op('transfer', { from: 'a', to: 'b', amount: 1 }) +
    op('read', null, { a: 5, b: balance })

  test('go to the only checker that accepts them', async () => {
    expect(await judge(bank(5))).toMatchObject({ checker: 'bank', result: { verdict: 'valid' } })
    expect(await judge(bank(4))).toMatchObject({ checker: 'bank', result: { verdict: 'invalid' } })
  })

  test('are still transactions if their values are steps', async () => {
    const steps = op('transfer', [['w', 'a', 1]]) + op('read', [['r', 'a', null]], [['r', 'a', 1]])
    expect(await judge(steps)).toMatchObject({ checker: 'all', result: { verdict: 'valid' } })
  })

  test('are refused with the checkers that accept them, if there are several or another was asked for', async () => {
    const drained = op('enqueue', 1) + op('drain', null, [1])
    await expect(judge(drained)).rejects.toThrow(
      /expected --check \(queue, total-queue, at-most-once, .*\(enqueue, drain\)/,
    )
    expect(await verdict(drained, { check: 'total-queue' })).toBe('valid')
    await expect(judge(bank(5), { check: 'linearizable' })).rejects.toThrow(
      'expected --check (bank) or --model <file.ts>',
    )
  })
})

describe('a file without clients', () => {
  type Row = readonly [f: string, value: Value, status: 'ok' | 'info']

  const timed = (rows: readonly Row[]) =>
    rows.map(([op, value, status], i) => ({ op, value, start: 10 * i, end: 10 * i + 5, status }))
  const events = (rows: readonly Row[]) =>
    rows.flatMap(([f, value, type]) => [
      { type: 'invoke', f, value: f === 'read' ? null : value },
      { type, f, value },
    ])
  const csv = (rows: readonly object[]): string =>
    [Object.keys(rows[0]!), ...rows.map((row) => Object.values(row))].map((cells) => `${cells.join()}\n`).join('')

  const FORMS: Readonly<Record<string, (rows: readonly Row[]) => string>> = {
    'timed CSV': (rows) => csv(timed(rows)),
    'timed JSON': (rows) => jsonLines(timed(rows)),
    'CSV events': (rows) => csv(events(rows)),
    'JSON events': (rows) => jsonLines(events(rows)),
    'EDN events': (rows) =>
      events(rows)
        .map(({ type, f, value }) => `{:type :${type}, :f :${f}, :value ${value ?? 'nil'}}\n`)
        .join(''),
  }
  const afterTimeout = (read: number): Row[] => [
    ['write', 1, 'ok'],
    ['write', 2, 'ok'],
    ['write', 3, 'info'],
    ['read', read, 'ok'],
  ]
  const staleRead: Row[] = [
    ['write', 1, 'ok'],
    ['write', 2, 'ok'],
    ['read', 1, 'ok'],
  ]

  describe.each(Object.entries(FORMS))('as %s', (_, write) => {
    test('continues after a timeout', async () => {
      const verdicts = await Promise.all([3, 2, 1].map((read) => verdict(write(afterTimeout(read)))))
      expect(verdicts).toEqual(['valid', 'valid', 'invalid'])
    })

    test("is not judged by an order of each client's operations", async () => {
      const text = write(staleRead)
      const converted = [...convertHistory(readHistory(text), 'jsonl').lines].join('')
      for (const check of ['sequential', 'read-your-writes', 'session-guarantees'])
        for (const each of [text, converted])
          expect((await judge(each, { check })).result, check).toEqual({
            verdict: 'unknown',
            reason: expect.stringContaining('names no client'),
          })
      const checker = sessionGuarantees(['read-your-writes', 'monotonic-writes'])
      expect(checker.check(readHistory(text).history).verdict).toBe('unknown')
    })
  })

  test('has each transaction in a session of its own', async () => {
    const rows = (client: object) =>
      jsonLines(
        [[['w', 'x', 1]], [['r', 'x', null]], [['r', 'x', 1]]].map((steps, i) => ({
          ...client,
          op: 'txn',
          input: steps,
          output: steps,
          start: 10 * i,
          end: 10 * i + 5,
        })),
      )
    const withSessionOrder = { check: 'read-atomic', definition: 'biswas-enea' }
    expect(await verdict(rows({}), withSessionOrder)).toBe('valid')
    expect(await verdict(rows({ client: 0 }), withSessionOrder)).toBe('invalid')
    expect(await verdict(rows({}), { check: 'strong-session-serializable' })).toBe('unknown')
    expect(await verdict(rows({}), { check: 'strict-serializable' })).toBe('invalid')
  })

  test('is refused if its events overlap, without naming a process', async () => {
    const [invocation, completion] = events([['write', 1, 'ok']])
    await expect(judge(jsonLines([invocation!, invocation!, completion!, completion!]))).rejects.toThrow(
      /:2:1: .*since no event names a process, got an invocation while that of line 1 is open/,
    )
  })
})

describe('a timed file in which only some operations have a client', () => {
  const file = (...rows: readonly string[]) => `client,op,value,start,end\n${rows.join('\n')}\n`

  test('does not give the others the number of a client', async () => {
    expect(await verdict(file('0,write,1,0,9', ',read,1,5,6'))).toBe('valid')
    expect(await verdict(file('0,write,1,0,9', ',read,2,5,6'))).toBe('invalid')
  })

  test('is judged by the order of the clients that it names, but cannot pass by it', async () => {
    const readBy = (client: string) => file('0,write,1,0,1', '0,write,2,2,3', `${client},read,1,4,5`, ',read,2,6,7')
    expect(await verdict(readBy('0'), { check: 'sequential' })).toBe('invalid')
    expect(await verdict(readBy(''), { check: 'sequential' })).toBe('unknown')
  })
})

describe('events of which only some name a client', () => {
  const table = (...rows: readonly string[]): string => `process,type,f,value\n${rows.join('\n')}\n`
  const written = [',invoke,write,1', ',ok,write,1', '0,invoke,read,', '0,ok,read,1']

  test('are not taken for one client', async () => {
    const text = table(...written, ',invoke,read,', ',ok,read,')
    expect(await verdict(text, { check: 'sequential' })).toBe('unknown')
    expect(await verdict(text)).toBe('invalid')
  })

  test('do not end a named client with their timeout', async () => {
    expect(await verdict(table(',invoke,write,2', ',info,write,2', ...written))).toBe('valid')
  })
})

describe("a report of etcd's tests", () => {
  const put = (value: string, call: number, output: object) => ({
    ClientId: 1,
    Input: {
      Type: 'txn',
      Txn: { OperationsOnSuccess: [{ Type: 'put-operation', Put: { Key: 'a', Value: { Value: value } } }] },
    },
    Call: call,
    Output: output,
    Return: call + 1,
  })
  const at = (revision: number) => ({ Txn: { Results: [{}] }, Revision: revision })
  const timeout = { Error: 'context deadline exceeded' }

  test('is unknown if its first revision needs an earlier write, which a later timeout cannot be', async () => {
    expect(await verdict(jsonLines([put('v1', 1, at(3)), put('v2', 5, timeout)]))).toBe('unknown')
    expect(await verdict(jsonLines([put('v1', 1, timeout), put('v2', 5, at(3))]))).toBe('valid')
    expect(await verdict(jsonLines([put('v1', 1, at(3)), put('v2', 5, at(2))]))).toBe('invalid')
  })
})
