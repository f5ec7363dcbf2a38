/** A deletion replaces only the winning sibling, so another one that its leader had survives. */
import { suite, vocabularyOf } from 'faultline'
import { changeFeed, idOf, revisionsOf } from 'faultline/models/change-feed'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(changeFeed)

const deletesWinner = variant(changeFeed, 'deletes-winner', ({ leader }) => ({
  leader: {
    invoke: {
      delete(state, request, context) {
        const losers = revisionsOf(state.rows, request.key).sortBy(idOf).butLast().toSet()
        const rules = { ...context.rules, parentsOf: (stored: typeof losers) => stored.subtract(losers) }
        const deleted = leader.invoke.delete(state, request, { ...context, rules })
        const row = revisionsOf(deleted.state.rows, request.key).union(losers)
        return next(deleted.state.setIn(['rows', request.key], row), ...deleted.effects)
      },
    },
  },
}))

export const checks = suite(deletesWinner, propertiesOf(changeFeed))
