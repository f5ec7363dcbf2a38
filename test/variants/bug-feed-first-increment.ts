/** A leader takes a second increment from the same origin for a duplicate of the first. */
import { suite, vocabularyOf } from 'faultline'
import { COUNTER, changeFeed } from 'faultline/models/change-feed'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(changeFeed)

const firstIncrement = variant(changeFeed, 'first-increment', ({ leader }) => ({
  leader: {
    receive: {
      changes(state, batch, context) {
        const origins = state.rows.get(COUNTER)?.map(({ by }) => by)
        const rows = batch.rows.map((row, key) => row.filter(({ by }) => key !== COUNTER || !origins?.has(by)))
        return leader.receive.changes(state, { ...batch, rows }, context)
      },
    },
  },
}))

export const checks = suite(firstIncrement, propertiesOf(changeFeed))
