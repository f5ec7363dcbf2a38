/** Two variants of two-phase commit under which no participant is ever prepared in some configurations, or in all. */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const properties = propertiesOf(
  twoPhaseCommit,
  'whoever is prepared decides in the end, if what crashed is restarted',
  'every participant that voted yes learns the decision',
  'a vote is never changed',
)
const { willing, 'two-unwilling': refused } = twoPhaseCommit.definition.configs
const { protocol, variant, next, send } = vocabularyOf(twoPhaseCommit)
const configs = { willing: willing!, refused: refused! }
const small = protocol({ ...twoPhaseCommit.definition, name: 'small-commit', configs, sampledConfigs: {} })

/** It asks a participant only when all earlier ones have agreed. In `refused`, the first one does not. */
const inTurn = variant(small, 'in-turn', ({ coordinator }) => ({
  coordinator: {
    invoke: {
      commit(before, request, context) {
        const { state, effects } = coordinator.invoke.commit(before, request, context)
        return next(state, ...effects.filter((each) => each.effect !== 'send' || each.to === 'participant1'))
      },
    },
    receive: {
      vote(before, vote, context) {
        const { state, effects } = coordinator.receive.vote(before, vote, context)
        const waiting = context.nodes.participant.filter((id) => !state.yes.has(id))
        const asked = state.decision || before.yes.has(vote.from) ? [] : waiting.slice(0, 1)
        return next(state, ...effects, ...asked.map((id) => send(id, { type: 'prepare' })))
      },
    },
  },
}))

/** It never records a yes vote, so the inherited properties see no prepared participant. */
const hidden = variant(small, 'hidden-vote', ({ participant }) => ({
  participant: {
    receive: {
      prepare(before, message, context) {
        const { state, effects } = participant.receive.prepare(before, message, context)
        return next(state.vote === 'yes' ? before : state, ...effects)
      },
    },
  },
}))

export const inTurns = suite(inTurn, properties, { worlds: false })
export const blind = suite(hidden, properties, { worlds: false })
