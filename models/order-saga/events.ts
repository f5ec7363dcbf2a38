/** Events of the order saga, published either with the local transaction or through an outbox. */
import { List, Record } from 'immutable'
import { type Context as ContextOf, vocabulary } from '../../kernel/index.js'
import type { Config } from './configs.js'

export type Service = 'order' | 'payment' | 'inventory' | 'logistics' | 'notification'

type EventOf<Type extends string, Fields = unknown> = Type extends string
  ? { type: Type; order: string } & Fields
  : never

export type Event =
  | EventOf<'order.placement.requested' | 'payment.completed' | 'payment.refunded', { amount: number }>
  | EventOf<'payment.failed' | 'inventory.failed' | 'delivery.failed', { reason: string }>
  | EventOf<'inventory.reserved' | 'delivery.assigned' | 'payment.refund.requested'>
  | EventOf<'order.confirmed' | 'order.cancelled' | 'order.cancellation.requested'>
export type EventType = Event['type']

/** What a service exchanges with its topic: an event, and the acknowledgement that the topic has stored it. */
export type Publication =
  | { type: 'publish'; event: EventType; order: string; amount?: number; reason?: string }
  | { type: 'published'; event: EventType; order: string }

export interface OrderSaga {
  role: Service | 'kafka' | 'topic'
  message: Event | Publication
  timer: 'deadline' | 'relay'
  /** `value` is the client-generated order id. Completes as soon as the order is stored. */
  operation: { f: 'place'; value: string }
  config: Config
}

export const words = vocabulary<OrderSaga>()
export type Context = ContextOf<OrderSaga>
const { next, send, setTimer } = words

/** An outbox row: an event awaiting publication. */
const Row = Record({
  type: 'order.confirmed' as EventType,
  order: '',
  amount: null as number | null,
  reason: null as string | null,
})
type Row = ReturnType<typeof Row>

export const Outbox = List<Row>

const eventOf = ({ type, order, amount, reason }: Row): Event =>
  ({ type, order, ...(amount === null ? {} : { amount }), ...(reason === null ? {} : { reason }) }) as Event

export interface WithOutbox {
  readonly outbox: List<Row>
  set(field: 'outbox', value: List<Row>): this
}

/** Sends one copy to each subscriber. An event without subscribers stays unread in its topic. */
export function sendToSubscribers(event: Event, { nodes, config }: Context) {
  const listeners = config.listeners[event.type] ?? []
  const readers = listeners.length > 0 ? listeners.map((service) => nodes[service][0]!) : nodes.kafka
  return readers.map((reader) => send(reader, event))
}

/** The services that publish events. With `topics`, each has a topic of its own, in this order. */
export const PUBLISHERS = ['order', 'payment', 'inventory', 'logistics'] as const

function publish(event: Event, context: Context) {
  if (!context.config.topics) return sendToSubscribers(event, context)
  const { type, ...fields } = event
  // A publisher that is added to the model shares the last topic.
  const topic = context.nodes.topic.at((PUBLISHERS as readonly string[]).indexOf(context.self))!
  return [send(topic, { type: 'publish', event: type, ...fields })]
}

/** Commits a local transaction, and publishes its events immediately or writes them to the outbox. */
export function commit<S extends WithOutbox>(state: S, context: Context, ...events: readonly Event[]) {
  if (events.length === 0) return next(state)
  if (context.config.publishing === 'at once') return next(state, ...events.flatMap((event) => publish(event, context)))
  return next(state.set('outbox', state.outbox.concat(events.map((event) => Row(event)))), setTimer('relay'))
}

/** The outbox relay: publishes all rows in order. Without a topic to acknowledge them, it deletes them in the same step. */
export function relay<S extends WithOutbox>(state: S, context: Context) {
  const sends = state.outbox.toArray().flatMap((row) => publish(eventOf(row), context))
  return next(context.config.topics ? state : state.set('outbox', Outbox()), ...sends)
}

/** Restarts the relay after a crash, if rows remain. */
export const resume = <S extends WithOutbox>(state: S) =>
  state.outbox.isEmpty() ? next(state) : next(state, setTimer('relay'))
