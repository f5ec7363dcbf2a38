/**
 * Correct. The client is answered as soon as the decision is safe, and phase two runs in the background. A branch that
 * voted no is not rolled back. After an error of its log, the coordinator writes the commit record again instead of reading it.
 */
import { suite, vocabularyOf } from 'faultline'
import { announce, LogRecord, mayFail, xaCommit } from 'faultline/models/xa-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, complete, setTimer, mapTransitions } = vocabularyOf(xaCommit)

type Step = ReturnType<typeof announce>
const respondEarly = ({ state, effects }: Step): Step =>
  state.op !== null && (state.phase === 'commit' || state.phase === 'abort')
    ? next(state.set('op', null), ...effects, complete(state.op, state.phase))
    : next(state, ...effects)

const earlyResponse = variant(xaCommit, 'early-response', ({ coordinator }) => ({
  rules: { needsDecision: (vote) => vote === 'yes' || vote === 'error' },
  coordinator: {
    receive: { vote: (...given) => mapTransitions(coordinator.receive.vote(...given), respondEarly) },
    timeout: {
      votes: (state) => respondEarly(announce(state, 'abort')),
      reread: (state, { config }) =>
        mayFail(
          'log write',
          config,
          { before: state, after: state.set('log', LogRecord({ decision: 'commit', branches: state.unfinished })) },
          {
            onSuccess: (logged) => respondEarly(announce(logged, 'commit')),
            onError: (failed) => next(failed, setTimer('reread')),
          },
        ),
    },
  },
}))

export const checks = suite(earlyResponse, propertiesOf(xaCommit))
