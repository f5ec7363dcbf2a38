/**
 * Correct. Branches are prepared one at a time. After an error of its log, the coordinator overwrites the commit record,
 * which makes it safe to abort.
 */
import { suite, vocabularyOf } from 'faultline'
import { announce, LogRecord, xaCommit } from 'faultline/models/xa-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, setTimer, mapTransitions } = vocabularyOf(xaCommit)

const sequential = variant(xaCommit, 'sequential', ({ coordinator }) => ({
  coordinator: {
    invoke: {
      commit(before, operation, context) {
        const { state } = coordinator.invoke.commit(before, operation, context)
        return next(state, send(context.nodes.participant[0]!, { type: 'prepare' }), setTimer('votes'))
      },
    },
    receive: {
      vote: (before, message, context) =>
        mapTransitions(coordinator.receive.vote(before, message, context), ({ state, effects }) => {
          const following = context.nodes.participant.find((branch) => state.awaitedVotes.has(branch))
          return following === undefined || !before.awaitedVotes.has(message.from)
            ? next(state, ...effects)
            : next(state, ...effects, send(following, { type: 'prepare' }))
        }),
    },
    timeout: {
      reread: (state) =>
        announce(state.set('log', LogRecord({ decision: 'abort', branches: state.unfinished })), 'abort'),
    },
  },
}))

export const checks = suite(sequential, propertiesOf(xaCommit))
