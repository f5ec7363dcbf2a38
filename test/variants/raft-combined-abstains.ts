/**
 * Correct. A server does not write its vote to disk. After a restart it counts as having voted for itself, so it
 * supports no candidate until the next term.
 */
import { suite, vocabularyOf } from 'faultline'
import { raftCombined } from 'faultline/models/raft-combined'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(raftCombined)

const abstains = variant(raftCombined, 'abstains-after-restart', ({ server }) => ({
  server: {
    durable: ['currentTerm', 'role', 'log', 'compacted', 'saved', 'snapshotMembership', 'incarnation'],
    recover: (state, context) =>
      server.recover(state.set('votedFor', state.currentTerm > 0 ? context.self : null), context),
  },
}))

export const checks = suite(abstains, propertiesOf(raftCombined))
