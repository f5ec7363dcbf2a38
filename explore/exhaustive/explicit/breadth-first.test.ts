/** Compares breadth-first search with a naive enumeration of the same kernel. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type AnyProtocol, System, type SystemOptions } from '../../../kernel/index.js'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { tries } from '../../../test/harness/thorough.js'
import { counters, erased, pingPong, stream } from '../../../test/protocols/minimal.js'
import { randomProtocols } from '../../../test/protocols/random.js'
import { reachable } from '../../../test/reference/breadth-first.js'
import { ClusterRowModel } from '../../engine/cluster/model.js'
import { BreadthFirst, type SearchLimits } from './breadth-first.js'

function explore(protocol: AnyProtocol, options: SystemOptions = {}, limits: SearchLimits = {}) {
  const model = new ClusterRowModel(new System(protocol, options))
  const search = new BreadthFirst(model, limits)
  search.run()
  const { set, generated, levels, depth, judged, cut } = search
  const result = { distinct: set.size, generated, levels, depth, judged, cut }
  model.engine.release()
  return result
}

const counts = ({ distinct, generated, levels }: ReturnType<typeof explore>) => ({
  distinct,
  generated,
  depth: levels.length,
})

const small: [string, AnyProtocol, SystemOptions][] = [
  ['ping-pong', pingPong(5), {}],
  ['ping-pong, lossy and duplicating', pingPong(3), { faults: { loss: 2, duplication: 2 } }],
  ['a FIFO stream', stream(3, { order: 'fifo' }), { faults: { loss: 1, duplication: 1, timeout: 4 } }],
  ['an unordered stream', stream(3, { order: 'unordered' }), { faults: { loss: 1, duplication: 1, timeout: 4 } }],
  ['counters whose clients give up', counters({ crash: 1, restart: 1 }, { giveUp: 1 }), {}],
  ['two-phase commit', erased(twoPhaseCommit), { faults: { duplication: 0, timeout: 1 } }],
]

test.each(small)('%s: as many states, successors and levels as a naive enumeration', (_, protocol, options) => {
  const { distinct, generated, depth } = reachable(new System(protocol, options))
  expect(counts(explore(protocol, options))).toEqual({ distinct, generated, depth })
})

test('agrees with a naive enumeration on random protocols', async () => {
  const agrees = (protocol: AnyProtocol) => {
    const naive = reachable(new System(protocol), 2000)
    if (!naive.isComplete) return
    expect(counts(explore(protocol))).toEqual({
      distinct: naive.distinct,
      generated: naive.generated,
      depth: naive.depth,
    })
  }
  await fc.assert(fc.property(randomProtocols, agrees), { numRuns: tries(30, 60), seed: 5 })
})

test('a depth limit checks all states up to that depth, and none beyond', () => {
  const protocol = counters({ crash: 1, restart: 1 })
  const whole = explore(protocol)
  const cut = explore(protocol, {}, { depth: 3 })
  expect(cut.levels).toEqual(whole.levels.slice(0, 4))
  expect(cut.cut).toEqual({ by: 'depth' })
  expect(cut.judged).toBe(cut.distinct)
  expect(explore(protocol, {}, { depth: whole.depth + 1 }).cut).toBeUndefined()
})

test('a state limit checks all states that were found', () => {
  const cut = explore(counters({ crash: 1, restart: 1 }), {}, { states: 50 })
  expect(cut.cut).toEqual({ by: 'states' })
  expect(cut.distinct).toBeGreaterThanOrEqual(50)
  expect(cut.judged).toBe(cut.distinct)
})

test('a stop request ends the search, with its reason', () => {
  const search = new BreadthFirst(
    new ClusterRowModel(new System(counters({ partition: 1, loss: 1 }), { config: 'three' })),
  )
  let polls = 0
  const explored = search.run(undefined, () => (++polls > 1 ? 'time is up' : undefined))
  expect(explored.cut).toEqual({ by: 'stop', reason: 'time is up' })
  expect(explored.expanded).toBeLessThan(explored.set.size)
})

test('states are visited in order of distance', () => {
  const search = new BreadthFirst(new ClusterRowModel(new System(counters({ crash: 1, restart: 1 }))))
  const distances: number[] = []
  search.run((from, to) => {
    for (let index = from; index < to; index++) {
      const parent = search.set.parentOf(index)
      distances.push(parent < 0 ? 0 : distances[parent]! + 1)
    }
    return to
  })
  expect(distances).toEqual([...distances].sort((a, b) => a - b))
  expect(search.levels).toEqual(search.levels.map((_, depth) => distances.filter((d) => d === depth).length))
})
