/**
 * After scylladb/scylladb#10578: a request to confirm a read advances the follower's commit index before any log
 * check.
 */
import { suite, vocabularyOf } from 'faultline'
import { raft } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(raft)

const readCommits = variant(raft, 'read-commits', (original) => ({
  server: {
    receive: {
      appendEntries(state, message, context) {
        const { state: after, effects } = original.server.receive.appendEntries(state, message, context)
        if (!message.confirms || message.term < state.currentTerm) return next(after, ...effects)
        const commitIndex = Math.max(after.commitIndex, Math.min(message.leaderCommit, after.log.size))
        return next(after.set('commitIndex', commitIndex), ...effects)
      },
    },
  },
}))

export const checks = suite(readCommits, propertiesOf(raft))
