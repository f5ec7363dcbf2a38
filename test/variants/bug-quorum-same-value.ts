/**
 * A bug (weaviate/weaviate#11866). A replica skips a store whose value it has already, and so keeps the old version.
 * After write(1) three times, write(2) can get an older version than the third, and the next read returns 1.
 */
import { suite, vocabularyOf } from 'faultline'
import { quorumStore } from 'faultline/models/quorum-store'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send } = vocabularyOf(quorumStore)

const sameValue = variant(quorumStore, 'same-value', (original) => ({
  replica: {
    receive: {
      store(state, store, context) {
        if (state.copies.get(store.key)?.value === store.copy.value)
          return next(state, send(store.from, { type: 'stored', op: store.op }))
        return original.replica.receive.store(state, store, context)
      },
    },
  },
}))

export const checks = suite(sameValue, propertiesOf(quorumStore))
