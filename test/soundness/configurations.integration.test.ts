/**
 * Compares `check` with a complete `exhaust`, on generated quorum protocols whose smaller configurations and restrictions
 * behave differently: smaller quorums may fail to intersect, and without its operations nobody votes.
 */
import * as fc from 'fast-check'
import { Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { always, finallyHolds, suite, type ViewOf } from '../../index.js'
import { type NodeId, vocabulary } from '../../kernel/index.js'
import { tries } from '../harness/thorough.js'

interface Election {
  role: 'voter'
  message: { type: 'ask' } | { type: 'vote' }
  operation: { f: 'stand' }
  config: { voters: number }
}

const { role, next, send, protocol } = vocabulary<Election>()
const Voter = Record({ votedFor: null as NodeId | null, votes: Set<NodeId>() })

const shapes = fc
  .record({
    voters: fc.integer({ min: 3, max: 4 }),
    /** The quorum for each cluster size from 2 on, as an offset from the majority. */
    offsets: fc.tuple(...[2, 3, 4].map(() => fc.constantFrom(-1, 0, 0))),
    homes: fc.uniqueArray(fc.nat(3), { minLength: 2, maxLength: 2 }),
    faults: fc.constantFrom({}, {}, { loss: 1 }, { crash: 1, restart: 1 }),
    isDurable: fc.boolean(),
  })
  .filter(({ voters, homes }) => homes.every((home) => home < voters))

function election({
  voters,
  offsets,
  homes,
  faults,
  isDurable,
}: typeof shapes extends fc.Arbitrary<infer Shape> ? Shape : never) {
  const hasWon = ({ votes }: ReturnType<typeof Voter>, size: number) =>
    votes.size >= Math.floor(size / 2) + 1 + offsets[size - 2]!
  const voter = role({
    init: () => next(Voter()),
    durable: isDurable ? ['votedFor', 'votes'] : ['votes'],
    invoke: {
      stand: (state, _, { self, nodes }) =>
        state.votedFor !== null
          ? next(state)
          : next(
              state.merge({ votedFor: self, votes: state.votes.add(self) }),
              ...nodes.voter.filter((to) => to !== self).map((to) => send(to, { type: 'ask' })),
            ),
    },
    receive: {
      ask: (state, { from }) =>
        state.votedFor === null ? next(state.set('votedFor', from), send(from, { type: 'vote' })) : next(state),
      vote: (state, { from }) => next(state.update('votes', (votes) => votes.add(from))),
    },
  })
  const model = protocol({
    name: 'election',
    roles: { voter },
    cluster: (config) => ({ voter: config.voters }),
    configs: { requested: { voters } },
    workload: () => homes.map((home) => [{ f: 'stand', at: `voter${home + 1}` }]),
    faults: () => faults,
    simpler: { configs: (config) => [2, 3].filter((size) => size < config.voters).map((size) => ({ voters: size })) },
  })
  const winners = ({ nodes }: ViewOf<typeof model>) =>
    nodes.voter.filter((state) => hasWon(state, nodes.voter.length)).length
  return suite(model, [
    always('at most one winner', (view) => winners(view) <= 1),
    finallyHolds('at most one winner in the end', (view) => winners(view) <= 1),
    finallyHolds(
      'somebody votes',
      ({ nodes }) => 'crash' in faults || nodes.voter.some(({ votedFor }) => votedFor !== null),
    ),
  ])
}

const violated = (properties: readonly { name: string; verdict: string }[]) =>
  properties.filter(({ verdict }) => verdict === 'invalid').map(({ name }) => name)

test('check never contradicts a complete search of the requested configuration', async () => {
  const seen = new globalThis.Set()
  await fc.assert(
    fc.property(shapes, async (shape) => {
      const subject = election(shape)
      const exhausted = await exhaust(subject, { workers: 1, all: true })
      const expected = violated(exhausted.properties)
      for (const states of [50, 30_000]) {
        // With a depth of 1, the random runs find nothing and leave every verdict to the searches.
        const { targets } = await check(subject, { workers: 1, runs: 1_500, states, depth: 1, guided: 0 })
        const { properties, search } = targets[0]!
        const found = violated(properties)
        expect(expected).toEqual(expect.arrayContaining(found))
        if (states > 50) expect(found.length > 0).toBe(expected.length > 0)
        if (search!.settings.some(({ unconfirmed }) => unconfirmed?.includes('somebody votes'))) seen.add('unconfirmed')
        seen.add(found.length > 0 ? 'violated' : 'passed')
      }
    }),
    { numRuns: tries(30, 1_000), seed: 1, endOnFailure: true },
  )
  expect([...seen].sort()).toEqual(['passed', 'unconfirmed', 'violated'])
})
