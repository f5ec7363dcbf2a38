/**
 * Correct. Refunds are queued, and a worker pays them and then replies. The orchestrator's retry covers a queue that a
 * crash has lost.
 */
import { type NodeId, suite, vocabularyOf } from 'faultline'
import { orchestratedSaga } from 'faultline/models/orchestrated-saga'
import { propertiesOf } from 'faultline/properties'

const { variant, next, setTimer } = vocabularyOf(orchestratedSaga, {
  timers: { pay: { from: '' as NodeId, order: '', failures: 0 } },
})

const refundQueue = variant(orchestratedSaga, 'refund-queue', ({ payment }) => ({
  payment: {
    receive: {
      refund: (state, { from, order, failures = 0 }) => next(state, setTimer({ type: 'pay', from, order, failures })),
    },
    timeout: { pay: (state, job, context) => payment.receive.refund(state, { ...job, type: 'refund' }, context) },
  },
}))

export const checks = suite(refundQueue, propertiesOf(orchestratedSaga))
