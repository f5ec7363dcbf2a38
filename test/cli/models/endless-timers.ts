/** Correct variants of two-phase commit that prepare again from an added timer, which can fire without end. */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, setTimer, mapTransitions } = vocabularyOf(twoPhaseCommit, {
  state: { coordinator: { attempts: 0 } },
  timers: { again: { delay: 0 } },
})
const again = (delay = 0) => setTimer({ type: 'again', delay })

const preparingAgain = (name: 'resend' | 'backoff' | 'counter' | 'reply') =>
  suite(
    variant(twoPhaseCommit, name, ({ coordinator }) => ({
      coordinator: {
        invoke: {
          commit: (...args) =>
            mapTransitions(coordinator.invoke.commit(...args), ({ state, effects }) =>
              next(state, ...effects, again()),
            ),
        },
        receive: {
          vote: (...args) =>
            mapTransitions(coordinator.receive.vote(...args), ({ state, effects }) =>
              next(state, ...effects, ...(name === 'reply' && state.decision === null ? [again()] : [])),
            ),
        },
        timeout: {
          again(state, { delay }, { nodes }) {
            if (state.decision !== null) return next(state)
            const prepares = nodes.participant.map((to) => send(to, { type: 'prepare' }))
            if (name === 'reply') return next(state, ...prepares)
            const after = name === 'counter' ? state.set('attempts', state.attempts + 1) : state
            return next(after, ...prepares, again(name === 'backoff' ? delay + 1 : 0))
          },
        },
      },
    })),
    propertiesOf(twoPhaseCommit, 'no participant commits while another aborts'),
  )

export const resend = preparingAgain('resend')
export const backoff = preparingAgain('backoff')
export const counter = preparingAgain('counter')
export const reply = preparingAgain('reply')
