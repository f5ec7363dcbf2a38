/**
 * With at most three servers, the leader and one follower are a majority. So a follower may commit an entry of the
 * leader's own term as soon as it has stored it.
 */
import { suite, vocabularyOf } from 'faultline'
import { raft } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(raft)

const earlyCommit = variant(raft, 'early-commit', (original) => ({
  server: {
    receive: {
      appendEntries(state, message, context) {
        const isChosen = context.nodes.server.length <= 3 && message.entries.at(-1)?.term === message.term
        const leaderCommit = isChosen ? message.prevLogIndex + message.entries.length : message.leaderCommit
        return original.server.receive.appendEntries(state, { ...message, leaderCommit }, context)
      },
    },
  },
}))

export const checks = suite(earlyCommit, propertiesOf(raft))
