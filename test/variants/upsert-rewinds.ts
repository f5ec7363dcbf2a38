/**
 * After an error, the writer discards its batches and fetches them again, starting with the one that failed. It commits
 * its offset with every acknowledgement, without a timer. A table that compares no versions can then show an old row again
 * even without a crash, because a write that failed after its effect may be followed by a shorter batch.
 */
import { suite, vocabularyOf } from 'faultline'
import { upsertSink } from 'faultline/models/upsert-sink'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, cancelTimer } = vocabularyOf(upsertSink)

const rewinding = variant(upsertSink, 'rewinds', ({ writer }) => ({
  writer: {
    receive: {
      written(state, message, context) {
        const { state: after, effects } = writer.receive.written(state, message, context)
        return next(after.set('committed', context.rules.offsetToCommit(after)), ...effects, cancelTimer('commit'))
      },
      failed(state, { epoch, request }, { nodes }) {
        const batch = state.pending.first()
        if (batch === undefined || epoch !== state.epoch || request !== state.request) return next(state)
        const rewound = state.merge({ position: batch.start, pending: state.pending.clear() })
        return next(rewound, send(nodes.source[0]!, { type: 'fetch', offset: batch.start }))
      },
    },
  },
}))

export const checks = suite(rewinding, propertiesOf(upsertSink))
