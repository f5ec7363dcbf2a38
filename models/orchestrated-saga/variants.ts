/** The orchestrated saga with bugs planted, one entry replaced in each. */
import { vocabularyOf } from '../../kernel/index.js'
import { orchestratedSaga } from './model.js'
import { isEnded, proceed } from './orchestrator.js'
import { chargeWallet, refundWallet } from './participants.js'

const { next, send, variant } = vocabularyOf(orchestratedSaga)

/** The refund is not idempotent: a repeated command refunds again. */
export const refundTwice = variant(orchestratedSaga, 'refund-twice', {
  payment: {
    receive: {
      refund: (state, command, { config }) => {
        const known = state.charges.get(command.order)
        if (known === 'charged' || known === 'refunded') return refundWallet(state, command, config.price)
        const after = known === undefined ? state.setIn(['charges', command.order], 'never') : state
        return next(after, send(command.from, { type: 'done', task: 'refund', order: command.order }))
      },
    },
  },
})

/** The charge does not check whether this order was charged before. */
export const chargeTwice = variant(orchestratedSaga, 'charge-twice', {
  payment: { receive: { charge: (state, command) => chargeWallet(state, command, command.amount) } },
})

/** Compensations run in step order instead of in reverse. */
export const undoesInOrder = variant(orchestratedSaga, 'undoes-in-order', {
  rules: { firstOf: (compensations) => compensations[0] ?? null },
})

/** The orchestrator keeps its log in memory. */
export const logInMemory = variant(orchestratedSaga, 'log-in-memory', { orchestrator: { durable: ['op', 'order'] } })

/** A refund that finds no charge is not recorded, so a delayed charge still succeeds. */
export const lateCharge = variant(orchestratedSaga, 'late-charge', {
  payment: {
    receive: {
      refund: (state, command, { config }) =>
        state.charges.get(command.order) === 'charged'
          ? refundWallet(state, command, config.price)
          : next(state, send(command.from, { type: 'done', task: 'refund', order: command.order })),
    },
  },
})

/** After a crash the orchestrator aborts any open saga, even past the pivot. */
export const backFromThePivot = variant(orchestratedSaga, 'back-from-the-pivot', {
  orchestrator: {
    recover: (state, context) =>
      state.log.isEmpty() || isEnded(state.log) ? next(state) : proceed(state, ['abort'], context),
  },
})

/**
 * A compensation that fails is only logged, and the saga goes on as if it had succeeded. Reported in
 * github.com/Kaoruha/GinkGO/issues/5480.
 */
export const failedCompensationSkipped = variant(orchestratedSaga, 'failed-compensation-skipped', {
  orchestrator: {
    receive: {
      failed: (state, { task }, context) =>
        state.log.last() === `begin ${task}` ? proceed(state, [`failed ${task}`, `end ${task}`], context) : next(state),
    },
  },
})

/**
 * The refund writes back the opening balance instead of adding the price, which is right only while no other saga uses
 * the wallet. A compensation that overwrites a concurrent saga's update is reported in
 * github.com/apache/servicecomb-pack/issues/401.
 */
export const refundRestoresBalance = variant(orchestratedSaga, 'refund-restores-balance', ({ payment }) => ({
  payment: {
    receive: {
      refund: (state, command, context) =>
        state.charges.get(command.order) === 'charged'
          ? refundWallet(state, command, context.config.wallet - state.wallet)
          : payment.receive.refund(state, command, context),
    },
  },
}))
