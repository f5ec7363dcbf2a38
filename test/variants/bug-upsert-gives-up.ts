/** After three retries, the writer treats a batch as written. */
import { suite, vocabularyOf } from 'faultline'
import { upsertSink } from 'faultline/models/upsert-sink'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(upsertSink, { state: { writer: { retries: 0 } } })

const givesUp = variant(upsertSink, 'gives-up', ({ writer }) => ({
  writer: {
    receive: {
      failed(state, reply, context) {
        if (reply.epoch !== state.epoch || reply.request !== state.request) return next(state)
        return state.retries < 3
          ? writer.receive.failed(state.set('retries', state.retries + 1), reply, context)
          : writer.receive.written(state.set('retries', 0), { ...reply, type: 'written' }, context)
      },
    },
  },
}))

export const checks = suite(givesUp, propertiesOf(upsertSink))
