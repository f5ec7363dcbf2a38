/** Claims about two-phase commit and sagas. */
import {
  type Claim,
  example,
  explains,
  FOLKLORE,
  holds,
  paraphrase,
  reached,
  refutes,
  repairs,
  requires,
  supports,
  violated,
} from '../claim.js'

const ALL_OR_NOTHING = 'all steps succeed, or the completed ones are compensated'
const completeSaga = holds('order-saga', ALL_OR_NOTHING, { config: 'outbox-deadline' })

export const transactionClaims: readonly Claim[] = [
  {
    id: 'tx-1',
    topic: 'transactions',
    says: 'Two-phase commit blocks its participants if the coordinator dies before announcing its decision.',
    origin: paraphrase('sagas'),
    systems: ['two-phase commit'],
    happens:
      'A participant that voted yes may neither commit nor abort on its own. The transaction stays atomic, but its locks are held until the coordinator returns.',
    advice: "Keep the coordinator's log on replicated storage, and alert on old prepared transactions.",
    evidence: [
      supports(
        'The coordinator crashes for good',
        violated('two-phase-commit', 'every participant that voted yes learns the decision', {
          config: 'coordinator-lost',
        }),
      ),
      explains(
        'Nodes restart, and messages are lost or duplicated',
        holds('two-phase-commit', 'no participant commits while another aborts', { config: 'willing' }),
      ),
    ],
  },
  {
    id: 'tx-2',
    topic: 'transactions',
    says: 'In a saga with idempotent steps, either every step succeeds or the completed steps are compensated.',
    origin: paraphrase('sagas'),
    systems: ['sagas'],
    includes: ['order-saga/double-refund', 'order-saga/charge-without-key', 'order-saga.confirmedBy'],
    happens:
      'Only if no event is lost. A service that crashes between its commit and publishing the event strands the order. So does a failure event that no service listens for; the tutorial does ask for every failure to be handled.',
    advice: 'Publish events through a transactional outbox, and make every step and every compensation idempotent.',
    evidence: [
      example(
        supports(
          'The inventory step fails after the payment',
          holds('order-saga', ALL_OR_NOTHING, { config: { mayFail: ['inventory'] } }),
        ),
      ),
      supports('With an outbox, idempotency keys and a deadline', completeSaga),
      requires('a transactional outbox', 'Without an outbox', violated('order-saga/no-outbox', ALL_OR_NOTHING)),
      requires(
        'a listener for every failure',
        'Only the inventory failure is handled',
        violated('order-saga', ALL_OR_NOTHING, { config: 'as-written' }),
      ),
      requires(
        'a record of abandoned orders',
        'A late request assigns a partner to a cancelled order',
        violated('order-saga/late-success', ALL_OR_NOTHING, { config: 'outbox-deadline' }),
      ),
      requires(
        'a status that never moves back',
        'A late event resets the status',
        violated('order-saga/last-event-wins', ALL_OR_NOTHING, { config: 'outbox-deadline' }),
      ),
      explains('The charge has no idempotency key', violated('order-saga/charge-without-key', 'charged at most once')),
      explains(
        'The refund is not idempotent',
        violated('order-saga/double-refund', 'refunded at most once, and only what was charged'),
      ),
    ],
  },
  {
    id: 'tx-2b',
    topic: 'transactions',
    says: 'An order saga that refunds the payment if the inventory step fails confirms or cancels every order.',
    origin: FOLKLORE,
    systems: ['sagas'],
    happens:
      'That covers one failure of several. The tutorial shows this one path, and says that a saga must handle them all. If no service listens for `payment.failed`, a declined payment leaves the order pending forever.',
    advice: 'Give every failure event a listener, every step a compensation, and the order a deadline.',
    evidence: [
      refutes(
        'Only the inventory failure is handled',
        violated('order-saga', ALL_OR_NOTHING, { config: 'as-written' }),
      ),
      repairs('Every failure is handled, with an outbox and a deadline', completeSaga),
    ],
  },
  {
    id: 'tx-3',
    topic: 'transactions',
    says: 'The intermediate states of a saga are visible.',
    origin: paraphrase('sagas'),
    systems: ['sagas'],
    happens: 'Each step commits on its own, so a customer can see a charge for an order that is about to be cancelled.',
    advice: 'Show such orders as pending, and leave them out of revenue reports.',
    evidence: [
      example(
        supports(
          'A step fails after the payment',
          reached('order-saga', 'the dirty window: money is taken for an order that will be cancelled', {
            config: 'as-written',
          }),
        ),
      ),
    ],
  },
  {
    id: 'n-24',
    topic: 'transactions',
    says: 'A saga compensates its steps in reverse order.',
    origin: paraphrase('sagas'),
    systems: ['sagas'],
    happens:
      'It does if each compensation triggers the next one. Once several services react to the same failure event, each at its own pace, nothing orders their compensations.',
    advice: 'If the order matters, let each compensation trigger the next one, or use an orchestrator.',
    evidence: [
      example(
        supports(
          'The order saga, where each compensation triggers the next',
          holds('order-saga', 'compensations run in reverse order', { config: 'as-written', exhaust: true }),
        ),
      ),
      requires(
        'that each compensation triggers the next',
        'Services listen for the same failure event',
        violated('order-saga', 'compensations run in reverse order', { config: 'listeners-added' }),
      ),
    ],
  },
]
