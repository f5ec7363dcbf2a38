/**
 * A bug (MartinKalema/horizontal-scaling-convex#151). The record of the decision expires, so a late participant stays
 * prepared forever.
 */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, setTimer } = vocabularyOf(twoPhaseCommit, {
  state: { coordinator: { expired: false } },
  timers: { ttl: {} },
})

const recordExpires = variant(twoPhaseCommit, 'record-expires', ({ coordinator }) => ({
  coordinator: {
    durable: [...coordinator.durable, 'expired'],
    receive: {
      vote(state, vote, context) {
        const step = coordinator.receive.vote(state, vote, context)
        return !state.decision && step.state.decision ? next(step.state, ...step.effects, setTimer('ttl')) : step
      },
      ask: (state, ask, context) => (state.expired ? next(state) : coordinator.receive.ask(state, ask, context)),
    },
    timeout: { ttl: (state) => next(state.set('expired', true)) },
  },
}))

export const checks = suite(recordExpires, propertiesOf(twoPhaseCommit))
