/**
 * Cooperative termination (Bernstein, Hadzilacos & Goodman, 1987, section 7.4): a prepared participant also asks its
 * peers. One that knows the decision tells it, and one that has not voted aborts.
 */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { extend, next, send, setTimer, protocol } = vocabularyOf(twoPhaseCommit)
const { roles } = twoPhaseCommit.definition

const participant = extend(roles.participant, {
  timeout: {
    decision(state, { nodes, self }) {
      if (state.decision) return next(state)
      const others = [...nodes.coordinator, ...nodes.participant].filter((id) => id !== self)
      return next(state, ...others.map((to) => send(to, { type: 'ask' })), setTimer('decision'))
    },
  },
  receive: {
    ask(state, { from }) {
      const decision = state.decision ?? (state.vote === null ? 'abort' : null)
      return decision ? next(state.set('decision', decision), send(from, { type: 'decide', decision })) : next(state)
    },
  },
})

const cooperative = protocol({ ...twoPhaseCommit.definition, name: 'cooperative', roles: { ...roles, participant } })

export const checks = suite(cooperative, propertiesOf(twoPhaseCommit))
