/** A bug. A leader purges a tombstone once its peers have stored it, although older revisions of the key may still arrive. */
import { suite, vocabularyOf } from 'faultline'
import { changeFeed, valuesOf } from 'faultline/models/change-feed'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(changeFeed)

const purgesTombstones = variant(changeFeed, 'purges-tombstones', ({ leader }) => ({
  leader: {
    receive: {
      stored(state, message, context) {
        const step = leader.receive.stored(state, message, context)
        if (!step.state.unacknowledged.isEmpty()) return step
        const rows = state.rows.filter((_, key) => valuesOf(state.rows, key).length > 0)
        return next(step.state.set('rows', rows), ...step.effects)
      },
    },
  },
}))

export const checks = suite(purgesTombstones, propertiesOf(changeFeed))
