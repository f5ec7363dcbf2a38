import { expect, test } from 'vitest'
import { contract } from './contract.js'
import { RW, SO, WR, WW } from './graph.js'

const kinds = { ww: WW, wr: WR, rw: RW, so: SO }
/** `0 ww x 1`, each hop leading to where the next begins. */
const cycle = (...hops: [kind: keyof typeof kinds, key: number][]) =>
  hops.map(([kind, key], from) => ({ from, to: (from + 1) % hops.length, kind: kinds[kind], key }))
const positions = (hops: ReturnType<typeof contract>) => hops.map(({ from, to }) => `${from}${to}`).join(' ')
const [ordered, unordered] = [() => true, () => false]

test('list order and session order are transitive', () => {
  expect(positions(contract(cycle(['ww', 0], ['ww', 0], ['wr', 1]), { rw: 'any' }, ordered))).toBe('02 20')
  expect(positions(contract(cycle(['rw', 0], ['ww', 0], ['ww', 0], ['wr', 1]), { rw: 'any' }, ordered))).toBe('03 30')
  expect(positions(contract(cycle(['wr', 0], ['so', -1], ['so', -1]), { rw: 'any' }, unordered))).toBe('01 10')
  // Contraction wraps around the end of the cycle.
  expect(positions(contract(cycle(['ww', 0], ['wr', 1], ['ww', 0]), { rw: 'any' }, ordered))).toBe('12 21')
})

test('does not contract across keys, on a key without an order of writers, or if two rw edges would become adjacent', () => {
  const four = '01 12 23 30'
  expect(positions(contract(cycle(['ww', 0], ['ww', 1], ['wr', 2], ['wr', 3]), { rw: 'any' }, ordered))).toBe(four)
  expect(positions(contract(cycle(['ww', 0], ['ww', 0], ['wr', 2], ['wr', 3]), { rw: 'any' }, unordered))).toBe(four)
  expect(positions(contract(cycle(['rw', 0], ['ww', 0], ['rw', 1], ['wr', 2]), { rw: 'apart' }, ordered))).toBe(four)
})

test('the reader of a list has read from the writers of its earlier elements', () => {
  const fractured = cycle(['rw', 1], ['ww', 0], ['ww', 0], ['wr', 0])
  expect(contract(fractured, { rw: 'any' }, ordered)).toEqual([fractured[0], { from: 1, to: 0, kind: WR, key: 0 }])
  expect(contract(fractured, { rw: 'any' }, unordered)).toEqual(fractured)
})

test('keeps at least two edges', () => {
  expect(positions(contract(cycle(['ww', 0], ['ww', 0], ['ww', 0]), { rw: 'any' }, ordered))).toBe('02 20')
})
