/**
 * What the customer is told. The contract lets a design respond as soon as the outcome is certain, so it judges only whether the
 * response comes true. That this design responds after its last step is a lemma.
 */
import { pairOperations } from '../../../checkers/history/index.js'
import { always, finallyHolds, none } from '../../kinds/property.js'
import { isAnyDown } from '../../oracles/client-responses.js'
import {
  assignments,
  charges,
  isAssigned,
  isCompensated,
  isFulfilled,
  ordersWith,
  type SagaView,
  statusText,
  tickets,
} from './orders.js'

interface Response {
  readonly order: string
  /** `CONFIRMED`, `CANCELLED`, any other result of a variant, or `null` if the operation has failed. */
  readonly told: string | null
}

const responses = ({ history }: SagaView): Response[] =>
  pairOperations(history).flatMap(({ status, input, output }) =>
    status === 'ok' || status === 'fail' ? { order: String(input), told: status === 'ok' ? String(output) : null } : [],
  )

/** Whether a service has refused or undone a step of the order, which it never takes back. */
const isAbandoned = (view: SagaView, order: string): boolean =>
  [charges(view), tickets(view), assignments(view)].some((table) =>
    ordersWith<string>(table, 'refused', 'refunded', 'released', 'never').includes(order),
  )

const contradicted = (view: SagaView): Response[] =>
  responses(view).filter(({ order, told }) => {
    if (told === 'CONFIRMED') return isAbandoned(view, order)
    // An order that passes the pivot takes effect.
    return (told !== 'CANCELLED' && told !== null) || isAssigned(view, order)
  })

const notYetTrue = (view: SagaView): Response[] =>
  responses(view).filter(({ order, told }) => {
    // Compensations may follow a failure.
    if (told === null) return isAssigned(view, order)
    return told === 'CONFIRMED' ? !isFulfilled(view, order) : told !== 'CANCELLED' || !isCompensated(view, order)
  })

function explainFailedCompensations(view: SagaView, order: string): string[] {
  const log = view.nodes.orchestrator.find((saga) => saga.order === order)?.log
  const failed = [
    ...(log?.includes('failed release') && tickets(view).get(order) === 'reserved' ? ['release'] : []),
    ...(log?.includes('failed refund') && charges(view).get(order) === 'charged' ? ['refund'] : []),
  ]
  return failed.length === 0 ? [] : [`The ${failed.join(' and the ')} failed, and no later attempt succeeded.`]
}

const explaining = (find: (view: SagaView) => Response[]) => (view: SagaView) =>
  find(view).flatMap(({ order, told }) => [
    `The customer was told that the order ${told === null ? 'has failed' : `is ${told}`}. ${statusText(view, order)}`,
    ...explainFailedCompensations(view, order),
  ])

export const responseIsNeverContradicted = always<SagaView>(
  'a response to the customer is never contradicted',
  none(contradicted),
  { explain: explaining(contradicted) },
)

export const responseComesTrue = finallyHolds<SagaView>(
  'a response to the customer comes true while all services are up',
  (view) => notYetTrue(view).length === 0 || isAnyDown(view, Object.values(view.ids).flat()),
  { explain: explaining(notYetTrue) },
)

export const responseMatchesOutcome = always<SagaView>(
  'the customer is told what becomes of the order',
  none(notYetTrue),
  { title: 'the response to the customer matches the outcome of the saga', explain: explaining(notYetTrue) },
)
