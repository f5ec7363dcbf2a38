/**
 * Correct. A sole participant is committed in one call, without a vote or a log record. Unless that call succeeds, the
 * client is told that the outcome is unknown. Reporting a rollback instead was the bug of pgjdbc/pgjdbc#510.
 */
import { suite, vocabularyOf } from 'faultline'
import { mayFail, xaCommit } from 'faultline/models/xa-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, setTimer, complete, abandon } = vocabularyOf(xaCommit, {
  messages: { 'commit-now': {}, result: { isCommitted: false as boolean } },
  timers: { result: {} },
})

const onePhase = variant(xaCommit, 'one-phase', ({ coordinator }) => ({
  coordinator: {
    invoke: {
      commit: (state, operation, context) =>
        context.nodes.participant.length === 1
          ? next(state.set('op', operation.id), send('participant', { type: 'commit-now' }), setTimer('result'))
          : coordinator.invoke.commit(state, operation, context),
    },
    receive: {
      result: (state, { isCommitted }) =>
        state.op === null
          ? next(state)
          : next(state.set('op', null), isCommitted ? complete(state.op, 'commit') : abandon(state.op)),
    },
    timeout: { result: (state) => (state.op === null ? next(state) : next(state.set('op', null), abandon(state.op))) },
  },
  participant: {
    receive: {
      'commit-now'(state, { from }, { self, config }) {
        const reply = (after: typeof state, isCommitted: boolean) =>
          next(after, send(from, { type: 'result', isCommitted }))
        if (state.status !== 'active') return reply(state, false)
        if (config.unwilling.includes(self)) return reply(state.set('status', 'aborted'), false)
        return mayFail(
          'commit',
          config,
          { before: state, after: state.set('status', 'committed') },
          { onSuccess: (after) => reply(after, true), onError: (after) => reply(after, false) },
        )
      },
    },
  },
}))

export const checks = suite(onePhase, propertiesOf(xaCommit))
