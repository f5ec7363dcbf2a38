import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { seededSource } from '../walks/seeded-source.js'
import { drawWorkload, isSeries, longerSeries } from './long-lists.js'

const random = (seed: number) => seededSource(String(seed)) as fc.Random
const clusterOf = (count: number) =>
  ({ nodes: Array.from({ length: count }, (_, i) => ({ id: `server${i + 1}`, role: 'server' })) }) as never

describe('a series', () => {
  test.each([[['A', 'B']], [['ORD-1']], [[['Delhi 1'], ['Pune 1']]]])('%j is one', (value) => {
    expect(isSeries(value, clusterOf(2))).toBe(true)
  })

  test.each([[[]], [['prepare', 'commit']], [['server1']], [[1, 2]], [['A', 'A']], ['A']])('%j is none', (value) => {
    expect(isSeries(value, clusterOf(2))).toBe(false)
  })

  test('is continued with distinct names, also past the alphabet', () => {
    expect(longerSeries(['ORD-1', 'ORD-2'], 4, random(1))).toEqual(['ORD-1', 'ORD-2', 'ORD-3', 'ORD-4'])
    expect(new Set(longerSeries(['A'], 40, random(1))).size).toBe(40)
  })
})

describe('a long workload', () => {
  const draw = (own: unknown[][], seed: number) =>
    drawWorkload(own, own, clusterOf(5), { length: 20, keys: 'same' }, random(seed))

  test('has the length that was asked for, distinct values, and each client at one node', async () => {
    const own = [[{ f: 'write', value: 1, at: 'server1' }], [{ f: 'add', value: 'milk', at: 'server2' }]]
    await fc.assert(
      fc.property(fc.nat(), (seed) => {
        const lists = draw(own, seed) as { value: unknown; at: string }[][]
        expect(new Set(lists.flat().map(({ value }) => value)).size).toBe(20)
        for (const list of lists) expect(new Set(list.map(({ at }) => at)).size).toBe(1)
      }),
      { seed: 1 },
    )
  })

  test('repeats an open entry with fresh values', () => {
    const entries = draw([[{ anyOf: [{ f: 'read' }, { f: 'write', value: 1 }] }]], 1).flat() as {
      anyOf: { value?: number }[]
    }[]
    expect(new Set(entries.map(({ anyOf }) => anyOf[1]!.value)).size).toBe(20)
  })
})
