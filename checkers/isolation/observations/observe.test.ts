import { expect, test } from 'vitest'
import { HistoryError, readTransactions, type Transaction, type Value } from '../../history/index.js'
import { AMBIGUOUS_WRITER, INITIAL, type TransactionHistory } from './observations.js'
import { observe } from './observe.js'

type Step = readonly ['w' | 'r' | 'a', string, Value?]
type Written = readonly Step[] | { readonly steps: readonly Step[]; readonly status: Transaction['status'] }

const types = { w: 'write', r: 'read', a: 'append' } as const

function history(
  type: TransactionHistory['type'],
  initial: Value | undefined,
  ...written: Written[]
): TransactionHistory {
  const transactions = written.map((each, index): Transaction => {
    const { steps, status } = 'status' in each ? each : { steps: each, status: 'committed' as const }
    const accesses = steps.map(([name, key, value]) =>
      value === undefined ? { type: types[name], key } : { type: types[name], key, value },
    )
    return { index, session: index, status, accesses }
  })
  return { type, transactions, realTime: false, ...(initial === undefined ? {} : { initial }) }
}

const registers = (...written: Written[]) => observe(history('register', null, ...written))
const lists = (...written: Written[]) => observe(history('list-append', null, ...written))
const flawsOf = ({ flaws }: ReturnType<typeof observe>) =>
  flaws.map(
    ({ name, refutes, accesses }) => `${name} ${refutes} ${accesses.map((a) => `${a.transaction}.${a.access}`)}`,
  )
const aborted = (...steps: Step[]) => ({ steps, status: 'aborted' as const })
const unknown = (...steps: Step[]) => ({ steps, status: 'unknown' as const })

test('accepts per-key initial values', () => {
  const first = { x: 0, y: 5 }
  const reads = (...steps: Step[]) => observe(history('register', first, steps)).flaws.map(({ value }) => value)
  expect(reads(['r', 'x', 0], ['r', 'y', 5], ['r', 'z', null])).toEqual([])
  expect(reads(['r', 'x', 5], ['r', 'y', 0], ['r', 'z', 0])).toEqual([5, 0, 0])
})

test('resolves a register read to its writer or the initial value', () => {
  const seen = registers(
    [['w', 'x', 1]],
    [
      ['r', 'x', 1],
      ['r', 'y', null],
      ['w', 'y', 2],
      ['r', 'y', 2],
    ],
  )
  expect([...seen.readWriter]).toEqual([0, INITIAL])
  expect([...seen.readAccess]).toEqual([0, 1])
  expect([...seen.readStart]).toEqual([0, 0, 2])
  expect(seen.keys).toEqual(['x', 'y'])
  expect([...seen.writeKey]).toEqual([0, 1])
  expect(flawsOf(seen)).toEqual([])
})

test('a repeated value has several candidate writers', () => {
  const seen = registers([['w', 'x', 1]], [['w', 'x', 1]], [['r', 'x', 1]], [['w', 'x', null]], [['r', 'x', null]])
  expect([...seen.readWriter]).toEqual([AMBIGUOUS_WRITER, AMBIGUOUS_WRITER])
  expect([...seen.candidates.keys()].map((read) => [...seen.candidates.get(read)])).toEqual([
    [0, 1],
    [INITIAL, 3],
  ])
})

test('includes an indeterminate transaction only if it was observed', () => {
  const seen = registers(unknown(['w', 'x', 1]), unknown(['w', 'x', 2]), [['r', 'x', 2]])
  expect([...seen.transactionOf]).toEqual([1, 2])
  expect([...seen.nodeOf]).toEqual([-1, 0, 1])
  expect([...seen.isOptional]).toEqual([0, 0])
  const mayBeCommitted = registers(unknown(['w', 'x', 1]), [['w', 'x', 1]], [['r', 'x', 1]])
  expect([...mayBeCommitted.isOptional]).toEqual([1, 0, 0])
})

test.each<[string, Written[], string[]]>([
  ['a read of an unwritten value', [[['r', 'x', 1]]], ['unwritten-read read-uncommitted 0.0']],
  [
    'an own write is missed',
    [
      [
        ['w', 'x', 1],
        ['r', 'x', null],
      ],
    ],
    ['internal read-uncommitted 0.1,0.0'],
  ],
  [
    'the own first write is read after the second',
    [
      [
        ['w', 'x', 1],
        ['w', 'x', 2],
        ['r', 'x', 1],
      ],
    ],
    ['internal read-uncommitted 0.2,0.1'],
  ],
  ['a read of an aborted write', [aborted(['w', 'x', 1]), [['r', 'x', 1]]], ['G1a read-committed 1.0,0.0']],
  [
    'what is overwritten is read',
    [
      [
        ['w', 'x', 1],
        ['w', 'x', 2],
      ],
      [['r', 'x', 1]],
    ],
    ['G1b read-committed 1.0,0.0'],
  ],
  [
    'an own later write is read',
    [
      [
        ['r', 'x', 1],
        ['w', 'x', 1],
      ],
    ],
    ['future-read read-committed 0.0,0.1'],
  ],
  [
    'one key is read twice, with two values',
    [
      [['w', 'x', 1]],
      [
        ['r', 'x', null],
        ['r', 'x', 1],
      ],
    ],
    ['internal read-atomic 1.1,1.0'],
  ],
])('registers: %s', (_, written, flaws) => expect(flawsOf(registers(...written))).toEqual(flaws))

test('resolves a repeated value to its committed writer', () => {
  expect(flawsOf(registers(aborted(['w', 'x', 1]), [['w', 'x', 1]], [['r', 'x', 1]]))).toEqual([])
})

test('lists order their appends, with unobserved ones last', () => {
  const seen = lists(
    [['a', 'x', 1]],
    [['a', 'x', 2]],
    [['a', 'x', 3]],
    [['r', 'x', [2, 1]]],
    [
      ['r', 'x', [2]],
      ['r', 'x', [2]],
    ],
    [['r', 'x', []]],
  )
  expect([...seen.chain]).toEqual([1, 0])
  expect([...seen.unseen]).toEqual([2])
  expect([...seen.readWriter]).toEqual([0, 1, 1, INITIAL])
  expect(flawsOf(seen)).toEqual([])
})

test('a list read after own appends reads from the writer of the preceding element', () => {
  const seen = lists(
    [['a', 'x', 1]],
    [
      ['a', 'x', 2],
      ['a', 'x', 3],
      ['r', 'x', [1, 2, 3]],
    ],
  )
  expect([...seen.readWriter]).toEqual([0])
  expect(flawsOf(seen)).toEqual([])
  expect([...seen.chain]).toEqual([0, 1])
})

test.each<[string, Written[], string[]]>([
  [
    'an element that was never appended',
    [[['a', 'x', 1]], [['r', 'x', [1, 2]]]],
    ['unwritten-read read-uncommitted 1.0'],
  ],
  [
    'an own append is missing',
    [
      [
        ['a', 'x', 1],
        ['r', 'x', []],
      ],
    ],
    ['internal read-uncommitted 0.1,0.0'],
  ],
  [
    'an own append is not the last',
    [
      [['a', 'x', 2]],
      [
        ['a', 'x', 1],
        ['r', 'x', [1, 2]],
      ],
    ],
    ['internal read-uncommitted 1.1,1.0'],
  ],
  ['a duplicate element', [[['a', 'x', 1]], [['r', 'x', [1, 1]]]], ['duplicate-elements read-uncommitted 1.0']],
  ['an aborted element', [aborted(['a', 'x', 1]), [['r', 'x', [1]]]], ['G1a read-committed 1.0,0.0']],
  [
    'a committed append builds on one that aborted',
    [aborted(['a', 'x', 1]), [['a', 'x', 2]], [['r', 'x', [1, 2]]]],
    ['dirty-update read-committed 2.0,0.0,1.0', 'G1a read-committed 2.0,0.0'],
  ],
  [
    'a transaction is seen half',
    [
      [
        ['a', 'x', 1],
        ['a', 'x', 2],
      ],
      [['r', 'x', [1]]],
    ],
    ['G1b read-committed 1.0,0.0'],
  ],
  [
    'an own later append is shown',
    [
      [
        ['r', 'x', [1]],
        ['a', 'x', 1],
      ],
    ],
    ['future-read read-committed 0.0,0.1'],
  ],
  [
    'the first of two appends is missing',
    [
      [
        ['a', 'x', 1],
        ['a', 'x', 2],
      ],
      [['r', 'x', [2]]],
    ],
    ['torn-append read-committed 1.0,0.0,0.1'],
  ],
  [
    'two appends are shown in reverse',
    [
      [
        ['a', 'x', 1],
        ['a', 'x', 2],
      ],
      [['a', 'x', 3]],
      [['r', 'x', [2, 1, 3]]],
    ],
    ['torn-append read-committed 2.0,0.0,0.1'],
  ],
  [
    'two lists contradict each other',
    [[['a', 'x', 1]], [['a', 'x', 2]], [['r', 'x', [1, 2]]], [['r', 'x', [2]]]],
    ['incompatible-order read-uncommitted 3.0,2.0'],
  ],
  [
    'one key is read twice, with two lists',
    [
      [['a', 'x', 1]],
      [
        ['r', 'x', []],
        ['r', 'x', [1]],
      ],
    ],
    ['internal read-atomic 1.1,1.0'],
  ],
])('lists: %s', (_, written, flaws) => expect(flawsOf(lists(...written))).toEqual(flaws))

test('interleaved appends of two transactions are a torn append', () => {
  const seen = lists(
    [
      ['a', 'x', 1],
      ['a', 'x', 3],
    ],
    [['a', 'x', 2]],
    [['r', 'x', [1, 2, 3]]],
  )
  expect([...seen.chain]).toEqual([0, 1, 0])
  expect(flawsOf(seen)).toEqual(['torn-append read-committed 2.0,0.0,0.1'])
})

test.each<[string, TransactionHistory, string]>([
  [
    'an element appended twice',
    history('list-append', null, [['a', 'x', 1]], [['a', 'x', 1]]),
    'each element appended once to key "x", got 1 a second time',
  ],
  [
    'a list that is none',
    history('list-append', null, [['r', 'x', 1]]),
    'a list, or nil, for a read of key "x", got 1',
  ],
  ['a write among appends', history('list-append', null, [['w', 'x', 1]]), 'only reads and appends'],
  ['an append among writes', history('register', null, [['a', 'x', 1]]), 'only reads and writes'],
])('refuses %s', (_, given, message) => {
  expect(() => observe(given)).toThrow(HistoryError)
  expect(() => observe(given)).toThrow(message)
})

test('sessions and real time are kept', () => {
  const events = [
    { process: 7, type: 'invoke', f: 'txn', value: [['w', 'x', 1]] },
    { process: 3, type: 'invoke', f: 'txn', value: [['r', 'x', null]] },
    { process: 7, type: 'ok', f: 'txn', value: [['w', 'x', 1]] },
    { process: 7, type: 'invoke', f: 'txn', value: [['w', 'x', 2]] },
    { process: 3, type: 'ok', f: 'txn', value: [['r', 'x', 1]] },
  ]
  const seen = observe(readTransactions(events.map((event) => JSON.stringify(event)).join('\n'), { format: 'jsonl' }))
  expect([...seen.session]).toEqual([0, 1])
  expect([...seen.invoked]).toEqual([0, 1])
  expect([...seen.completed]).toEqual([2, 4])
})

test('keeps a flaw of a weaker level after the example limit of its name is reached', () => {
  const unrepeatable: Step[] = [
    ['r', 'x', null],
    ['r', 'x', 1],
  ]
  const { flaws, flawCounts } = registers([['w', 'x', 1]], ...Array.from({ length: 1000 }, () => unrepeatable), [
    ['w', 'y', 1],
    ['r', 'y', null],
  ])
  expect(flawCounts.get('internal')).toBe(1001)
  expect(flaws.filter(({ refutes }) => refutes === 'read-uncommitted')).toHaveLength(1)
})
