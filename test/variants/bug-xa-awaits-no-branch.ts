/** Only a reply in phase two ends a transaction, so one whose branches are all read-only never ends. */
import { suite, vocabularyOf } from 'faultline'
import { xaCommit } from 'faultline/models/xa-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, cancelTimer } = vocabularyOf(xaCommit)

const awaitsNoBranch = variant(xaCommit, 'awaits-no-branch', ({ coordinator }) => ({
  coordinator: {
    receive: {
      vote(state, message, context) {
        const leavesNoBranch =
          message.vote === 'read-only' && state.awaitedVotes.has(message.from) && state.unfinished.size === 1
        if (!leavesNoBranch) return coordinator.receive.vote(state, message, context)
        return next(state.delete('awaitedVotes').delete('unfinished').set('phase', 'commit'), cancelTimer('votes'))
      },
    },
  },
}))

export const checks = suite(awaitsNoBranch, propertiesOf(xaCommit))
