import { List, Map, Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import * as epaxos from '../../../examples/papers/epaxos.js'
import * as zyzzyva from '../../../examples/papers/zyzzyva.js'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { System, vocabulary } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { Sampler } from '../sample/sampler.js'
import { ComparableFields, ConflictDetector } from './conflicts.js'
import { replayPath } from './path.js'
import { guidedSearch } from './search.js'

const { role, next, protocol } = vocabulary<{ role: 'peer'; message: never; config: object }>()
const Peer = Record<{ held: unknown }>({ held: null })
const Slot = Record({ status: 'accepted', ballot: 0, value: '' })

function kindsOf(first: unknown, second: unknown): number[] {
  const peer = role({ init: ({ self }) => next(Peer({ held: self === 'peer1' ? first : second })), receive: {} })
  const pair = protocol({
    name: 'pair',
    roles: { peer },
    cluster: () => ({ peer: 2 }),
    configs: { only: {} },
    workload: () => [],
  })
  const system = new System(pair as never)
  const detector = new ConflictDetector(system, new ComparableFields())
  detector.learnFrom(system.initial)
  return detector.conflictsIn(system.initial).map(({ kind }) => kind)
}

test.each([
  ['different strings', 'a', 'b', 1],
  ['forked logs', List([1, 2]), List([1, 3]), 1],
  ['different sets', Set(['a']), Set(['a', 'b']), 1],
  ['different values under one key', Map({ x: 'a' }), Map({ x: 'b' }), 1],
  ['different keys', Map({ x: 'a' }), Map({ y: 'b' }), 0],
  ['a log and its prefix', List([1, 2]), List([1]), 0],
  ['counters', 1, 2, 0],
  ['sets of voters', Set(['peer1']), Set(['peer2']), 0],
])('counts the conflicts between %s', (_, first, second, count) => {
  expect(kindsOf(first, second)).toHaveLength(count)
})

test('the kind of a conflict reflects statuses and the order of ballots, but not the values', () => {
  const against = (slot: object) =>
    kindsOf(Map({ x: Slot({ status: 'committed', ballot: 2, value: 'a' }) }), Map({ x: Slot({ value: 'b', ...slot }) }))
  expect(against({ ballot: 3 })).toEqual(against({ ballot: 4, value: 'c' }))
  expect(against({ ballot: 3 })).not.toEqual(against({ ballot: 1 }))
  expect(against({ ballot: 3 })).not.toEqual(against({ ballot: 3, status: 'committed' }))
})

test.each([
  ['EPaxos', epaxos.published as Suite],
  ['Zyzzyva', zyzzyva.published as Suite],
])('the strategy finds the error of %s within its default steps', (_, suite) => {
  const properties = suite.properties.filter(isSafety)
  const open = properties.map(({ name }) => name)
  const request = { strategy: 'conflicts', seed: 1, steps: 60_000, depth: 200, open, until: open } as const
  const { property, path } = guidedSearch(new Sampler(suite.protocol, properties), request).findings[0]!
  const { judge, system } = new Sampler(suite.protocol, properties)
  expect(judge.failsAt(replayPath(system, path), properties[open.indexOf(property)]!)).toBe(path.length)
})
