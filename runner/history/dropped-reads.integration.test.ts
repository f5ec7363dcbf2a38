/** No read is dropped silently, nor any part of its result. */
import { expect, test } from 'vitest'
import { isNotFoundError } from '../../checkers/history/error-texts.js'
import type { Value } from '../../checkers/history/index.js'
import { type Call, reject } from '../../checkers/index.js'
import { judgeText, porcupineLog, timedLog, verdictAgainst } from '../../test/histories/own-specification.js'

test.each([
  'key not found',
  'ErrNoKey',
  'NOT_FOUND',
  'NoSuchKey',
  'key-does-not-exist',
  'cart:7 not found',
  'key "session:7" not found',
  'redis: nil',
  'sql: no rows in result set',
  'zk: node does not exist',
  'HTTP 404',
  'missing',
  'rpc error: code = NotFound desc = absent',
  'ENOENT',
  '\u001b[31mnot found\u001b[0m',
])('%s is a read of nothing', (error) => expect(isNotFoundError(error)).toBe(true))

test.each([
  'timeout',
  'lookup db: no such host',
  'getaddrinfo ENOTFOUND db',
  'leader not found',
  'relation "kv" does not exist',
  'NoNodeAvailableException',
  'missing authorization header',
  'NoSuchBucket',
  'API key not found',
  'gave up after 404 ms',
  'get key x: region not found',
])('%s says nothing about the key', (error) => expect(isNotFoundError(error)).toBe(false))

/** A write of 1 and a read that ends in an error, in either order. */
function layouts(error: string, isReadFirst: boolean): string[] {
  const ordered = <T>(write: T, read: T): T[] => (isReadFirst ? [read, write] : [write, read])
  const events = (field: string, type: string) =>
    ordered(
      '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}\n',
      `{"process":1,"type":"invoke","f":"read"}\n{"process":1,"type":"${type}","f":"read","${field}":"${error}"}\n`,
    ).join('')
  return [
    events('error', 'fail'),
    events('exception', 'info'),
    events('value', 'fail'),
    events('error', 'fail')
      .replace(/"(\w+)":/g, ':$1 ')
      .replace(/"(invoke|ok|fail|read|write)"/g, ':$1'),
    timedLog(...ordered<object>({ op: 'write', value: 1 }, { op: 'read', error })),
    timedLog(...ordered<object>({ op: 'write', value: 1, status: 'ok' }, { op: 'read', status: 'fail', err: error })),
    porcupineLog(...ordered<[Value, Value]>([{ Op: 'put', Value: 1 }, {}], [{ Op: 'get' }, { Value: 0, Err: error }])),
    `op,value,start,end,error\nwrite,1,3,4,\nread,,${isReadFirst ? '1,2' : '5,6'},${error}`,
    `type,f,value,err\n${ordered('invoke,write,1,\nok,write,1,\n', `invoke,read,,\nfail,read,,${error}\n`).join('')}`,
  ]
}

test('a key may be missing before its first write, and not afterwards', async () => {
  for (const text of layouts('key not found', true)) expect((await judgeText(text)).result.verdict, text).toBe('valid')
  for (const text of layouts('key not found', false)) {
    const { result, core } = await judgeText(text)
    expect(result.verdict, text).toBe('invalid')
    expect((await judgeText(core!.text)).result.verdict, core!.text).toBe('invalid')
  }
})

test.each([
  ['set-full', [1]],
  ['counter', 1],
])('a missing key is empty for %s', async (check, value) => {
  const [missing, add, read] = [
    { op: 'read', error: 'not found' },
    { op: 'add', value: 1 },
    { op: 'read', value },
  ]
  expect((await judgeText(timedLog(missing, add, read), { check })).result.verdict).toBe('valid')
  expect((await judgeText(timedLog(add, read, missing), { check })).result.verdict).toBe('invalid')
})

test('other failed reads are counted by their text', async () => {
  for (const text of layouts('corrupt', false))
    expect((await judgeText(text)).notes, text).toContain('failed reads were not checked: 1 with "corrupt"')
  const { notes } = await judgeText(
    timedLog({ op: 'read' }, ...[...'abbcdefg'].map((error) => ({ op: 'read', error }))),
  )
  expect(notes).toEqual([expect.stringMatching(/: 2 with "b", 1 with "a", .*, 2 with other errors$/)])
})

test.each(['linearizable', 'sequential', 'set', 'set-full', 'replicas-agree', 'no-lost-updates', 'no-resurrections'])(
  'a read that repeats an element is not %s',
  async (check) => {
    // A repeated addition takes linearizability from the fast algorithm to the search.
    for (const added of [
      [7, 8],
      [7, 7, 8],
    ]) {
      const adds = added.map((value) => ({ op: 'add', value }))
      const run = (value: number[]) =>
        judgeText(timedLog(...adds, { op: 'read', value }, { op: 'read', value: [7, 8] }), { check })
      const { result, core, why = core!.why } = await run([7, 8, 7])
      expect([result.verdict, why.join(' ')]).toEqual(['invalid', expect.stringContaining('7 twice')])
      expect((await run([8, 7])).result.verdict).not.toBe('invalid')
    }
  },
)

const seat = {
  name: 'seat',
  asRecorded: true,
  initial: null,
  operations: {
    write: { kind: 'write', step: (_: Value, { input }: Call) => input },
    read: { kind: 'read', step: (owner: Value, { output }: Call) => (output === owner ? owner : reject('stale')) },
    book: {
      kind: 'update',
      failed: 'constrains',
      step: (owner: Value, { status, input }: Call) =>
        (status === 'fail') === (owner !== null) ? (owner ?? input) : reject('wrong answer'),
    },
  },
}

test.each([
  ['valid', 1],
  ['invalid', 5],
])('"not found" in place of the result of a failed read is %s at time %i', async (verdict, start) => {
  const rows = [
    { client: 0, op: 'write', input: 1, output: null, status: 'ok', start: 3, end: 4 },
    { client: 1, op: 'read', input: null, output: 'not found', status: 'fail', start, end: start + 1 },
  ]
  const csv = [Object.keys(rows[0]!), ...rows.map((row) => Object.values(row))].join('\n')
  for (const text of [JSON.stringify(rows), csv]) {
    expect((await judgeText(text)).result.verdict, text).toBe(verdict)
    expect(await verdictAgainst(seat, text), text).toBe(verdict)
  }
})

test.each([
  ['seat taken', 'invalid'],
  ['seat unavailable', 'unknown'],
  ['ErrFlightCancelled', 'unknown'],
  ['Service Unavailable', 'valid'],
  ['ErrUnavailable', 'valid'],
  ['context canceled', 'valid'],
  ['connection reset by peer', 'valid'],
  ['booking timed out', 'valid'],
])('the error "%s" for a free seat is %s', async (error, verdict) => {
  const text = timedLog({ op: 'book', input: 1, error }, { op: 'book', input: 2 }, { op: 'read', output: 2 })
  expect(await verdictAgainst(seat, text)).toBe(verdict)
})

/** A write, a read of it, and a failed read with these fields, which comes first or last. */
function withFailedRead(fields: Record<string, string | number | boolean>, isFirst = false): string[] {
  const failed = { op: 'read', status: 'fail', ...fields }
  const others = ['write', 'read'].map((op) => ({ op, status: 'ok', value: 1 }))
  const rows: Record<string, Value>[] = isFirst ? [failed, ...others] : [...others, failed]
  const events = rows.flatMap(({ op, status, ...rest }, process) => [
    { process, type: 'invoke', f: op, value: op === 'write' ? 1 : null },
    { process, type: status, f: op, ...rest },
  ])
  const timed = rows.map((row, client) => ({ client, ...row, start: 2 * client, end: 2 * client + 1 }))
  const csv = (objects: Record<string, unknown>[]): string => {
    const titles = [...new Set(objects.flatMap(Object.keys))]
    return [titles, ...objects.map((each) => titles.map((title) => each[title]))].join('\n')
  }
  const json = events.map((event) => JSON.stringify(event)).join('\n')
  const edn = json.replace(/"(\w+)":/g, ':$1 ').replaceAll('null', 'nil')
  return [json, edn, csv(events), JSON.stringify(timed), csv(timed)]
}

test.each<[Record<string, string | number | boolean>, string, boolean?]>([
  [{ reason: 'not found' }, 'invalid'],
  [{ reason: 'not found' }, 'valid', true],
  [{ failure_message: 'NoSuchKey' }, 'invalid'],
  [{ code: 404 }, 'invalid'],
  [{ remark: 'key not found' }, 'unknown'],
  [{ notFound: true }, 'unknown'],
  [{ error: 'request failed', reason: 'not found' }, 'unknown'],
  [{ error: 'not found', remark: 'not found' }, 'invalid'],
  [{ error: 'timeout', cache: 'not found' }, 'valid'],
  [{ reason: 'leader not found', latency: 404, notFound: false }, 'valid'],
])('a failed read with %j is %s in every layout', async (fields, verdict, isFirst) => {
  for (const text of withFailedRead(fields, isFirst)) {
    expect.soft((await judgeText(text)).result.verdict, text).toBe(verdict)
    expect.soft(await verdictAgainst(seat, text), text).toBe(verdict)
  }
})
