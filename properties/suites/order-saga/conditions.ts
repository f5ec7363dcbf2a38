/**
 * Predicts an order saga's outcome from its event subscriptions. Only the tutorial's listeners and their extensions
 * have a prediction.
 */
import { sameValue } from '../../../checkers/history/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { permanentCrashes } from '../../../models/index.js'
import { hastyListeners, type orderSaga, repairedListeners, textListeners } from '../../../models/order-saga/index.js'

export type OrderSagaConfig = ViewOf<typeof orderSaga>['config']
type Design = 'as the tutorial has it' | 'each undoes his own step' | 'logistics is last'

const DESIGNS: readonly (readonly [Design, OrderSagaConfig['listeners'], OrderSagaConfig['confirmedBy']])[] = [
  ['as the tutorial has it', textListeners, 'inventory.reserved'],
  ['each undoes his own step', hastyListeners, 'inventory.reserved'],
  ['logistics is last', repairedListeners, 'delivery.assigned'],
]

export function designOf({ listeners, confirmedBy, deadline, faults }: OrderSagaConfig): Design | undefined {
  const [design] = DESIGNS.find(([, each, event]) => event === confirmedBy && sameValue(each, listeners)) ?? []
  if (permanentCrashes(faults) > 0) return undefined
  // The first two designs assume that there are no other faults.
  const isFaultFree = Object.values(faults).every((budget) => !budget)
  const isPatient = !deadline || design === 'as the tutorial has it'
  return design === 'logistics is last' || (isFaultFree && isPatient) ? design : undefined
}

/** Whether an order can get as far as this service: the earlier steps need money, and then an item. */
export const reaches = (
  { price, wallet, stock }: OrderSagaConfig,
  service: 'payment' | 'inventory' | 'logistics',
): boolean => service === 'payment' || (wallet >= price && (service === 'inventory' || stock > 0))

/** A deadline cancels nothing unless a service handles the request. */
export const mayCancel = ({ deadline, listeners }: OrderSagaConfig): boolean =>
  deadline && (listeners['order.cancellation.requested']?.length ?? 0) > 0

export const mayFail = (config: OrderSagaConfig, service: 'payment' | 'inventory' | 'logistics'): boolean => {
  const { orders, price, wallet, stock } = config
  if (!reaches(config, service)) return false
  if (config.mayFail.includes(service)) return true
  return service === 'payment'
    ? wallet < price * orders.length
    : service === 'inventory' && stock < Math.min(orders.length, Math.floor(wallet / price))
}

/** Expects a violation in one design if one of these services may fail, and none in the other designs. */
export const refutedIn =
  (design: Design | null, services: readonly ('payment' | 'inventory' | 'logistics')[], because: string) =>
  (config: OrderSagaConfig): string | null | undefined => {
    const own = designOf(config)
    if (own === undefined) return null
    if (own === design && services.some((service) => mayFail(config, service))) return because
    // A timeout requests a cancellation, for which this design has no listener.
    return design !== null && own === 'as the tutorial has it' && config.deadline ? null : undefined
  }

/** Whether a crash can separate a transaction from its events. */
export const mayLoseEvents = ({ publishing, faults }: OrderSagaConfig): boolean =>
  publishing === 'at once' && (faults.crash ?? 0) > 0 && faults.unsent !== 0

/** All properties that a lost event violates share this reason, so that a list of anomalies names it once. */
export const DUAL_WRITE =
  'a dual write: a service crashes between its transaction and its event, and without an outbox nothing publishes the event'

/**
 * Adds the violation that a lost event causes, in a design that would otherwise hold. Only a configuration with topics
 * states how its events reach the broker. The others leave that out because nothing crashes in them, so the suite does not
 * excuse what an added crash does there.
 */
export const orByDualWrite =
  (refuted: ReturnType<typeof refutedIn>) =>
  (config: OrderSagaConfig): string | null | undefined => {
    const otherwise = refuted(config)
    if (otherwise !== undefined || !mayLoseEvents(config)) return otherwise
    return config.topics && reaches(config, 'inventory') ? DUAL_WRITE : null
  }

/** Expects the property to hold in all known designs. */
export const holdsInAllDesigns = refutedIn(null, [], '')
