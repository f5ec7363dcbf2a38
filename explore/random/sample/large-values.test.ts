/** A batch counts the large collections that its runs made, whatever its sampler has seen before. */
import { List, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { type AnyProtocol, vocabulary } from '../../../kernel/index.js'
import { anyValue, choose, variables } from '../../../kernel/machine/index.js'
import { protocolOf } from '../../../kernel/machine-adapter/internal.js'
import { Sampler } from './sampler.js'

const growingMachine = (values: readonly number[]): AnyProtocol =>
  protocolOf(
    variables(() => ({ log: anyValue<List<number>>() })).machine({
      name: 'growing',
      configs: { only: {} },
      init: () => ({ log: List() }),
      actions: () => ({ Append: ({ log }) => ({ log: log.push(choose('value', values)) }) }),
    }),
  )

const { role, next, setTimer, protocol } = vocabulary<{ role: 'writer'; message: never; timer: 'again' }>()
const Writer = Record({ log: List<number>() })
const writer = role({
  init: () => next(Writer(), setTimer('again')),
  timeout: { again: (state) => next(state.set('log', state.log.push(0)), setTimer('again')) },
})
const growingProtocol = protocol({
  name: 'growing',
  roles: { writer },
  cluster: () => ({ writer: 1 }),
  configs: { only: {} },
  workload: () => [],
})

const elementsOf = (sampler: Sampler, depth: number, start = 0) =>
  sampler.batch({ seed: 1, start, count: 5, depth, open: [] }).largeElements

describe.each<[string, AnyProtocol]>([
  ['a machine', growingMachine([0])],
  ['a protocol', growingProtocol],
])('the log of %s', (_, model) => {
  test('counts once it is large, and only once if all runs make the same', () => {
    const sampler = new Sampler(model, [])
    expect([32, 34, 34, 32].map((depth) => elementsOf(sampler, depth))).toEqual([undefined, 67, 67, undefined])
  })
})

test('different logs all count, also in a sampler that has made them before', () => {
  const [fresh, used] = [new Sampler(growingMachine([0, 1]), []), new Sampler(growingMachine([0, 1]), [])]
  for (const start of [0, 5]) elementsOf(used, 40, start)
  expect([elementsOf(fresh, 34, 5), elementsOf(used, 34, 5)]).toEqual([5 * 67, 5 * 67])
})
