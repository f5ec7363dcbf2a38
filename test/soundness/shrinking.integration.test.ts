/** A shrunk counterexample and its explanation must be about the bug that was found. */
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { type ViewOf, vocabularyOf } from '../../kernel/index.js'
import { add, crdtState, remove, stateBased } from '../../models/crdts/index.js'
import type { Dotted } from '../../models/crdts/types/dotted.js'
import { finallyHolds } from '../../properties/kinds/property.js'
import { suite } from '../../properties/kinds/suite.js'
import { crdtStateSuite } from '../../properties/suites/crdt-state/suite.js'
import { reappearsBecause } from '../../properties/suites/crdts/conditions.js'

const { protocol, variant } = vocabularyOf(crdtState)
const addAndRemove = [add('tea'), remove('tea')]
const config = {
  dataType: 'add-wins-set',
  replicas: 2,
  roaming: false,
  clients: [addAndRemove, addAndRemove],
  faults: {},
} as const

/** Merges two non-empty sets by union, which brings back removed dots. */
const reviving = variant(protocol({ ...crdtState.definition, name: 'cart', configs: { config } }), 'reviving', {
  rules: {
    merge: (type, own, received) => {
      const [a, b, merged] = [own, received, stateBased[type].merge(own, received)] as Dotted<string>[]
      return a!.live.isEmpty() || b!.live.isEmpty() ? merged : merged!.set('live', a!.live.merge(b!.live))
    },
  },
})

test("shrinking keeps the operations that a user's property presupposes", async () => {
  const emptied = finallyHolds<ViewOf<typeof crdtState>>('ends empty', ({ nodes }) =>
    nodes.replica.every(({ content }) => (content as Dotted<string>).live.isEmpty()),
  )
  const { traces } = await check(suite(reviving, [emptied]), { runs: 2_000, states: 0, workers: 1 })
  expect(traces[0]!.steps.filter(({ event }) => event.type === 'invoke')).toHaveLength(4)
})

test('the explanation of a faulty merge says that a removed element is shown', async () => {
  const { traces } = await exhaust(suite(reviving, crdtStateSuite.properties.slice(0, 1) as never), { workers: 1 })
  expect(traces[0]!.why.join(' ')).toMatch(/should give \[\], but replica\d shows \["tea"\]/)
})

test('a resurrection is expected only if an addition at another replica is never removed there', () => {
  const expected = (...others: (typeof addAndRemove)[]) =>
    reappearsBecause({ ...config, clients: [addAndRemove, ...others] })
  expect(expected([add('tea')])).toBeTypeOf('string')
  expect(expected(addAndRemove)).toBeNull()
  expect(expected([], [add('tea')])).toBeNull()
})
