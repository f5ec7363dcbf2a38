/**
 * Correct. A declined charge is tried once more after a pause, and only then reported as failed (the usual retry policy
 * of a saga's step).
 */
import { suite, vocabularyOf } from 'faultline'
import { orderSaga } from 'faultline/models/order-saga'
import { propertiesOf } from 'faultline/properties'
import { Set } from 'immutable'

const { variant, next, setTimer, mapTransitions } = vocabularyOf(orderSaga, {
  state: { payment: { retrying: Set<string>() } },
  timers: { again: { order: '' } },
})
const type = 'order.placement.requested'

const retryDecline = variant(orderSaga, 'retry-decline', ({ payment }) => ({
  payment: {
    durable: [...payment.durable, 'retrying'],
    receive: {
      [type](state, event, context) {
        const { order } = event
        if (state.payments.has(order) || state.retrying.has(order)) return next(state)
        return mapTransitions(payment.receive[type](state, event, context), (step) =>
          step.state.payments.get(order)?.status === 'failed'
            ? next(state.set('retrying', state.retrying.add(order)), setTimer({ type: 'again', order }))
            : step,
        )
      },
    },
    timeout: {
      again: (state, { order }, context) =>
        payment.receive[type](
          state.set('retrying', state.retrying.delete(order)),
          { type, from: 'order', order, amount: context.config.price },
          context,
        ),
    },
    recover: (state, context) =>
      next(
        state,
        ...payment.recover(state, context).effects,
        ...[...state.retrying].sort().map((order) => setTimer({ type: 'again', order })),
      ),
  },
}))

export const checks = suite(retryDecline, propertiesOf(orderSaga))
