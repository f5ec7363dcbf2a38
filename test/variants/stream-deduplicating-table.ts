/**
 * The sink commits at the barrier, without waiting for the checkpoint, and the table ignores the orders that it has
 * counted before. Readers see output earlier, and a replay changes nothing.
 */
import { suite, vocabularyOf } from 'faultline'
import { cityOf, streamCheckpoints } from 'faultline/models/stream-checkpoints'
import { propertiesOf } from 'faultline/properties'
import { List, Set } from 'immutable'

const { variant, next } = vocabularyOf(streamCheckpoints, { state: { table: { counted: Set<string>() } } })

const deduplicating = variant(streamCheckpoints, 'deduplicating-table', {
  rules: { commitsWhen: 'barrier arrived' },
  table: {
    receive: {
      commit(state, { transaction }) {
        const fresh = state.open.get(transaction, List<string>()).filter((order) => !state.counted.has(order))
        const counts = fresh.reduce((sums, order) => sums.update(cityOf(order), 0, (sum) => sum + 1), state.counts)
        return next(state.merge({ counts, counted: state.counted.union(fresh), open: state.open.delete(transaction) }))
      },
    },
  },
})

export const checks = suite(deduplicating, propertiesOf(streamCheckpoints))
