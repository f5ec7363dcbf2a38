import { describe, expect, it } from 'vitest'
import type { Json } from '../../../kernel/index.js'
import { operationWords } from './operation.js'
import { sendWords } from './send.js'
import { briefMessage, NIL_TEXT, valueWords } from './value.js'
import { WidthLimit } from './width-limit.js'

const limit = (width: number) => new WidthLimit(width)

describe('valueWords', () => {
  it.each<[Json, string]>([
    [null, '∅'],
    ['commit', 'commit'],
    ['null', "'null'"],
    ['7', "'7'"],
    ['two words', "'two words'"],
    ['', "''"],
    ["it's", "'it\\'s'"],
    ['\u001b[31m\n', "'\\x1b[31m\\n'"],
    [[1, 'a', [true]], '[1, a, [true]]'],
    [
      {
        $map: [
          ['a', 1],
          ['b', { $set: [2, 3] }],
        ],
      },
      '{a→1, b→{2, 3}}',
    ],
    [{ $map: [] }, '{→}'],
    [{ $set: [] }, '{}'],
    [{ $map: 'not a map' }, "{$map 'not a map'}"],
    [{ x: 1, y: null }, '{x 1, y ∅}'],
    [{ type: 'prepare' }, 'prepare'],
    [{ type: 'vote', vote: 'yes' }, 'vote(yes)'],
    [{ type: 'ack', index: 3 }, 'ack(index 3)'],
    [{ type: 'value', value: 3 }, 'value(3)'],
    [{ type: 'append', term: 2, entries: [{ x: 1 }] }, 'append(term 2, entries [{x 1}])'],
    [{ f: 'write', key: 'x', value: 1 }, 'write x 1'],
    [[{ f: 'read', key: 'x' }, { f: 'commit' }], '[read x, commit]'],
    [
      [
        ['r', 'x', null],
        ['append', 'y', 2],
      ],
      '[r x, append y 2]',
    ],
    [
      [
        ['r', 'x', [1, 2]],
        ['read', 'y', 'a'],
        ['w', 'y', 'b'],
      ],
      '[r x → [1, 2], r y → a, w y b]',
    ],
    [
      [
        { f: 'r', key: 'x', value: [] },
        { f: 'append', key: 'y', value: 2 },
      ],
      '[r x → [], append y 2]',
    ],
    [[['r', 'x']], '[[r, x]]'],
    [[['rp', ['keys', 1, 2], null]], '[rp [keys, 1, 2]]'],
    [
      [
        ['rp', ['keys', 1, 2], [[1, 10]]],
        ['delete', 1],
      ],
      '[rp [keys, 1, 2] → [[1, 10]], delete 1]',
    ],
  ])('%j reads %s', (value, text) => {
    expect(valueWords(value)).toBe(text)
  })

  it('omits the deepest levels before it truncates', () => {
    const value: Json = { type: 'append', term: 2, entries: [{ term: 1, key: 'x' }] }
    expect(valueWords(value, limit(30))).toBe('append(term 2, entries [{…}])')
    expect(valueWords(value, limit(28))).toBe('append(term 2, entries […])')
    expect(valueWords(value, limit(10))).toBe('append(te…')
  })

  it('never takes more columns than it is given, also with wide characters', () => {
    expect(valueWords('订单服务', limit(5))).toBe('订单…')
  })
})

const copy = (counter: number, write: string, value: Json): Json => ({ counter, write, value })

describe('valueWords with a small width limit', () => {
  const report = (held: Json): Json => ({ type: 'report', copy: held, op: 'client1#1' })

  it.each<[Json, number, string]>([
    [report(copy(1, 'client1#1', 7)), 60, 'report(copy {counter 1, write client1#1, value 7})'],
    [report(copy(1, 'client1#1', 7)), 40, 'report(copy {counter 1, value 7})'],
    [report(copy(0, '', null)), 40, 'report(copy {counter 0, value ∅})'],
    [report(copy(1, 'client1#1', 7)), 30, 'report(copy {value 7, …})'],
    [{ type: 'stored', op: 'client1#1' }, 20, 'stored(client1#1)'],
    [{ $set: ['client1#1', 'client2#1'] }, 16, '{client1#1, …}'],
    [{ prev: 0, entries: [{ term: 1, value: 'x' }], commit: 0 }, 32, '{entries [{term 1, value x}], …}'],
    [{ a: 'x'.repeat(50), b: 1 }, 30, `{a ${'x'.repeat(14)}…, b 1}`],
  ])('omits ids, then empty values, then the rest: %j in %i columns', (value, width, text) => {
    expect(valueWords(value, limit(width))).toBe(text)
  })

  it('records that it truncated', () => {
    const [wide, narrow] = [limit(60), limit(40)]
    for (const each of [wide, narrow]) valueWords(report(copy(1, 'client1#1', 7)), each.within(each.width))
    expect([wide.isCut, narrow.isCut]).toEqual([true, true])
    const enough = limit(80)
    valueWords(report(copy(1, 'client1#1', 7)), enough)
    expect(enough.isCut).toBe(false)
  })

  it('uses nil for client values', () => {
    expect(valueWords([null, 1], limit(20), NIL_TEXT)).toBe('[nil, 1]')
    expect(valueWords('nil')).toBe("'nil'")
  })

  it('picks the most informative value of a message', () => {
    expect(briefMessage(report(copy(1, 'client1#1', 7)), limit(32))).toBe('report(value 7)')
    expect(briefMessage(report(copy(0, '', null)), limit(32))).toBe('report(value ∅)')
    expect(briefMessage({ type: 'query', key: 'x', op: 'client1#1' }, limit(32))).toBe('query(key x)')
    expect(briefMessage({ type: 'prepare' }, limit(32))).toBe('prepare')
    expect(briefMessage({ type: 'set', $args: ['x', 1] }, limit(32))).toBe('set(x, 1)')
    expect(briefMessage({ type: 'charge', $args: ['o1', 'k'.repeat(20), 5] }, limit(32))).toBe('charge(o1, …)')
  })
})

describe('operationWords', () => {
  const txn = [
    ['r', 'x', [1]],
    ['append', 'y', 2],
  ] as const

  it('lists the micro-operations of a transaction', () => {
    expect(operationWords({ f: 'txn', value: txn }, limit(40))).toBe('txn r x → [1], append y 2')
    expect(operationWords({ f: 'txn', value: txn }, limit(16))).toBe('txn r x → [1], …')
  })

  it('shows that a read found nothing, once the transaction has completed', () => {
    const value = [
      ['r', 'x', null],
      ['r', 'y', 2],
    ]
    expect(operationWords({ f: 'txn', value }, limit(40), true)).toBe('txn r x → nil, r y → 2')
    expect(operationWords({ f: 'txn', value: value.slice(0, 1) }, limit(40))).toBe('txn r x')
  })

  it('does not mistake other values for transactions', () => {
    expect(operationWords({ f: 'add', value: [] }, limit(40))).toBe('add []')
    expect(operationWords({ f: 'cas', value: [1, 2] }, limit(40))).toBe('cas [1, 2]')
    expect(operationWords({ f: 'write', key: 'x', value: 1 }, limit(40))).toBe('write x 1')
  })
})

describe('sendWords', () => {
  const sent = (id: number, to: string, body: Json = { type: 'ping' }) => ({ id: `m${id}`, from: 'a', to, body })

  it('names the one receiver', () => {
    expect(sendWords([sent(3, 'b')], limit(40))).toEqual(['sends m3 ping → b'])
  })
  it('prints equal messages once', () => {
    expect(sendWords([sent(3, 'b'), sent(4, 'c')], limit(40))).toEqual(['sends ping: m3 → b, m4 → c'])
  })
  it('writes a broadcast to numbered nodes as a range', () => {
    const all = [1, 2, 3, 4].map((i) => sent(i, `replica${i}`))
    expect(sendWords(all, limit(40))).toEqual(['sends m1…m4 ping → replica1…replica4'])
    expect(sendWords([...all.slice(0, 3), sent(5, 'replica4')], limit(40))).not.toEqual(sendWords(all, limit(40)))
  })
})
