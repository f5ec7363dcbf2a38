/**
 * The orchestrated saga's suite. Its contract reads the responses and the services' tables, and whatever reads the orchestrator is a
 * lemma.
 */
import * as model from '../../../models/orchestrated-saga/index.js'
import { type Compensation, orchestratedSaga } from '../../../models/orchestrated-saga/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { everyClientGetsResponse } from '../../oracles/client-responses.js'
import { lemma } from '../../oracles/lemma.js'
import { abortsFollowRefusals, deadlineAborts, logOnlyGrows, logsEnd } from './lemmas.js'
import {
  canPay,
  canReserve,
  charges,
  hasEnded,
  isCharged,
  isOpen,
  ordersWith,
  refusedOrders,
  type SagaConfig,
  type SagaLog,
  type SagaView,
  tickets,
} from './orders.js'
import {
  chargesAreHonoured,
  compensationsAreReversed,
  noRefundAfterPivot,
  noSagaStaysOpen,
  sagasAreAtomic,
  sagasEnd,
  stepsRunInOrder,
} from './outcomes.js'
import { abortsHaveCause, chargesOnce, refundsOnce, stockIsNotOversold, walletMatchesCharges } from './resources.js'
import { responseComesTrue, responseIsNeverContradicted, responseMatchesOutcome } from './responses.js'
import { closedChargesAreFinal, pivotIsFinal } from './steps.js'

const crashes = ({ faults }: SagaConfig): boolean => (faults.crash ?? 0) > 0
/** Whether the orchestrator may abort a saga that no service has refused. */
const givesUp = ({ deadline, timeouts, recovery, faults }: SagaConfig): boolean =>
  (deadline && timeouts > 0) || (recovery === 'backward' && (faults.crash ?? 0) > 0 && (faults.restart ?? 0) > 0)

/** Whether a saga may be aborted after its reservation. */
const mayRelease = (config: SagaConfig): boolean =>
  canReserve(config) && (config.mayRefuse.includes('assign') || givesUp(config))

/** Whether a saga may be aborted after its charge. */
function mayRefund(config: SagaConfig): boolean {
  const { sagas = 1, stock = Infinity, wallet, price, mayRefuse } = config
  const maySellOut = mayRefuse.includes('reserve') || stock < Math.min(sagas, Math.floor(wallet / price))
  return canPay(config) && (maySellOut || mayRelease(config))
}

const isShortOfMoney = ({ sagas = 1, wallet, price }: SagaConfig): boolean => wallet < sagas * price
const mayFailToCompensate = ({ compensationFailures = 0 }: SagaConfig): boolean => compensationFailures > 0

/** Whether any saga satisfies `holds`. */
const someSaga =
  (holds: (saga: { log: SagaLog; order: string; isDown: boolean }, view: SagaView) => boolean) => (view: SagaView) =>
    view.nodes.orchestrator.some(({ log, order }, i) =>
      holds({ log, order, isDown: !view.isUp(view.ids.orchestrator[i]!) }, view),
    )

const isTold = ({ history }: SagaView, outcome: string): boolean =>
  history.some(({ type, value }) => type === 'ok' && value === outcome)

/** A variant that replaces a handler may drop its failure. This is no lemma, so that such a variant does not pass. */
const compensationFails = (task: Compensation, isNeeded: (config: SagaConfig) => boolean) =>
  sometimes<SagaView>(
    `a ${task} fails, and then succeeds`,
    // The properties about the end of a saga demand that it then succeeds.
    ({ inFlight }) => inFlight.some(({ message }) => message.type === 'failed' && message.task === task),
    { title: `a ${task} fails`, only: (config) => mayFailToCompensate(config) && isNeeded(config) },
  )

export const orchestratedSagaSuite = catalogueSuite(
  orchestratedSaga,
  [
    chargesOnce,
    refundsOnce,
    noRefundAfterPivot,
    lemma(compensationsAreReversed),
    responseIsNeverContradicted,
    lemma(responseMatchesOutcome),
    walletMatchesCharges,
    stockIsNotOversold,
    stepsRunInOrder,
    abortsHaveCause,
    lemma(logOnlyGrows),
    closedChargesAreFinal,
    pivotIsFinal,
    lemma(deadlineAborts),
    sagasAreAtomic,
    chargesAreHonoured,
    responseComesTrue,
    noSagaStaysOpen,
    everyClientGetsResponse<SagaView>({ needs: ({ ids }) => [...ids.payment, ...ids.restaurant, ...ids.logistics] }),
    sagasEnd,
    lemma(abortsFollowRefusals),
    lemma(logsEnd),
    sometimes('a saga ends with all steps done', (view) => isTold(view, 'CONFIRMED'), {
      title: 'a saga completes all of its steps',
      only: canReserve,
    }),
    sometimes(
      'a saga ends with all that was done undone',
      // After a crash of the orchestrator, the customer gets no response.
      (view) => isTold(view, 'CANCELLED') || charges(view).includes('refunded'),
      {
        title: 'a saga aborts and finishes its compensations',
        only: (config) => config.mayRefuse.includes('charge') || isShortOfMoney(config) || mayRefund(config),
      },
    ),
    // Without this, a design whose deadline does nothing would keep the contract.
    sometimes(
      'a saga is given up although no service has refused it',
      (view) =>
        refusedOrders(view).length === 0 &&
        (isTold(view, 'CANCELLED') || ordersWith(charges(view), 'refunded', 'never').length > 0),
      { only: givesUp },
    ),
    lemma(
      sometimes(
        'the dirty window: money is taken for an order that will be cancelled',
        someSaga(({ log, order }, view) => log.includes('abort') && isCharged(view, order)),
        { title: 'a customer is charged for an order that must be cancelled', only: mayRefund },
      ),
    ),
    lemma(
      sometimes(
        'a command is executed twice, and its effect is not',
        (view) => view.inFlight.some(({ message }) => message.type === 'charge' && isCharged(view, message.order)),
        {
          title: 'a charge command is in flight after the customer was charged',
          only: (config) => canPay(config) && (config.timeouts > 0 || (config.faults.duplication ?? 0) > 0),
        },
      ),
    ),
    lemma(
      sometimes('a compensation comes before its step', (view) => charges(view).includes('never'), {
        title: 'a compensation arrives before the step that it compensates',
        only: givesUp,
      }),
    ),
    lemma(
      sometimes(
        'the orchestrator is down while the customer has paid',
        someSaga(({ log, order, isDown }, view) => isDown && !hasEnded(log) && isCharged(view, order)),
        {
          title: 'the orchestrator is down mid-saga, after the charge',
          only: (config) => crashes(config) && canPay(config),
        },
      ),
    ),
    lemma(
      sometimes(
        'the orchestrator comes down behind the pivot',
        someSaga(
          ({ log, isDown }) => isDown && isOpen(log) && log.includes('begin assign') && !log.includes('refused assign'),
        ),
        {
          title: 'the orchestrator crashes after the pivot step',
          only: (config) => crashes(config) && canReserve(config),
        },
      ),
    ),
    compensationFails('refund', mayRefund),
    compensationFails('release', mayRelease),
    sometimes(
      'an item that one order gives back is sold to another',
      (view) =>
        ordersWith(tickets(view), 'released', 'cooking').length > view.config.stock! &&
        tickets(view).includes('cooking'),
      { only: (config) => (config.sagas ?? 1) > (config.stock ?? Infinity) && mayRelease(config) },
    ),
    sometimes(
      'one order is refused for lack of money that another gets back',
      (view) => charges(view).includes('refused') && charges(view).includes('refunded'),
      { only: (config) => (config.sagas ?? 1) > 1 && isShortOfMoney(config) && mayRefund(config) },
    ),
  ],
  {
    summary:
      'a saga with a coordinator and a durable log: forward and backward recovery, the pivot, repeated commands, compensations that fail, concurrent sagas',
    exhaustive: {
      calm: {},
      'lossy-one-retry': { config: 'lossy', faults: { timeout: 1 } },
      deadline: {},
      'forward-recovery': {},
      'backward-recovery': {},
      'crash-for-good': {},
      'two-losses': {},
      'failing-compensation': {},
      'two-sagas': {},
      'last-item': {},
      'short-wallet': {},
      'exact-retried': {},
      // Symbolic search judges neither, and `check` samples them.
      trouble: { without: [deadlineAborts.name, sagasEnd.name], large: true },
    },
    variants: [
      {
        variant: model.refundTwice,
        caughtBy: refundsOnce.name,
        config: 'lossy',
        about: 'the refund handler is not idempotent: a repeated command refunds again',
        fix: 'record the refund, and answer a repeated command from that record',
        exhaustive: { lossy: {} },
      },
      {
        variant: model.chargeTwice,
        caughtBy: chargesOnce.name,
        config: 'lossy',
        about: 'the charge has no idempotency key, so a retry charges again',
        fix: 'give the charge an idempotency key, and look it up first',
        exhaustive: { lossy: {} },
      },
      {
        variant: model.undoesInOrder,
        caughtBy: compensationsAreReversed.name,
        config: 'calm',
        about: 'compensations run in the same order as their steps',
        fix: 'run compensations in reverse order',
        exhaustive: { calm: {} },
      },
      {
        variant: model.logInMemory,
        caughtBy: sagasAreAtomic.name,
        config: 'forward-recovery',
        about: 'the saga log is only in memory, so the saga stops when the orchestrator crashes',
        fix: 'keep the saga log on disk, and resume from it after a crash',
        exhaustive: { 'forward-recovery': {} },
      },
      {
        variant: model.lateCharge,
        caughtBy: responseMatchesOutcome.name,
        config: 'deadline',
        about: 'a refund that arrives before its charge is not recorded, so the late charge succeeds',
        fix: 'record the refund even then, and refuse the charge that follows',
        exhaustive: { deadline: {} },
      },
      {
        variant: model.backFromThePivot,
        caughtBy: noRefundAfterPivot.name,
        config: 'backward-recovery',
        about:
          'after a crash the orchestrator compensates every open saga, even when a delivery partner is already assigned',
        fix: 'once the pivot step may have happened, retry it instead of compensating',
        exhaustive: { 'backward-recovery': {} },
      },
      {
        variant: model.failedCompensationSkipped,
        caughtBy: responseMatchesOutcome.name,
        config: 'failing-compensation',
        about: 'a compensation that fails is only logged, and the saga is reported as cancelled without it',
        fix: 'retry a failed compensation until it succeeds, and only then go on to the next',
        exhaustive: { 'failing-compensation': {} },
      },
      {
        variant: model.refundRestoresBalance,
        caughtBy: walletMatchesCharges.name,
        config: 'two-sagas',
        about: "the refund writes back the wallet's opening balance, which erases the charge of a concurrent saga",
        fix: 'compensate by adding the amount that was charged, never by restoring an earlier value',
        exhaustive: { 'two-sagas': {} },
      },
    ],
    accepted: [
      {
        mutants: ['orchestrator.receive.refused: fail instead'],
        differs: ['responses'],
        because: 'a refusal ends the saga only if nothing is left to undo, so the order has indeed had no effect',
      },
      {
        mutants: [
          'orchestrator.receive.done: drop setTimer retry',
          'orchestrator.receive.failed: drop setTimer retry',
          'orchestrator.receive.refused: drop setTimer retry',
          'orchestrator.timeout.deadline: drop setTimer retry',
        ],
        because: 'the timer of the previous command is still set',
      },
      {
        mutants: [
          'orchestrator.receive.failed: drop send refund',
          'orchestrator.receive.failed: drop send release',
          'orchestrator.timeout.deadline: drop send refund',
          'orchestrator.timeout.deadline: drop send release',
          'orchestrator.recover: drop send charge',
          'orchestrator.recover: drop send reserve',
          'orchestrator.recover: drop send assign',
          'orchestrator.recover: drop send cook',
          'orchestrator.recover: drop send refund',
          'orchestrator.recover: drop send release',
        ],
        because: 'the task is logged, and the retry timer sends its command',
      },
    ],
  },
)
