/** Variants of a store without intersecting quorums, whose shipped suite expects it not to be linearizable. */
import { suite, vocabularyOf } from 'faultline'
import { quorumStore } from 'faultline/models/quorum-store'
import { propertiesOf } from 'faultline/properties'

const { protocol, variant } = vocabularyOf(quorumStore)
const write = { f: 'write', key: 'x', value: 1 } as const
const clients = [[write, { f: 'read', key: 'x' }]] as const
const weak = protocol({
  ...quorumStore.definition,
  name: 'weak',
  configs: { one: { ...quorumStore.definition.configs.abd!, readQuorum: 1, writeQuorum: 1, clients } },
})
const writingTo = (name: string, quorum: number) => variant(weak, name, { rules: { writeQuorum: () => quorum } })
const properties = propertiesOf(quorumStore, 'linearizable')
/** Without it, no report would suggest that a violation is repaired. */
const progress = propertiesOf(quorumStore, 'every operation is answered')

export const unchanged = suite(weak, properties)
// A generated world would show its bug outright, and this suite is about the inherited expectation.
export const tooFew = suite(writingTo('too-few', 2), properties, { worlds: false })
// A write quorum of 3 reaches every replica only in clusters of at most 3, so a larger world would violate linearizability.
export const corrected = suite(writingTo('to-all', 3), [...properties, ...progress], { worlds: { replicas: 3 } })
export const restated = suite(
  writingTo('restated', 3),
  properties.map((property) => ({ ...property, refuted: { one: 'reads may be stale' } })),
)
