/** The broker's topics, and the second step of an outbox relay, which waits for them. */
import { Record } from 'immutable'
import { type Event, type Publication, sendToSubscribers, type WithOutbox, words } from './events.js'

const { role, next, send } = words

const Topic = Record({ role: 'topic' as const })

/** An event that has reached its topic is safe: every subscriber gets it, whatever becomes of the publisher. */
export const topic = role({
  reliable: true,
  init: () => Topic(),
  receive: {
    publish(state, { type: _, from, event, ...fields }, context) {
      const copies = sendToSubscribers({ type: event, ...fields } as Event, context)
      if (context.config.publishing === 'at once') return next(state, ...copies)
      return next(state, ...copies, send(from, { type: 'published', event, order: fields.order }))
    },
  },
})

/** Deletes the row that a topic has acknowledged. A row may be published, and so acknowledged, more than once. */
export function published<S extends WithOutbox>(state: S, { event, order }: Omit<Publication, 'type'>) {
  const index = state.outbox.findIndex((row) => row.type === event && row.order === order)
  return next(index < 0 ? state : state.set('outbox', state.outbox.delete(index)))
}
