import { describe, expect, test } from 'vitest'
import { initialOf } from '../../kernel/base/value.js'
import { defaultCheckFor, isTransactional, nilReadNotes } from './check-defaults.js'
import { findInitialValues } from './initial-values.js'
import { readHistory, readRecorded } from './read.js'

const event = (process: number, type: string, f: string, value = 'nil') =>
  `{:process ${process} :type :${type} :f :${f} :value ${value}}`
const done = (f: string, asked: string, got = asked) => `${event(0, 'invoke', f, asked)}${event(0, 'ok', f, got)}\n`
const check = (text: string, hasModel?: boolean) => defaultCheckFor(readRecorded(text, { file: 'h.edn' }), hasModel)

describe('the default check', () => {
  test.each([
    ['all', 'transactions under any operation name', done('write', '[[:w :x 1]]') + done('read', '[[:r :x nil]]')],
    ['all', 'a transaction of no steps', done('txn', '[]')],
    ['linearizable', 'operations', done('write', '[1 2]') + done('read', 'nil', '[1 2]')],
    ['linearizable', 'empty lists', done('write', '[]')],
    ['kafka', 'sends and polls in steps', done('assign', '[1]') + done('send', '[[:send 1 2]]', '[[:send 1 [0 2]]]')],
    ['linearizable', 'messages without steps', done('send', '5')],
    [
      'sequential',
      'a file that names its check',
      '{"process":"faultline","type":"info","f":"judge","value":{"check":"sequential"}}\n{"process":0,"type":"invoke","f":"read"}',
    ],
    ['all', 'formats that have transactions only', 'w 1 2\n'],
  ])('is %s for %s', (expected, _, text) => expect(check(text)).toBe(expected))

  test('must be given explicitly for a file that mixes transactions with other operations', () => {
    const text = `${done('txn', '[[:w :x 1]]')}${done('inc', '5')}${done('read', '[[:r :x nil]]')}`
    expect(() => check(text)).toThrow(
      'h.edn:2:1: expected a file of transactions (values that are lists of steps), or one of other operations, got both: txn, read with steps, inc without (judge each kind in a file of its own)',
    )
    expect(check(text, true)).toBe('linearizable')
    expect(isTransactional(readHistory(text))).toBe(false)
  })
})

describe('assumptions about initial values and nil', () => {
  const described = (text: string) => {
    const recorded = readHistory(text)
    return [
      findInitialValues(recorded.history, recorded.defaults)?.value,
      ...nilReadNotes(recorded, { ...recorded.defaults, nil: 'wildcard' }),
    ]
  }

  test('are reported if an unwritten value is read, or a nil read is ignored', () => {
    expect(described(done('read', 'nil', '0') + done('write', '1') + done('read', 'nil'))).toEqual([
      0,
      'a read of nil says nothing here (if nothing was there, judge with --nil absent)',
    ])
  })

  test('name single rows of a table, but none that an aborted transaction wrote', () => {
    const query = done('txn', '[[:rp :true nil]]', '[[:rp :true {1 7}]]')
    expect(findInitialValues(readHistory(query).history, {})?.candidates).toEqual([{ 1: 7 }])
    const update = event(1, 'invoke', 'txn', '[[:rp :true nil]]') + event(1, 'fail', 'txn', '[[:rp :true {}] [:w 1 7]]')
    expect(findInitialValues(readHistory(update + query).history, {})).toBeUndefined()
  })

  test('are not reported if they cannot affect the verdict', () => {
    expect(described(done('write', '1') + done('read', 'nil', '1'))).toEqual([undefined])
    expect(described(done('cas', '[nil 1]') + done('cas', '[1 2]') + done('read', 'nil', '2'))).toEqual([undefined])
    expect(described(done('enqueue', '1') + done('dequeue', 'nil', '2'))).toEqual([undefined])
  })

  test('are not reported for a list whose elements were all being appended', () => {
    const readOf = (list: string) => done('txn', '[[:append 1 1] [:r 1 nil]]', `[[:append 1 1] [:r 1 ${list}]]`)
    expect(described(readOf('[1]'))).toEqual([undefined])
    expect(described(readOf('[7 1]'))).toEqual([[7, 1]])
  })

  test('may differ per key', () => {
    expect([initialOf({ x: 0 }, 'x'), initialOf({ '7': 1 }, 7), initialOf({ x: 0 }, 'y')]).toEqual([0, 1, null])
    expect([initialOf(5, 'x'), initialOf([1], 'x'), initialOf(undefined, 'x')]).toEqual([5, [1], undefined])
  })
})
