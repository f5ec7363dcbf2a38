import { expect, test } from 'vitest'
import { drawValues } from '../../kernel/draws/index.js'
import { type ClientLists, recombinedWorkloads } from './workloads.js'

const write = (value: number) => ({ f: 'write', key: 'x', value })
const add = (value: number) => ({ f: 'add', value })

/** The most operations of one kind that have the same value, in any of some generated workloads. */
function mostRepeats(samples: readonly ClientLists[], f: string): number {
  const counts = drawValues(recombinedWorkloads(samples), { seed: 1, count: 100 }).flatMap((lists) => {
    const values = (lists.flat() as ReturnType<typeof add>[]).flatMap((each) => (each.f === f ? each.value : []))
    return values.map((value) => values.filter((other) => other === value).length)
  })
  return Math.max(...counts)
}

test('values repeat for an operation that some sample repeats, and for no other', () => {
  const distinct = [[write(1), write(2), add(1)], [add(2)]]
  expect(mostRepeats([distinct], 'write')).toBe(1)
  const samples = [distinct, [[write(1), write(1)]]]
  expect(mostRepeats(samples, 'write')).toBeGreaterThan(2)
  expect(mostRepeats(samples, 'add')).toBe(1)
})
