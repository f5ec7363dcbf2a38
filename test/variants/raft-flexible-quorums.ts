/**
 * Flexible Paxos (Howard et al., 2016): half of an even cluster may commit, since that meets every electing majority.
 */
import { suite, vocabularyOf } from 'faultline'
import { raft } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(raft)
const half = (servers: number) => Math.ceil(servers / 2)

const flexibleQuorums = variant(raft, 'flexible-quorums', (original) => ({
  server: {
    receive: {
      appended: (state, reply, context) =>
        original.server.receive.appended(state, reply, { ...context, rules: { ...context.rules, majority: half } }),
    },
  },
}))

export const checks = suite(flexibleQuorums, propertiesOf(raft))
