/** How the steps `rp`, `insert` and `delete` are read and judged, case by case. */
import { expect, test } from 'vitest'
import { type History, type HistoryEvent, readTransactions, type Value } from '../history/index.js'
import { transactionsOfHistory } from '../history/transactions.js'
import { sessionCheckers } from '../session-guarantees/index.js'
import { checkHistory } from './check.js'
import { explainIsolation } from './explanation/index.js'
import type { IsolationLevel } from './levels/index.js'
import { expandPredicateReads } from './observations/predicate-reads.js'

type Steps = readonly (readonly Value[])[]
type Run = readonly [invoked: Steps, type: HistoryEvent['type'], completed: Steps]

const ok = (...steps: Steps): Run => [steps, 'ok', steps]
const info = (...steps: Steps): Run => [steps, 'info', steps]
const fail = (...steps: Steps): Run => [steps, 'fail', steps]

/** One transaction after another. The `init` operation is T1. */
function serial(initial: Value, ...runs: readonly Run[]): History {
  const init = (['invoke', 'ok'] as const).map((type) => ({ process: 0, type, f: 'init', value: initial }))
  const events = runs.flatMap(([invoked, type, completed], i): HistoryEvent[] => [
    { process: i + 1, type: 'invoke', f: 'txn', value: invoked },
    { process: i + 1, type, f: 'txn', value: completed },
  ])
  return [...init, ...events]
}

const verdictOf = (history: History, level: IsolationLevel = 'strict-serializable') =>
  checkHistory(history, level).verdict

test.each<[string, IsolationLevel, readonly Run[], string]>([
  ['predicate-read-miss', 'read-committed', [ok(['rp', 'true', []])], 'did not find row 1, although the row matched'],
  ['predicate-mismatch', 'read-uncommitted', [ok(['rp', ['=', 4], [[1, 3]]])], 'found row 1 → 3, which does not match'],
  ['G1a', 'read-committed', [fail(['delete', 1]), ok(['rp', 'true', []])], 'but T2 deleted row 1 and aborted'],
  ['G1b', 'read-committed', [ok(['delete', 1], ['insert', 1, 4]), ok(['rp', 'true', []])], 'T2 deleted row 1 and'],
  ['internal', 'read-uncommitted', [ok(['insert', 2, 4], ['rp', ['=', 4], []])], 'inserted row 2 → 4 and then queried'],
  [
    'phantom-read',
    'read-atomic',
    [ok(['rp', ['=', 4], []], ['rp', ['=', 4], [[2, 4]]]), ok(['insert', 2, 4])],
    'did not find row 2, and so did not see that T3 inserted row 2 → 4',
  ],
])('%s violates %s', (anomaly, level, runs, words) => {
  const { evidence } = checkHistory(serial({ 1: 3 }, ...runs), level)
  expect(evidence?.anomaly).toBe(anomaly)
  expect(explainIsolation(evidence!).join('\n')).toContain(words)
})

test.each<[Value, Value, Value]>([
  [{ 1: 3, 2: 4, 3: 5 }, ['keys', 1, 2], { 1: 3, 2: 4 }],
  [{ 9: 3, 10: 4 }, ['keys', 2, 10], { 9: 3, 10: 4 }],
  [{ a: 3, b: 4, total: 7 }, ['keys', 'a', 'b'], { a: 3, b: 4 }],
  [{ 1: 3, total: 7 }, ['keys', 0, 9], { 1: 3 }],
  [{ 1: 3, 2: 4 }, ['keys', '1', '1'], { 1: 3 }],
  [{ '9007199254740993': 3 }, ['keys', '9007199254740992', '9007199254740994'], { '9007199254740993': 3 }],
  [{ 1: 3, '9007199254740993': 4 }, ['keys', '9007199254740993', '9007199254740993'], { '9007199254740993': 4 }],
  [{ b: 3, '9007199254740993': 4 }, ['keys', 'a', 'c'], { b: 3 }],
  [{ 1: -1, 2: 1 }, ['mod', 3, 2], { 1: -1 }],
  [[[[1, 2], 3]], true, [[[1, 2], 3]]],
])('of the rows %j, %j must return exactly %j', (initial, predicate, rows) => {
  expect(verdictOf(serial(initial, ok(['rp', predicate, rows])))).toBe('valid')
  expect(verdictOf(serial(initial, ok(['rp', predicate, []])))).toBe('invalid')
})

test.each<[Steps, string]>([
  [[['rp', ['<', 3], []]], 'expected a predicate'],
  [[['rp', ['keys', 4, 1], []]], 'expected a predicate'],
  [[['rp', ['mod', 0, 0], []]], 'expected a predicate'],
  [[['rp', 'true', null]], 'expected the rows'],
  [[['rp', 'true', [1, 2]]], 'expected the rows'],
  [
    [
      ['insert', 1, 2],
      ['rp', ['=', '2'], []],
    ],
    'the values 2 and "2"',
  ],
  [
    [
      ['insert', 1, 2],
      ['rp', 'true', [['1', 2]]],
    ],
    'the keys 1 and "1"',
  ],
  [[['delete', 1, false]], 'expected ["delete", key]'],
  [[['insert', 1, null]], 'other than nil'],
  [
    [
      ['insert', '1', 2],
      ['rp', ['keys', 0, 5], []],
    ],
    'both numbers or both strings',
  ],
  [
    [
      ['insert', 1, '2'],
      ['rp', ['mod', 2, 0], []],
    ],
    'expected numbers as values',
  ],
  [
    [
      ['append', 1, 2],
      ['rp', 'true', []],
    ],
    'list-append',
  ],
])('%j is refused', (steps, message) => {
  expect(() => verdictOf(serial({}, ok(...steps)))).toThrow(message)
})

test.each<[Value, Value, Value, string]>([
  ['9007199254740993', 1, ['keys', 0, 1e30], 'compared as text'],
  [5, 1, ['keys', '-9223372036854775808', '9223372036854775807'], 'compared as text'],
  [5, 1, ['keys', 0, '9223372036854775807'], 'compared as text'],
  ['99007199254740993', 1, ['keys', '19007199254740993', '199007199254740993'], 'compared as text'],
  ['2.50', 1, ['keys', 1, 4], 'both numbers or both strings'],
  ['002', 1, ['keys', 1, 4], 'both numbers or both strings'],
  [1, '10.50', ['=', 10.5], 'the values 10.5 and "10.50"'],
])('the row %j → %j does not escape %j by being text', (key, value, predicate, message) => {
  expect(() => verdictOf(serial({}, ok(['insert', key, value]), ok(['rp', predicate, []])))).toThrow(message)
})

test.each<[string, unknown]>([
  ['type Map', ['rp', 'true', new Map([[1, 99]])]],
  ['type Promise', ['rp', 'true', Promise.resolve([[1, 99]])]],
  ['type Date', ['rp', 'true', [[1, new Date(0)]]]],
  ['type Set', ['insert', 2, { members: new Set([1]) }]],
  ['expected the rows', ['rp', 'true', undefined]],
])('a result that is not data is not taken for an empty one: %s', (message, step) => {
  expect(() => verdictOf(serial({}, ok(step as Value[])))).toThrow(message)
})

test('a range of numbers is refused for compound keys, none of which it could select', () => {
  const query = (predicate: Value) => serial({}, ok(['insert', [1, 1], 1]), ok(['rp', predicate, []]))
  expect(() => verdictOf(query(['keys', 1, 4]))).toThrow('the bound 1 and the key [1, 1]')
  expect(verdictOf(query(['keys', [1, 1], [1, 1]]))).toBe('invalid')
})

test('the field "null" is not the key nil', () => {
  expect(checkHistory(serial({ null: 3 }, ok(['rp', 'true', []])), 'serializable').evidence?.keys).toEqual(['null'])
})

test.each([
  ['#uuid "00000000-0000-0000-0000-000000000001"', '2'],
  ['"true"', '2'],
  [':a', '"a"'],
  ['"a"', ':a'],
  ['[:a 1]', '"true"'],
])('in EDN, %s → %s is the same row in maps and in steps', (key, value) => {
  const operation = (f: string, value: string) =>
    ['invoke', 'ok'].map((type) => `{:process 0 :type :${type} :f :${f} :value ${value}}\n`).join('')
  const verdictFor = (rows: string) => {
    const text =
      operation('init', `{0 ${value} ${key} 1}`) +
      operation('txn', `[[:r ${key} 1] [:w ${key} ${value}] [:delete 0]]`) +
      operation('txn', `[[:rp [:and :true [:= ${value}]] ${rows}]]`)
    return checkHistory(readTransactions(text), 'strict-serializable').verdict
  }
  expect([verdictFor(`{${key} ${value}}`), verdictFor('{}')]).toEqual(['valid', 'invalid'])
})

test('repeatable read allows a cycle of an item and a predicate anti-dependency, as locking does', () => {
  const first = (read: readonly Value[]) => ok(read, ['w', 9, 1])
  const second = ok(['insert', 1, 1], ['r', 9, 0])
  const locked = serial({ 9: 0 }, first(['rp', ['keys', 1, 4], []]), second)
  expect([verdictOf(locked, 'repeatable-read'), verdictOf(locked, 'serializable')]).toEqual(['valid', 'invalid'])
  expect(verdictOf(serial({ 9: 0 }, first(['r', 1, null]), second), 'repeatable-read')).toBe('invalid')
})

test('init must precede the transactions', () => {
  const [invoke, complete, ...rest] = serial({ 1: 3 }, ok(['r', 1, 3]))
  expect(() => verdictOf([invoke!, ...rest, complete!])).toThrow('before any transaction begins')
})

const QUERY = ['rp', ['keys', 1, 2], null]
const updating = (type: HistoryEvent['type'], key: number): Run => [
  [QUERY],
  type,
  [
    ['rp', ['keys', 1, 2], [[1, 3]]],
    ['w', key, 4],
  ],
]

test('a completion may add writes within the range of its query', () => {
  for (const type of ['ok', 'info'] as const)
    expect(verdictOf(serial({ 1: 3 }, updating(type, 1), ok(['r', 1, 4])))).toBe('valid')
  expect(verdictOf(serial({ 1: 3 }, updating('ok', 1), ok(['r', 1, 3])))).toBe('invalid')
  expect(() => verdictOf(serial({ 1: 3 }, updating('ok', 5)))).toThrow('no step 2 of the completion')
})

test.each<[string, readonly Run[], string]>([
  ['an update', [info(QUERY), ok(['r', 1, 4])], 'unknown'],
  ['a delete', [info(QUERY), ok(['rp', 'true', []])], 'unknown'],
  ['an interactive transaction', [info(), ok(['r', 1, 4])], 'unknown'],
  ['an interactive delete', [ok(['insert', 2, 1]), info(), ok(['r', 2, null])], 'unknown'],
  ['a placeholder', [info(['insert', 2, null]), ok(['r', 2, 4])], 'unknown'],
  ['no need of them', [info(QUERY), ok(['r', 1, 3])], 'valid'],
  ['a key outside the range', [info(QUERY), ok(['r', 1, 4], ['r', 5, 4])], 'invalid'],
  ['an earlier read', [ok(['r', 1, 4]), info(QUERY)], 'invalid'],
  ['an abort', [fail(QUERY), ok(['r', 1, 4])], 'invalid'],
])('unknown writes, with %s', (_, runs, verdict) => {
  expect(verdictOf(serial({ 1: 3 }, ...runs))).toBe(verdict)
})

test('past the limit on omitted rows, the expansion says that it is incomplete', () => {
  const queries = Array<Run>(3).fill(ok(['rp', 'true', []]))
  const history = transactionsOfHistory(serial({}, ...queries, ok(['insert', 1, 1], ['insert', 2, 2])))
  expect([3, 6].map((limit) => expandPredicateReads(history, limit).isTruncated)).toEqual([true, false])
})

test('session guarantees take inserts and deletes as writes', () => {
  const check = (found: Value) =>
    sessionCheckers['read-your-writes']().check(
      serial({}, ok(['insert', 1, 2], ['delete', 1], ['r', 1, found])).slice(2),
    )
  expect([check(null).verdict, check(2).verdict]).toEqual(['valid', 'invalid'])
})

test('a pass is vacuous if no query could have returned a row', () => {
  const resultOf = (written: string) =>
    checkHistory(serial({}, ok(['rp', ['=', 'booked'], []], ['insert', 1, written])), 'serializable')
  expect(resultOf('BOOKED')).toHaveProperty('vacuous', expect.stringMatching(/no committed query matches/))
  expect(resultOf('booked')).toEqual({ verdict: 'valid', algorithm: expect.any(String) })
})
