/** Templates from given twins, without a simulation. */
import { describe, expect, test } from 'vitest'
import type { Json } from '../../../kernel/index.js'
import type { ClockReadings } from './clock-readings.js'
import { EntryReader } from './entries.js'
import type { ValueOrigin } from './generated-values.js'
import { Matcher } from './matching.js'
import { Template } from './template.js'
import { findTextChanges } from './text-changes.js'
import { BAG, makeBranch } from './value-tree.js'

type Rows = readonly Json[]

const STILL: ClockReadings = { timesMs: [0], hasGaps: false, leadMs: 0 }
const tableOf = (rows: Rows) =>
  makeBranch(
    'rows',
    BAG,
    rows.flatMap((row) => new EntryReader([]).row(['db', 't'], row)),
  )

function compare(origin: ValueOrigin, serial: Rows, twin: Rows, observed: Rows, clock = STILL): string {
  const [own, outcome] = [serial, twin].map((rows) => ({ replies: [], data: tableOf(rows) }))
  const template = new Template(own!, [{ origin, outcome, initialData: tableOf([]) }], tableOf([]), clock === STILL)
  const matches = (strictness: 'strict' | 'lenient') =>
    new Matcher(template, strictness, STILL, clock).matchOutcome([], tableOf(observed)) !== undefined
  return matches('strict') ? 'equal' : matches('lenient') ? 'ambiguous' : 'different'
}

const HEX = '6368756e6b206e756d6265722031'
const INVERSE = '9c978a9194df918a929d9a8ddfce'
const UUID = '0a1b2c3d-1111-4222-8333-444455556666'
const OTHER_UUID = 'f5e4d3c2-eeee-4ddd-bccc-bbbbaaaa9999'

test.each([
  [`ann${UUID}:7`, `ann${OTHER_UUID}:7`, [UUID]],
  ['INV-0009/a', 'INV-1009/a', ['0009']],
  ['qx81-ann-77zk', 'b3ke-ann-p0a1', ['qx81', '77zk']],
  ['ab-c_9Xk2', 'Zq7-Lm0pw', ['ab-c_9Xk2']],
  ['a7f3c9e1', 'a80c361e', ['a7f3c9e1']],
  ['total 12.50', 'total 12.75', ['12.50']],
  ['at 2024-01-01T00:00:00+00:00', 'at 2024-01-01T00:00:00.003+00:00', ['2024-01-01T00:00:00+00:00']],
])('%s differs from %s in %j', (own, other, parts) => {
  expect(findTextChanges(own, other).map(({ start, end }) => own.slice(start, end))).toEqual(parts)
})

describe('values that change with the randomness', () => {
  test.each<[string, string, Rows, Rows, Rows]>([
    ['equal', 'two hashes', [`${HEX}0a`], [`${INVERSE}f5`], [`${HEX}0b`]],
    ['different', 'two values of bytea that no twin changes', [`\\x${HEX}0a`], [`\\x${HEX}0a`], [`\\x${HEX}0b`]],
    ['different', 'encoded data of two lengths', [HEX], [INVERSE], [HEX + HEX]],
    ['different', 'the data beside an id', [`${UUID}:2`], [`${OTHER_UUID}:2`], [`${UUID}:1`]],
    ['different', 'one id for two', ['a1b2c3d4', 'b2c3d4e5'], ['5e4d3c2b', '4d3c2b1a'], ['a1b2c3d4', 'a1b2c3d4']],
    [
      'different',
      'two ids for one',
      [[UUID, `k:${UUID}`]],
      [[OTHER_UUID, `k:${OTHER_UUID}`]],
      [[UUID, `k:${OTHER_UUID}`]],
    ],
    ['equal', 'amounts that trade places', [[3, 5]], [[6, 4]], [[5, 3]]],
    ['ambiguous', 'a sum that lacks an amount', [[3, 5, 8]], [[6, 4, 10]], [[3, 5, 5]]],
    ['ambiguous', 'a word that chance selects', ['paid'], ['void'], ['open']],
    ['ambiguous', 'a row that chance adds', ['a'], ['a', 'b'], ['a', 'c']],
  ])('%s: %s', (verdict, _, serial, twin, observed) => {
    expect(compare('randomness', serial, twin, observed)).toBe(verdict)
  })

  test('many rows that differ only in their ids are compared without trying every order', () => {
    const rows = (prefix: string, odd: number) =>
      Array.from({ length: 30 }, (_, i) => ({ id: `${prefix.repeat(4)}${10 + i}${prefix}`, kind: i < odd ? 'x' : 'y' }))
    expect(compare('randomness', rows('a1', 15), rows('b2', 15), rows('c3', 15))).toBe('equal')
    expect(compare('randomness', rows('a1', 15), rows('b2', 15), rows('c3', 14))).toBe('different')
  })
})

test('the ids of two sequences are renamed apart', () => {
  const serial = [{ order: 1, payment: 1 }]
  expect(compare('sequences', serial, [{ order: 1001, payment: 1101 }], [{ order: 1, payment: 2 }])).toBe('equal')
  expect(compare('sequences', serial, [{ order: 1001, payment: 1001 }], [{ order: 1, payment: 2 }])).toBe('different')
})

test('an id of a sequence is renamed inside Base64', () => {
  const [serial, twin, observed] = [1, 1001, 2].map((id) => [btoa(`{"order":${id}}`)])
  expect(compare('sequences', serial!, twin!, observed!)).toBe('equal')
})

describe('a time', () => {
  const START_MS = Date.UTC(2024, 0, 1)
  const later = { ...STILL, timesMs: [0, 5_000] }
  test.each([
    ['equal', 5_000, later],
    ['different', 100, later],
    ['different', 100, STILL],
    ['equal', 3, { ...STILL, leadMs: 4 }],
  ])('is %s if it is %i ms later and the clocks showed %j', (verdict, laterMs, clock) => {
    for (const format of [Number, (ms: number) => new Date(ms).toISOString()]) {
      const [serial, twin, observed] = [0, 7, laterMs].map((ms) => [format(START_MS + 200 + ms)])
      expect(compare('clock', serial!, twin!, observed!, clock)).toBe(verdict)
    }
  })
})
