/** A user's specification gets what was recorded, whatever the layout. */
import { describe, expect, test } from 'vitest'
import {
  type History,
  type HistoryEvent,
  readHistory,
  sameValue,
  type Value,
  writeEdn,
  writeJsonLines,
} from '../../checkers/history/index.js'
import { convertHistory } from '../../checkers/history/internal.js'
import {
  type Call,
  linearizable,
  type OperationSpecification,
  reject,
  type SequentialSpecification,
} from '../../checkers/index.js'
import { TestRandom } from '../../checkers/testing/random.js'
import { judgeAgainst, porcupineLog, timedLog, verdictAgainst } from '../../test/histories/own-specification.js'

type Fields = Readonly<Record<string, Value>>
type Answer = (log: readonly Value[], input: Value) => readonly [output: Value, next: readonly Value[]]

/** Operations of a log, with the names for which readers have conventions and the results that those would change. */
const ANSWERS: Readonly<Record<string, Answer>> = {
  append: (log, input) => [log.length, [...log, input]],
  read: (log, input) => [log[input as number] ?? null, log],
  get: (log) => [{ Found: log.length > 0, Val: log[0] ?? 0 }, log],
  put: (log, input) => (input === log.length ? [{ Err: 'OK' }, [input]] : [{ Err: 'ErrVersion' }, log]),
  write: (log, input) => [log.includes(input), [input]],
  cas: (log, input) => [log[0] ?? null, log[0] === input ? [] : log],
  putIfAbsent: (log, input) => [log[0] ?? null, log.length === 0 ? [input] : log],
}

function logSpecification(
  inputOf: (input: Value) => Value,
  asRecorded?: true,
): SequentialSpecification<readonly Value[]> {
  const rules = (f: string): OperationSpecification<readonly Value[]> => ({
    kind: f === 'read' || f === 'get' ? 'read' : 'update',
    step: (log, { input, output }) => {
      const [expected, next] = ANSWERS[f]!(log, inputOf(input))
      const isRight =
        f === 'put' ? (output as Fields)?.Err === (expected as Fields).Err : sameValue(output ?? null, expected)
      return output === undefined || isRight ? next : reject('it would return another result')
    },
  })
  const operations = Object.fromEntries(Object.keys(ANSWERS).map((f) => [f, rules(f)]))
  return { name: 'log', initial: [], operations, ...(asRecorded && { asRecorded }) }
}

interface Row {
  readonly client: number
  readonly op: string
  readonly input: Value
  readonly output: Value
  readonly start: number
  readonly end: number | null
}

/** Overlapping operations on a log that sometimes forgets an update. */
function randomRows(seed: string): Row[] {
  const random = new TestRandom(seed)
  let log: readonly Value[] = []
  return Array.from({ length: 8 }, (_, client) => {
    const [op, input] = [random.pick(Object.keys(ANSWERS)), random.below(2)]
    const [output, next] = ANSWERS[op]!(log, input)
    if (random.chance(0.7)) log = next
    const end = random.chance(0.1) ? null : 101 * client + 10 + 100 * random.below(2)
    return { client, op, input, output: end === null ? null : output, start: 100 * client, end }
  })
}

const eventsOf = (rows: readonly Row[]): History =>
  rows
    .flatMap(({ client: process, op: f, input, output, start, end }): HistoryEvent[] => [
      { process, type: 'invoke', f, value: input, time: start },
      ...(end === null ? [] : [{ process, type: 'ok', f, value: output, time: end } as const]),
    ])
    .sort((a, b) => a.time! - b.time!)

const jsonOf = (rows: readonly object[]): string => rows.map((row) => JSON.stringify(row)).join('\n')

function csvOf(rows: readonly object[]): string {
  const cell = (value: Value) =>
    value !== null && typeof value === 'object' ? `"${JSON.stringify(value).replaceAll('"', '""')}"` : value
  return [Object.keys(rows[0]!), ...rows.map((row) => Object.values(row).map(cell))].map((row) => row.join()).join('\n')
}

describe.each([undefined, true] as const)('with asRecorded %s, one history has one verdict', (asRecorded) => {
  const plain = logSpecification((input) => input, asRecorded)
  const nested = logSpecification((input) => (input as Fields).Value!, asRecorded)

  test.each<[string, (rows: readonly Row[]) => string, typeof plain?]>([
    ['events', (rows) => writeJsonLines(eventsOf(rows))],
    ['timed operations', jsonOf],
    ['CSV', csvOf],
    ['CSV events', (rows) => csvOf(eventsOf(rows))],
    ["Jepsen's EDN", (rows) => writeEdn(eventsOf(rows)).replace(/^;.*\n/, '')],
    [
      "Porcupine's operations",
      (rows) => jsonOf(rows.map(({ op: Op, input: Value, ...rest }) => ({ Input: { Op, Value }, ...rest }))),
      nested,
    ],
  ])('as %s, in a file and in the library', async (_, write, specification = plain) => {
    const verdicts = new Set<string>()
    for (let seed = 0; seed < 25; seed += 1) {
      const rows = randomRows(`layouts ${seed}`)
      const { verdict } = linearizable(plain).check(eventsOf(rows))
      verdicts.add(verdict)
      const [text, checker] = [write(rows), linearizable(specification)]
      const recorded = readHistory(text, { specification })
      const found = [
        await verdictAgainst(specification, text),
        await verdictAgainst(specification, [...convertHistory(recorded, 'jsonl').lines].join('')),
        checker.check([...recorded.history]).verdict,
        checker.check(readHistory(text).history).verdict,
        checker.checkTable!(readHistory(text).table)!.verdict,
      ]
      expect(found, text).toEqual(found.map(() => verdict))
    }
    expect([...verdicts].sort()).toEqual(['invalid', 'valid'])
  })
})

const cell = (operations: Record<string, OperationSpecification<Value>>, rest = {}) => ({
  name: 'cell',
  initial: 0,
  operations,
  ...rest,
})
const put: OperationSpecification<Value> = { kind: 'write', step: (_, { input }) => input }
const get: OperationSpecification<Value> = {
  kind: 'read',
  step: (state, { output }) => (output === state ? state : reject('no')),
}

describe('a versioned store', () => {
  const store = cell({
    get: { kind: 'read', step: (state, { output }) => ((output as Fields).Version === state ? state : reject('no')) },
    put: {
      kind: 'update',
      step: (version, { input, output }) => {
        const applies = (input as Fields).Version === version
        if (output !== undefined && applies !== ((output as Fields).Err === 'OK')) return reject('no')
        return applies ? Number(version) + 1 : version
      },
    },
  })
  const run = (put: string, Version: number, Err: string) =>
    porcupineLog(
      [
        { Op: 0, Key: 'k', Version: 0 },
        { Version: 0, Err: 'ErrNoKey' },
      ],
      [
        { Op: 1, Key: 'k', Version: 0 },
        { Version: 0, Err: put },
      ],
      [
        { Op: 0, Key: 'k', Version: 0 },
        { Version, Err },
      ],
    )

  test.each([
    ['OK', 1, 'OK', 'valid'],
    ['OK', 0, 'ErrNoKey', 'invalid'],
    ['OK', 0, 'timeout', 'valid'],
    ['ErrVersion', 1, 'OK', 'invalid'],
    ['ErrMaybe', 1, 'OK', 'valid'],
    ['ErrMaybe', 0, 'ErrNoKey', 'valid'],
  ])('with a put that returns %s, and a get of version %d with %s, is %s', async (put, version, error, verdict) => {
    expect(await verdictAgainst(store, run(put, version, error))).toBe(verdict)
  })

  test('does not pass after a conversion that lost a refusal', async () => {
    const converted = [...convertHistory(readHistory(run('ErrVersion', 1, 'OK').replace(/.*\n/, '')), 'jsonl').lines]
    expect(await verdictAgainst(store, converted.join(''))).toBe('unknown')
  })

  test('gets no guess for its codes if it asks for the record', async () => {
    const [text, exact] = [run('OK', 1, 'OK'), { ...store, asRecorded: true }]
    await expect(judgeAgainst(exact, text)).rejects.toThrow(/\(get, put\), got 0.*operationName/)
    await expect(judgeAgainst({ ...exact, operationName: () => 'got' }, text)).rejects.toThrow(/got "got"/)
    const operationName = ({ Op }: Fields) => (Op === 0 ? 'get' : 'put')
    expect(await verdictAgainst({ ...exact, operationName }, text)).toBe('valid')
  })
})

test.each([
  ['a refusal in a column', timedLog({ op: 'put', value: 1, error: 'conflict' }, { op: 'get', value: 1 }), 'conflict'],
  ['a refusal in a struct', porcupineLog([{ Op: 'put', Value: 1 }, { Err: 'full' }], [{ Op: 'get' }, 1]), 'full'],
  ['an argument', porcupineLog([{ Op: 'put', Value: 1, To: 'b' }, null], [{ Op: 'get' }, 1]), 'arguments'],
  ['a flag', porcupineLog([{ Op: 'find' }, { Found: false, Val: 0 }]), 'missing key'],
])('a pass is unknown if the specification did not get %s', async (_, text, words) => {
  const specification = cell({ put, get, find: get })
  const unknown = { verdict: 'unknown', reason: expect.stringContaining(words) }
  expect((await judgeAgainst(specification, text)).result).toEqual(unknown)
  expect(linearizable(specification).check(readHistory(text).history)).toEqual(unknown)
})

test('a violation after unwrapping says how to get the record, which then passes', async () => {
  const operations = {
    get: {
      ...get,
      step: (state: Value, { output }: Call) => (JSON.stringify(output) === '{"Val":0}' ? state : reject('no')),
    },
  }
  const text = porcupineLog([{ Op: 'get' }, { Val: 0 }])
  expect((await judgeAgainst(cell(operations), text)).notes).toEqual([expect.stringContaining('asRecorded: true')])
  expect(await verdictAgainst(cell(operations, { asRecorded: true }), text)).toBe('valid')
})

test('a failure that constrains has its error', async () => {
  const step = (state: Value, { input, error }: Call) =>
    error === undefined ? input : error === 'taken' && state === 0 ? reject('it is free') : state
  const specification = cell({ take: { kind: 'update', failed: 'constrains', step } })
  const take = (error?: string) => ({ op: 'take', value: 1, error })
  expect(await verdictAgainst(specification, timedLog(take('busy'), take(), take('taken')))).toBe('valid')
  expect(await verdictAgainst(specification, timedLog(take('busy'), take('taken'), take()))).toBe('invalid')
})

test('a missing key is a read of the empty value that the specification starts with', async () => {
  const [missing, written] = [
    { op: 'find', error: 'no such key' },
    { op: 'put', value: 1 },
  ]
  expect(await verdictAgainst(cell({ put, find: get }), timedLog(missing, written))).toBe('valid')
  expect(await verdictAgainst(cell({ put, find: get }), timedLog(written, missing))).toBe('invalid')
  expect(
    await verdictAgainst(
      cell({ put, find: get }, { initial: 5 }),
      timedLog(written, missing, { op: 'find', value: 1 }),
    ),
  ).toBe('unknown')
})

test('the value of a read is its input if other reads have a result', async () => {
  const run = (offset: number) => `op,value,result,start,end\nappend,a,0,1,2\nread,${offset},,3,4\nread,0,a,5,6`
  const specification = logSpecification((input) => input)
  expect([await verdictAgainst(specification, run(1)), await verdictAgainst(specification, run(0))]).toEqual([
    'valid',
    'invalid',
  ])
})

test('the library checks a history as its caller has edited it', () => {
  const { history } = readHistory(timedLog({ op: 'get', key: 'k', value: 0 }))
  Object.assign(history[1]!, { value: 7 })
  expect(linearizable(cell({ get })).check(history).verdict).toBe('invalid')
})

test('a struct is passed whole to an operation that first occurs late', async () => {
  const specification = cell({
    count: { kind: 'write', step: (total) => Number(total) + 1 },
    get: { kind: 'read', step: (total, { output }) => ((output as Fields).Val === total ? total : reject('no')) },
  })
  const counts = Array.from({ length: 300 }, () => [{ Op: 'count' }, null] as const)
  expect(await verdictAgainst(specification, porcupineLog(...counts, [{ Op: 'get' }, { Val: 300 }]))).toBe('valid')
})

describe.each([undefined, 'fail', 'info'])('a missing key with the status %s', (status) => {
  const update = { ...get, kind: 'update' } as const
  const lenient = { ...get, step: (state: Value, call: Call) => (call.output === null ? state : get.step(state, call)) }
  const step = (state: Value, call: Call) => get.step(state, { ...call, output: call.output ?? 0 })

  test.each<[string, string, OperationSpecification<Value>, string[]]>([
    ['is declared as an update', 'Get', update, ['valid', 'invalid']],
    ['cannot be told from an update', 'find', update, ['unknown', 'unknown']],
    ['takes nil for any value', 'get', lenient, ['valid', 'invalid']],
    ['drops nil', 'get', { ...get, step, saysNothing: ({ output }) => output === null }, ['valid', 'invalid']],
    ['judges its failures', 'find', { ...get, step, failed: 'constrains' }, ['valid', 'invalid']],
  ])('is not lost if the read %s', async (_, op, rules, verdicts) => {
    const specification = cell({ put, [op]: rules }, { asRecorded: true })
    const missing = { op, status, error: 'key not found' }
    const succeeded = status && { status: 'ok' }
    const others = [
      { op: 'put', input: 1, ...succeeded },
      { op, output: 1, ...succeeded },
    ]
    const logs = [timedLog(missing, ...others), timedLog(...others, missing)]
    expect(await Promise.all(logs.map((log) => verdictAgainst(specification, log)))).toEqual(verdicts)
    expect(logs.map((log) => linearizable(specification).check(readHistory(log).history).verdict)).toEqual(verdicts)
  })
})

test('a step that copies its struct does not pass on the value inside', async () => {
  const step = (state: Value, { output }: Call) =>
    ({ ...(output as Fields) }).Found === false && state !== 0 ? reject('it exists') : state
  const text = porcupineLog([{ Op: 'put', Value: 1 }, {}], [{ Op: 'get' }, { Found: false, Value: 0 }])
  const operations = { put, get: { ...get, step } }
  expect(await verdictAgainst(cell(operations), text)).toBe('unknown')
  expect(await verdictAgainst(cell(operations, { asRecorded: true }), text)).toBe('invalid')
})
