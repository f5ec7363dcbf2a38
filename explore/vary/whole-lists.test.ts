import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { WholeLists } from './whole-lists.js'
import type { ClientLists } from './workloads.js'

const put = (key: string, value: number) => ({ f: 'put', key, value, amount: 5, at: 'server1' })
const take = (key: string) => ({ f: 'take', key })
const IDS = new Set(['key', 'value'])
const PAIR = [[put('a', 1), put('b', 2)], [take('a')]]
const SAMPLES: ClientLists[] = [
  PAIR,
  [[put('a', 1)], [], [put('a', 2)]],
  [[{ anyOf: [put('a', 1), take('b')] }]],
  [
    [
      { f: 'put', key: 3, value: 1 },
      { f: 'put', key: 3, value: 2 },
    ],
  ],
]

test('a copy has fresh ids, which still link its lists, and keeps every other value', () => {
  expect(new WholeLists([PAIR], IDS).repeat(PAIR, { copies: 2, teams: 2, sharesIds: true })).toEqual([
    ...PAIR,
    [put('c', 3), put('d', 4)],
    [take('c')],
  ])
})

test('copies share a key only if the sample repeats every kind of operation on one', () => {
  const keysOf = (sample: ClientLists) => {
    const lists = new WholeLists([sample], IDS).repeat(sample, { copies: 2, teams: 1, sharesIds: true })
    return new Set(lists.flat().map((each) => (each as { key: string }).key)).size
  }
  expect(keysOf([[put('a', 1), put('a', 2)]])).toBe(1)
  expect(keysOf([[put('a', 1), put('a', 2), take('a')]])).toBe(2)
})

test('whatever is repeated or shrunk is recognised as whole, and shrinking ends', async () => {
  const sizes = fc.integer({ min: 1, max: 6 })
  const property = fc.property(fc.constantFrom(...SAMPLES), sizes, sizes, fc.boolean(), (sample, a, b, sharesIds) => {
    const whole = new WholeLists([sample], IDS)
    const retarget = (_: unknown, team: number) => `server${team + 1}`
    const lists = whole.repeat(sample, { copies: Math.max(a, b), teams: Math.min(a, b), sharesIds, retarget })
    expect(whole.includes(lists)).toBe(true)
    expect(whole.reusedPathsIn(lists)).toEqual([])
    for (const smaller of whole.smallerThan(lists)) {
      expect(whole.includes(smaller)).toBe(true)
      expect(smaller.length + smaller.flat().length).toBeLessThan(lists.length + lists.flat().length)
    }
  })
  await fc.assert(property, { seed: 1 })
})

test.each([
  ['another order', [[put('b', 2), put('a', 1)], [take('a')]]],
  ['a missing list', [[take('a')]]],
  ['half a list', [[put('a', 1)], [take('a')]]],
  ['a broken link', [[put('a', 1), put('b', 2)], [take('c')]]],
  ['two ids that became one', [[put('a', 1), put('a', 2)], [take('a')]]],
  ['another amount', [[put('a', 1), { ...put('b', 2), amount: 6 }], [take('a')]]],
  ['a reused key', [...PAIR, [put('a', 3), put('d', 4)], [take('a')]]],
  ['no client', []],
])('a workload with %s is not whole', (_, lists) => {
  expect(new WholeLists([PAIR], IDS).includes(lists)).toBe(false)
})
