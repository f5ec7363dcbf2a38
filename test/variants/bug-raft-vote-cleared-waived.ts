/**
 * A bug (camunda/camunda#5356). A server forgets its vote when it hears from the leader, so a term can get a second
 * leader. The printed waiver is pasted; the contract must still fail.
 */
import { suite, vocabularyOf } from 'faultline'
import { raft } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(raft)
const voteCleared = variant(raft, 'vote-cleared', (original) => ({
  server: {
    receive: {
      appendEntries: (state, message, context) =>
        original.server.receive.appendEntries(
          message.term === state.currentTerm ? state.set('votedFor', null) : state,
          message,
          context,
        ),
    },
  },
}))

export const checks = suite(voteCleared, propertiesOf(raft), {
  waived: {
    'one vote per term': 'does not apply to this design',
    'a leader has the votes of a majority': 'does not apply to this design',
  },
})
