/** Suites that judge progress in some, all or none of their configurations. */
import { always, finallyHolds, suite, vocabularyOf } from 'faultline'
import { quorumStore } from 'faultline/models/quorum-store'
import { propertiesOf } from 'faultline/properties'

const { protocol, variant } = vocabularyOf(quorumStore)
const write = { f: 'write', key: 'x', value: 1 } as const
const one = { ...quorumStore.definition.configs.abd!, faults: {}, giveUp: 0, clients: [[write]] }
const store = protocol({ ...quorumStore.definition, name: 'store', configs: { one, other: { ...one, replicas: 2 } } })
const options = { worlds: false } as const

const isSafe = always<{ history: readonly unknown[] }>('at most one response', ({ history }) => history.length <= 2)
const ends = (only: readonly string[]) =>
  finallyHolds<{ history: readonly unknown[] }>('ends', ({ history }) => history.length === 2, { only })

export const nowhere = suite(store, [isSafe], options)
export const partly = suite(store, [isSafe, ends(['one'])], options)
export const everywhere = suite(store, [isSafe, ends(['one', 'other'])], options)
export const givenUp = suite(store, [isSafe, ends(['one', 'other'])], {
  ...options,
  acceptedAnomalies: { ends: 'best effort' },
})

const weak = protocol({
  ...quorumStore.definition,
  name: 'weak',
  configs: { one: { ...one, readQuorum: 1, writeQuorum: 1, clients: [[write, { f: 'read', key: 'x' }]] } },
})
const toAll = variant(weak, 'to-all', { rules: { writeQuorum: () => 3 } })
export const maybeRepaired = suite(toAll, propertiesOf(quorumStore, 'linearizable'), options)
