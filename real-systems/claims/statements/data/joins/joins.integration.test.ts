import { expect, test } from 'vitest'
import { drawValues } from '../../../../../kernel/draws/index.js'
import { times } from '../figures.js'
import { messyKeys, type RowKey } from '../keys.js'
import { rowsMoved } from './cost.js'
import { broadcasting, type JoinCase, joinCases } from './equivalence.js'
import { JOIN_TYPES, plainJoin, type Row, sortMergeJoin } from './local.js'
import { broadcast, zOrdered } from './plans.js'

const rows = (prefix: string, keys: readonly RowKey[]): Row[] =>
  keys.map((key, i) => ({ id: `${prefix}${i + 1}`, key, node: i % 2 }))
const sides = { left: rows('o', ['a', null, 'A']), right: rows('c', ['a', 'a', null, 'a ']) }

test.each([
  ['inner', 'o1-c1 o1-c2'],
  ['left', 'o1-c1 o1-c2 o2- o3-'],
  ['right', '-c3 -c4 o1-c1 o1-c2'],
  ['full', '-c3 -c4 o1-c1 o1-c2 o2- o3-'],
  ['semi', 'o1-'],
  ['anti', 'o2- o3-'],
] as const)('in the %s join, nulls and other spellings match nothing', (type, wanted) => {
  for (const join of [plainJoin, sortMergeJoin])
    expect(
      join(sides, type)
        .map((row) => row.join('-'))
        .sort()
        .join(' '),
    ).toBe(wanted)
})

const sample = drawValues(joinCases(JOIN_TYPES, messyKeys), { seed: 1, count: 500 })
const has = (table: readonly Row[], wanted: RowKey, least = 1): boolean =>
  table.filter(({ key }) => key === wanted).length >= least

test.each<[string, (input: JoinCase) => boolean]>([
  ['nulls on both sides', ({ left, right }) => has(left, null) && has(right, null)],
  ['duplicates on both sides', ({ left, right }) => left.some(({ key }) => has(left, key, 2) && has(right, key, 2))],
  ['an empty left side', ({ left }) => left.length === 0],
  ['an empty right side', ({ right }) => right.length === 0],
  ['one key for everything', ({ left }) => left.length > 4 && has(left, left[0]!.key, left.length)],
  ['another letter case', ({ left, right }) => has(left, 'a') && has(right, 'A')],
  ['a trailing blank', ({ left, right }) => has(left, 'a') && has(right, 'a ')],
])('generated tables often have %s', (_, isSo) => {
  expect(sample.filter(isSo).length).toBeGreaterThan(10)
})

// canBuildBroadcastLeft and canBuildBroadcastRight in Spark's optimizer.
test.each([
  ['left', ['inner', 'right']],
  ['right', ['inner', 'left', 'semi', 'anti']],
] as const)('broadcasting the %s side is correct exactly where Spark allows it', (side, allowed) => {
  expect(JOIN_TYPES.filter((type) => broadcasting(side, [type])(1).holds)).toEqual(allowed)
})

test('a broadcast sends each row to every other executor', () => {
  const plan = broadcast(sides, 3, 'right')
  expect([rowsMoved(plan, 'left'), rowsMoved(plan, 'right')]).toEqual([0, 4 * 2])
})

test('Z-ordering cuts a grid into its quadrants', () => {
  const grid = times(16, (i) => ({ id: String(i), key: 'abcd'[i >> 2]!, day: i % 4, node: 0 }))
  const files = zOrdered(grid, 4).toSorted((a, b) => Number(a.id) - Number(b.id))
  expect(files.map(({ node }) => node).join('')).toBe('0011001122332233')
})
