/**
 * Correct. The coordinator waits for every worker to confirm COMMIT PREPARED, and then deletes the commit record. Recovery
 * may later roll back the transaction, but no worker has it prepared any more.
 */
import { suite, vocabularyOf } from 'faultline'
import { citus } from 'faultline/models/citus'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(citus)

const deletesRecords = variant(citus, 'deletes-records', ({ coordinator }) => ({
  coordinator: {
    receive: {
      disconnected: (state) => next(state),
      committed(before, reply, context) {
        const { state, effects } = coordinator.receive.committed(before, reply, context)
        const hasEnded = before.active.has(reply.op) && !state.active.has(reply.op)
        return next(hasEnded ? state.set('records', state.records.delete(reply.op)) : state, ...effects)
      },
    },
  },
}))

export const checks = suite(deletesRecords, propertiesOf(citus))
