/** Compares the engine's successors with the kernel's, in order. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type AnyProtocol, System, type SystemOptions } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/index.js'
import { actorSpecs } from '../../../properties/suites/specs/index.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { tries } from '../../../test/harness/thorough.js'
import { counters, pingPong, stream } from '../../../test/protocols/minimal.js'
import { randomProtocols } from '../../../test/protocols/random.js'
import { BreadthFirst } from '../../exhaustive/explicit/breadth-first.js'
import { ClusterSpace } from '../../state-space/cluster-space.js'
import { ClusterRowModel } from './model.js'

/** Selects the events to explore. */
type Filter = (event: number) => boolean

/** Returns the kernel's successors, in event order. */
function stepsOf(space: ClusterSpace, state: readonly number[], isFollowed: Filter): string[] {
  const { system } = space
  const events: number[] = []
  system.enabled(state, events, events)
  return events.filter(isFollowed).flatMap((event) =>
    Array.from({ length: system.alternativeCount(state, event) }, (_, alternative) => {
      const { words, length } = space.after(state, event, alternative)
      return words.subarray(0, length).join()
    }),
  )
}

/** Compares the successors of the first states of a search, and returns their number. */
function compare(protocol: AnyProtocol, options: SystemOptions = {}, isFollowed: Filter = () => true): number {
  const system = new System(protocol, options)
  const model = new ClusterRowModel(system, { mayHappen: isFollowed })
  const search = new BreadthFirst(model, { states: 400 })
  search.run()
  const space = new ClusterSpace(system)
  let steps = 0
  // Iterate downwards, because newly found states are appended.
  for (let index = search.set.size - 1; index >= 0; index--) {
    const state = [...search.set.read(index)]
    const found = Array.from(model.engine.successors(index), (successor) => search.set.read(successor).join())
    expect(found).toEqual(stepsOf(space, state, isFollowed))
    steps += found.length
  }
  model.engine.release()
  return steps
}

const protocols: [string, AnyProtocol, SystemOptions][] = [
  ['a network that loses and duplicates', pingPong(3), { faults: { loss: 2, duplication: 2 } }],
  ['timeouts with a budget', stream(3, { order: 'unordered' }), { faults: { loss: 1, timeout: 4 } }],
  ['links that keep their order', stream(3, { order: 'fifo' }), { faults: { loss: 1, duplication: 1, timeout: 4 } }],
  ['nodes that crash for good', counters({ crash: 1, restart: 0 }), {}],
  ['disks that are lost', counters({ crash: 2, restart: 1, wipe: 1 }), {}],
  ['clients that give up', counters({ crash: 1, restart: 1 }, { giveUp: 1 }), {}],
]

test.each(protocols)('%s: the same states in the same order', (_, protocol, options) => {
  expect(compare(protocol, options)).toBeGreaterThan(10)
})

test.each(protocols)('%s: a filter allows exactly the selected steps', (_, protocol, options) => {
  const all = compare(protocol, options)
  const withSameFaults = [0, 1, 2].map((rest) => compare(protocol, options, (event) => event % 3 !== rest))
  expect(Math.max(...withSameFaults)).toBeGreaterThan(2)
  expect(Math.min(...withSameFaults)).toBeLessThan(all)
})

const configured = [...actorSpecs, ...catalogue].flatMap(({ protocol }) =>
  Object.keys(protocol.definition.configs).map((config) => [`${protocol.name} ${config}`, protocol, config] as const),
)

splitCases(configured, oneIn(4), (cases) => {
  test.each(cases)('agrees with the kernel on %s', (name, protocol, config) => {
    // The smallest ping-pong has only two transitions.
    expect(compare(protocol, { config })).toBeGreaterThan(name === 'specs/ping-pong one' ? 1 : 5)
  })
})

test('agrees with the kernel on random protocols', async () => {
  await fc.assert(
    fc.property(randomProtocols, (protocol) => compare(protocol) >= 0),
    { numRuns: tries(15, 60), seed: 3 },
  )
})
