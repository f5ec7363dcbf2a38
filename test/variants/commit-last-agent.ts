/**
 * A trade. The last participant gets the decision instead of a prepare (Samaras et al. 1993, "last agent"). It is
 * atomic and saves a message, but the others now block if the last participant is lost.
 */
import { suite, vocabularyOf } from 'faultline'
import { decide, twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, setTimer, filterEffects } = vocabularyOf(twoPhaseCommit, {
  state: { coordinator: { delegated: false } },
  messages: { delegate: {} },
})

const lastAgent = variant(twoPhaseCommit, 'last-agent', (original) => ({
  coordinator: {
    durable: [...original.coordinator.durable, 'delegated'],
    invoke: {
      commit(state, operation, context) {
        const step = original.coordinator.invoke.commit(state, operation, context)
        const all = context.nodes.participant
        return all.length === 1 ? step : filterEffects(step, (each) => each.effect !== 'send' || each.to !== all.at(-1))
      },
    },
    receive: {
      vote(state, vote, context) {
        const step = original.coordinator.receive.vote(state, vote, context)
        const all = context.nodes.participant
        if (step.state.decision || state.delegated || step.state.yes.size < all.length - 1) return step
        return next(step.state.set('delegated', true), send(all.at(-1)!, { type: 'delegate' }))
      },
      decide: (state, { decision }, { nodes }) =>
        state.decision ? next(state) : decide(state, decision, nodes.participant.slice(0, -1)),
    },
    timeout: {
      votes: (state, context) =>
        state.delegated && !state.decision
          ? next(state, send(context.nodes.participant.at(-1)!, { type: 'delegate' }), setTimer('votes'))
          : original.coordinator.timeout.votes(state, context),
    },
    recover: (state, context) =>
      state.delegated ? next(state, setTimer('votes')) : original.coordinator.recover(state, context),
  },
  participant: {
    receive: {
      delegate(state, { from }, { self, config }) {
        const decision = state.decision ?? (config.unwilling.includes(self) ? 'abort' : 'commit')
        return next(
          state.merge({ decision, vote: decision === 'commit' ? 'yes' : 'no' }),
          send(from, { type: 'decide', decision }),
        )
      },
    },
  },
}))

export const checks = suite(lastAgent, propertiesOf(twoPhaseCommit))
