/**
 * Variants whose responses contradict what happens. Each has a correct twin, whose response is true or leaves the outcome
 * open.
 */
import { suite, vocabularyOf } from 'faultline'
import { idempotentSink } from 'faultline/models/idempotent-sink'
import { isEnded, isPastPivot, orchestratedSaga } from 'faultline/models/orchestrated-saga'
import { orderSaga } from 'faultline/models/order-saga'
import { propertiesOf } from 'faultline/properties'

type Answer = 'fail' | 'abandon'

function sinkThatAnswers(answer: Answer) {
  const words = vocabularyOf(idempotentSink)
  const impatient = words.variant(idempotentSink, answer, {
    run: { timeout: { retry: (state) => words.next(state, ...(state.isDone ? [] : [words[answer](state.op!)])) } },
  })
  return suite(impatient, propertiesOf(idempotentSink, 'a run that has failed never writes the report'))
}
export const sinkFails = sinkThatAnswers('fail')
export const sinkAbandons = sinkThatAnswers('abandon')

function orchestratorThatAnswers(answer: Answer) {
  const words = vocabularyOf(orchestratedSaga)
  const impatient = words.variant(orchestratedSaga, answer, ({ orchestrator }) => ({
    orchestrator: {
      timeout: {
        deadline: (state, context) =>
          isPastPivot(state.log) && !isEnded(state.log)
            ? words.next(state, words[answer](state.op!))
            : orchestrator.timeout.deadline(state, context),
      },
    },
  }))
  return suite(impatient, propertiesOf(orchestratedSaga, 'the customer is told what becomes of the order'))
}
export const orchestratorFails = orchestratorThatAnswers('fail')
export const orchestratorAbandons = orchestratorThatAnswers('abandon')

/** A second order gets this answer, and is placed or not. */
function shopThatAnswers(answer: 'complete' | 'fail', isPlaced: boolean) {
  const words = vocabularyOf(orderSaga)
  const busy = words.variant(orderSaga, `${answer}-${isPlaced ? 'placed' : 'dropped'}`, ({ order }) => ({
    order: {
      invoke: {
        place(state, request, context) {
          const placed = order.invoke.place(state, request, context)
          if (state.orders.isEmpty()) return placed
          if (!isPlaced) return words.next(state, words[answer](request.id))
          return words.mapTransitions(placed, ({ state: after, effects }) =>
            words.next(after, ...effects.filter(({ effect }) => effect !== 'ok'), words[answer](request.id)),
          )
        },
      },
    },
  }))
  return suite(busy, propertiesOf(orderSaga, 'no order is stuck', 'the customer is told the true outcome, once'))
}
export const shopFailsAndPlaces = shopThatAnswers('fail', true)
export const shopAcknowledgesAndDrops = shopThatAnswers('complete', false)
export const shopRefuses = shopThatAnswers('fail', false)
