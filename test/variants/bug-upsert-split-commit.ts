/**
 * A bug after delta-io/connectors#467. One batch reaches the table in two commits with the same offset, and the table
 * skips the second as already applied.
 */
import { suite, vocabularyOf } from 'faultline'
import { upsertSink } from 'faultline/models/upsert-sink'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(upsertSink)

const splitCommit = variant(upsertSink, 'split-commit', ({ writer }) => ({
  writer: {
    receive: {
      events(state, message, context) {
        const whole = writer.receive.events(state, message, context)
        const batch = whole.state.pending.get(state.pending.size)
        // A batch that is queued behind another has not been sent yet, so it can still be divided.
        if (state.pending.isEmpty() || batch === undefined) return whole
        const parts = batch.changes.map((change) => batch.set('changes', batch.changes.clear().push(change)))
        return next(whole.state.set('pending', state.pending.concat(parts)), ...whole.effects)
      },
    },
  },
}))

export const checks = suite(splitCommit, propertiesOf(upsertSink))
