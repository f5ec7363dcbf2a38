/**
 * A bug (after harshaldhanewar/HackathonPS#48). A background worker retries declined payments, although their orders
 * are cancelled.
 */
import { suite, vocabularyOf } from 'faultline'
import { charge, orderSaga } from 'faultline/models/order-saga'
import { propertiesOf } from 'faultline/properties'

const { variant, next, setTimer, mapTransitions } = vocabularyOf(orderSaga, { timers: { again: { order: '' } } })

const paymentRetried = variant(orderSaga, 'payment-retried', (original) => ({
  payment: {
    receive: {
      'order.placement.requested': (state, event, context) =>
        mapTransitions(original.payment.receive['order.placement.requested'](state, event, context), (step) =>
          step.state.payments.get(event.order)?.status === 'failed'
            ? next(step.state, ...step.effects, setTimer({ type: 'again', order: event.order }))
            : step,
        ),
    },
    timeout: {
      again(state, { order }, context) {
        const { status, amount } = state.payments.get(order)!
        return status === 'failed' && state.wallet >= amount ? charge(state, order, amount, context) : next(state)
      },
    },
  },
}))

export const checks = suite(paymentRetried, propertiesOf(orderSaga))
