/** Runs the steps of `spark history` without Spark, and compares them with `history` on the same data. */
import seedrandom from 'seedrandom'
import { describe, expect, test } from 'vitest'
import { checkHistoryText, inlineFlags } from '../batch/inline-history.js'
import { checkRows } from './check-rows.js'
import { type KeyRecord, keyTableOf } from './key-table.js'
import { type PlanRequest, planRows } from './plan.js'
import { splitRows } from './split.js'

type Row = Record<string, unknown>
const linesOf = (rows: readonly (Row | string)[]) =>
  rows.map((row) => (typeof row === 'string' ? row : JSON.stringify(row)))

/** Mirrors the driver, with batches of five rows. */
async function recordsOf(
  rows: readonly (Row | string)[],
  { isOneFile = false, maySplit = true, unread = [], ...options }: Row = {},
) {
  const [lines, flags] = [linesOf(rows), inlineFlags(options)]
  const split = (byKey: boolean) =>
    Array.from({ length: Math.ceil(lines.length / 5) }, (_, i) =>
      splitRows(lines.slice(5 * i, 5 * i + 5).join('\n'), byKey),
    )
  const batches = split(true).map(({ census }) => census)
  const plan = await planRows({ batches, isOneFile, maySplit, unread } as PlanRequest, flags)
  const groups = new Map<string, string>()
  for (const batch of split(plan.unsplit === undefined))
    for (const [key, text] of batch.groups) groups.set(key, (groups.get(key) ?? '') + text)
  const results: KeyRecord[] = []
  for (const [key, text] of groups) {
    const records = text.split('\n').slice(0, -1)
    const answer = await checkRows(records, { key, plan, explain: { files: 1, faults: plan.faults } }, flags).then(
      (result) => ({ result }),
      (error: Error) => ({ error }),
    )
    results.push({ type: 'key', key, rows: records.length - (key === '' ? plan.timedFaultRows : 0), ...answer })
  }
  return [{ type: 'plan', ...plan }, ...results]
}

const tableOf = async (...given: Parameters<typeof recordsOf>) => keyTableOf(await recordsOf(...given)).table
const verdictOf = async (rows: readonly (Row | string)[], options: Row = {}) =>
  (await checkHistoryText(linesOf(rows).join('\n'), options)).verdict

/** Three clients on three registers, with many equal times. Reads return recent values, so some are stale. */
function randomOperations(random: () => number) {
  const below = (limit: number): number => Math.floor(random() * limit)
  const operations = [0, 1, 2].flatMap((process) => {
    let end = 0
    return Array.from({ length: 4 }, () => {
      const start = end + below(2)
      end = start + 1 + below(3)
      return { process, f: below(2) === 0 ? 'read' : 'write', key: [1, '1', 'x'][below(3)], start, end }
    })
  })
  const written = new Map<unknown, (number | null)[]>()
  return operations
    .sort((a, b) => a.start - b.start)
    .map((operation, i) => {
      const values = written.get(operation.key) ?? [null]
      written.set(operation.key, operation.f === 'write' ? [i + 1, ...values] : values)
      return { ...operation, value: operation.f === 'write' ? i + 1 : (values[below(5) === 0 ? 1 : 0] ?? null) }
    })
}

const eventsOf = (operations: ReturnType<typeof randomOperations>) =>
  operations
    .flatMap(({ start, end, ...rest }) => [
      { ...rest, type: 'invoke', time: start, value: rest.f === 'read' ? null : rest.value },
      { ...rest, type: 'ok', time: end },
    ])
    .sort((a, b) => a.time - b.time)

function shuffled<T>(items: readonly T[], random: () => number): T[] {
  const ranked = items.map((item) => ({ item, rank: random() }))
  return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item)
}

test('every key gets the verdict of history, in each layout, order and meaning of ties', async () => {
  const seen = { valid: 0, invalid: 0, unknown: 0, byTies: 0 }
  for (let seed = 0; seed < 40; seed++) {
    const random = seedrandom(String(seed))
    const operations = randomOperations(random)
    const events = eventsOf(operations)
    const indexed = events.map((event, index) => ({ ...event, index }))
    const cases: [rows: Row[], reference: Row[], options: Row][] = [
      [events, events, { isOneFile: true }],
      [shuffled(indexed, random), events, {}],
      ...['concurrent', 'sequential'].flatMap((ties): typeof cases => [
        [shuffled(operations, random), operations, { ties }],
        [shuffled(events, random), operations, { ties }],
      ]),
    ]
    const verdicts = new Set<string>()
    for (const [rows, reference, options] of cases) {
      const table = await tableOf(rows, options)
      const { ties } = options
      expect(table.verdict, `seed ${seed}`).toBe(await verdictOf(reference, { ties }))
      expect(table.operations).toBe(operations.length)
      for (const { key, verdict, vacuous } of table.keys) {
        const own = reference.filter((row) => row.key === key)
        // On its own, a vacuous key is a vacuous history.
        expect(vacuous ? 'unknown' : verdict, `seed ${seed}, key ${key}`).toBe(await verdictOf(own, { ties }))
        seen[verdict]++
      }
      verdicts.add(table.verdict)
    }
    if (verdicts.size > 1) seen.byTies++
  }
  expect(seen.unknown).toBe(0)
  expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(50)
  expect(seen.byTies).toBeGreaterThan(2)
})

test('the ordered history does not depend on the order of arrival', async () => {
  const random = seedrandom('order')
  const events = eventsOf(randomOperations(random))
  const texts = async () => keyTableOf(await recordsOf(shuffled(events, random))).explained.map(({ text }) => text)
  expect(await texts()).toEqual(await texts())
})

/** Events of consecutive operations, given as `[f, key, value]` with the JSON of key and value. */
const sequence = (steps: readonly (readonly [string, string, string])[], origin = 0n): string[] =>
  steps.flatMap(([f, key, value], i) =>
    ['invoke', 'ok'].map((type, j) => {
      const shown = type === 'invoke' && f === 'read' ? 'null' : value
      return `{"process":${i % 2},"type":"${type}","f":"${f}","key":${key},"value":${shown},"time":${origin + BigInt(2 * i + j)}}`
    }),
  )

const STALE = sequence([
  ['write', '"x"', '1'],
  ['write', '"x"', '2'],
  ['read', '"x"', '1'],
])
const FINE = sequence([
  ['write', '"x"', '1'],
  ['read', '"x"', '1'],
])

describe('precision', () => {
  test('nanoseconds since 1970 stay distinct', async () => {
    const rows = sequence(
      [
        ['write', '1', '1'],
        ['read', '1', 'null'],
      ],
      1_767_312_245_000_000_001n,
    )
    expect((await tableOf(rows.reverse())).verdict).toBe('invalid')
  })

  test('large keys and values stay distinct, and equal keys meet however they are spelled', async () => {
    const { keys } = await tableOf(
      sequence([
        ['write', '9007199254740993', '9007199254740993'],
        ['read', '9007199254740992', 'null'],
        ['read', '9007199254740993', '9007199254740992'],
        ['write', '{"a":1.0,"b":"\\u0078"}', '1'],
        ['read', '{"b":"x","a":1}', '1'],
      ]),
    )
    expect(keys.map(({ key, verdict }) => [key, verdict])).toEqual([
      ['9007199254740993', 'invalid'],
      ['9007199254740992', 'valid'],
      [{ a: 1, b: 'x' }, 'valid'],
    ])
  })
})

describe('settings of the whole history apply to each key', () => {
  test('the specification', async () => {
    const table = await tableOf(
      sequence([
        ['add', '"a"', '2'],
        ['read', '"a"', '2'],
        ['read', '"b"', '0'],
      ]),
    )
    expect(table).toMatchObject({ verdict: 'valid', model: 'counter' })
  })

  test('the settings row', async () => {
    const settings = { process: 'faultline', type: 'info', f: 'judge', value: { initial: 5 } }
    const rows = sequence([
      ['read', '"a"', '5'],
      ['read', '"b"', 'null'],
    ])
    expect((await tableOf([...rows, settings])).keys.map(({ verdict }) => verdict)).toEqual(['invalid', 'valid'])
  })

  test("Go's zero value, which one key alone would suggest", async () => {
    const get = (Key: string, Value: unknown) => ({ Input: { Op: 'get', Key }, Output: { Value }, Call: 1, Return: 2 })
    const rows = [get('a', ''), get('b', null)]
    expect(await verdictOf(rows)).toBe('invalid')
    expect((await tableOf(rows)).counts).toEqual({ valid: 1, invalid: 1, unknown: 0 })
  })
})

test('columns may have the spellings of CSV', async () => {
  const rows = STALE.map((line) => {
    const { process, type, f, key, value, time } = JSON.parse(line)
    const values = { input: type === 'invoke' ? value : null, result: type === 'ok' ? value : null }
    return { client: process, status: type, op: f, key, ...values, ts: `2026-01-02T00:00:0${time}Z`, host: 'a' }
  })
  const { verdict, notes } = await tableOf(rows.reverse())
  expect(verdict).toBe('invalid')
  expect(notes).toEqual(
    expect.arrayContaining(['the column "result" is read as "value"', 'the column "host" is ignored']),
  )
})

test('a history is vacuous only if all of its keys are', async () => {
  const blind = sequence([['write', '"y"', '1']], 100n)
  expect(await tableOf(blind)).toMatchObject({ verdict: 'unknown', counts: { valid: 0, unknown: 1 } })
  expect((await tableOf([...FINE, ...blind])).verdict).toBe('valid')
})

test('nemesis rows need no key, and appear in the explanation', async () => {
  const fault = { process: 'nemesis', type: 'info', f: 'partition', time: 2.5 }
  for (const isOneFile of [true, false]) {
    const { table, explained } = keyTableOf(
      await recordsOf(STALE.toSpliced(3, 0, JSON.stringify(fault)), { isOneFile }),
    )
    expect(table).toMatchObject({ verdict: 'invalid', rows: 7 })
    expect(explained[0]!.outcome.core!.notes).toEqual([{ line: 5, text: expect.stringContaining('partition') }])
  }
})

describe('checks that are not local run on the whole history', () => {
  // Each key is sequentially consistent, but the whole is not.
  const crossed = sequence([
    ['write', '"x"', '1'],
    ['write', '"y"', '1'],
    ['read', '"y"', 'null'],
    ['read', '"x"', 'null'],
  ])

  test('sequential consistency', async () => {
    const table = await tableOf(crossed.toReversed(), { check: 'sequential' })
    expect(table).toMatchObject({ verdict: 'invalid', unsplit: 'sequential cannot be checked key by key', keys: [] })
  })

  test('transactions, which have no keys', async () => {
    const rows = sequence([
      ['txn', 'null', '[["append","x",1]]'],
      ['txn', 'null', '[["r","x",[2]]]'],
    ])
    expect(await verdictOf(rows)).toBe('invalid')
    expect(await tableOf(rows.toReversed())).toMatchObject({
      verdict: 'invalid',
      checker: 'all',
      unsplit: expect.any(String),
    })
  })

  test("no pass if equal times hide a client's order", async () => {
    const rows = eventsOf([
      { process: 0, f: 'write', key: 'x', value: 1, start: 0, end: 1 },
      { process: 0, f: 'read', key: 'x', value: null, start: 1, end: 2 },
    ])
    expect((await tableOf(rows, { check: 'sequential' })).verdict).toBe('unknown')
    expect((await tableOf(rows, { check: 'sequential', ties: 'sequential' })).verdict).toBe('invalid')
  })
})

describe('files that Spark skips', () => {
  test.each(['_late.parquet', '.a.jsonl.gz', '_old/a.JSONL', '_temporary/0/part-0', 'part-0._COPYING_'])(
    '%s may hold rows, so nothing is checked',
    async (name) => {
      await expect(tableOf(FINE, { unread: [`/lake/${name}`] })).rejects.toThrow(`Spark skips /lake/${name}`)
    },
  )

  test('other files get a note, except for checksums and commit markers', async () => {
    const unread = ['_SUCCESS', '.a.parquet.crc', '_spark_metadata/0', '_manifest.json'].map((name) => `/lake/${name}`)
    expect((await tableOf(FINE, { unread })).notes).toContain('not read: Spark skips /lake/_manifest.json')
  })
})

describe('bad rows', () => {
  const ok = { process: 2, type: 'ok', f: 'read', key: 'y', time: 9 }

  test('are counted by cause, and nothing is checked', async () => {
    const rows = [
      ...FINE,
      '{"process":0,',
      '[1]',
      { ...ok, time: null },
      { ...ok, key: null },
      { ...ok, value: '\uFFFD' },
    ]
    await expect(tableOf(rows)).rejects.toThrow(
      /9 rows[\s\S]*2 not one JSON object.*\{"process":0,\n.*1 with invalid UTF-8.*\n.*1 without a time.*\n.*1 without a key/,
    )
  })

  test.each<[string, (Row | string)[], RegExp]>([
    ['no keys', FINE.map((line) => line.replace('"key"', '"account"')), /4 without a key.*--no-split/],
    ['no rows', [''], /expected operations of clients, got none/],
    ['two layouts', [...FINE, { f: 'read', key: 'x', start: 1, end: 2 }], /one event or one operation in every row/],
    ['two kinds of time', [...FINE, '', { ...ok, time: '2026-01-02T00:00:00Z' }], /times of one kind/],
    ['a misspelt column', [...FINE, { ...ok, vaule: 1 }], /expected the field "value"/],
  ])('%s', async (_, rows, message) => {
    await expect(tableOf(rows)).rejects.toThrow(message)
  })

  test.each<[string, Row[], RegExp]>([
    ['only a completion', [ok], /expected an invocation.*in the row \{"process":2/],
    [
      'ambiguous operations',
      [1, 2].flatMap((value) => [
        { ...ok, type: 'invoke' },
        { ...ok, value },
      ]),
      /add an "index"/,
    ],
  ])('a key with %s is unknown', async (_, rows, message) => {
    const { verdict, keys } = await tableOf([...FINE, ...rows])
    expect(verdict).toBe('unknown')
    expect(keys[0]).toMatchObject({ key: 'y', error: expect.stringMatching(message) })
  })

  test('a lost or repeated result is never a pass', async () => {
    const records = await recordsOf(
      sequence([
        ['write', '1', '1'],
        ['write', '2', '1'],
        ['read', '2', '1'],
      ]),
    )
    expect(keyTableOf(records).table.verdict).toBe('valid')
    for (const changed of [records.slice(0, -1), records.with(2, records[1]!)])
      expect(() => keyTableOf(changed)).toThrow(/no verdict/)
  })
})
