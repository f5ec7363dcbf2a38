/** The mirror image of a base excuses a violation only if it takes every step of it for which it has code. */
import { expect, test } from 'vitest'
import { check } from '../../api/index.js'
import { type ViewOf, vocabularyOf } from '../../kernel/index.js'
import { always, suite } from '../../properties/kinds/index.js'
import { type ToyState, toy, toyWords } from '../protocols/minimal.js'

const { next } = toyWords
const spoil = (state: ToyState) => next(state.set('lost', 'data'))

/** A request spoils the second node at once, and never the first. No node ever sets the timer `tick`. */
const base = toy(
  { invoke: { go: (state, _, { self }) => (self === 'node2' ? spoil(state) : next(state)) }, timeout: { tick: spoil } },
  { nodes: 2, workload: [[{ f: 'go', at: 'node1' }], [{ f: 'go', at: 'node2' }]] },
)
const { properties } = suite(base, [
  always<ViewOf<typeof base>>('intact', ({ nodes }) => nodes.node.every(({ lost }) => lost === ''), {
    refuted: { only: 'the second node loses data' },
  }),
])

const { variant, setTimer, next: nextInVariant } = vocabularyOf(base, { timers: { flush: {} } })

/** Compares the base with a variant in which a request spoils the first node instead, once this timer fires. */
async function comparisonWith(timer: 'tick' | 'flush') {
  const delayed = variant(base, 'delayed', {
    node: {
      invoke: {
        go: (state, _, { self }) => (self === 'node1' ? nextInVariant(state, setTimer(timer)) : nextInVariant(state)),
      },
      timeout: { [timer]: spoil },
    },
  })
  const { targets } = await check(suite(delayed, properties as never, { worlds: false }), { runs: 20, workers: 1 })
  return targets[0]!.properties[0]!.inherited
}

test('it may leave out a timer that the change has added', async () => {
  expect(await comparisonWith('flush')).toMatchObject({
    status: 'applies',
    permutation: { node1: 'node2', node2: 'node1' },
  })
})

test('it excuses nothing if it must leave out a timer of its own', async () => {
  expect(await comparisonWith('tick')).toMatchObject({ status: 'lapsed' })
})
