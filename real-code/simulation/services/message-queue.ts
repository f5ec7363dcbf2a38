/**
 * An at-least-once queue without ordering, in the manner of an SQS standard queue. A delivered message is hidden until it
 * is acknowledged or its visibility timeout ends, which may happen at any time. Unlike in SQS, an acknowledgement is final.
 */
import { Map as ImmutableMap, Set as ImmutableSet, List, Record, type RecordOf } from 'immutable'
import { Choice, type ErasedEffect, Transition } from '../../../kernel/index.js'
import type { FrozenValue, ServiceRole } from '../types.js'
import { anyOf, defineService, expectArgument, replyTo, type ServiceCall, timerWhile } from './service.js'

interface QueueMethods<Body> {
  /** Adds a message. Publishing the same body twice adds two. */
  publish(body: Body): void
  /** Waits for any visible message, and hides it. */
  receive(): { id: number; body: Body }
  /** Like `receive`, but returns `undefined` at once if no message is visible. */
  poll(): { id: number; body: Body } | undefined
  /** Deletes a message, even if it has been delivered again meanwhile. */
  ack(id: number): void
}

interface QueueFields<Body> {
  /** The bodies of the unacknowledged messages, by id. */
  disk: ImmutableMap<number, FrozenValue<Body>>
  /** The ids of the messages that are hidden. */
  delivered: ImmutableSet<number>
  /** The number of messages so far, which is the latest id. */
  published: number
}

export type MessageQueue<Body = unknown> = ServiceRole<QueueMethods<Body>, RecordOf<QueueFields<Body>>>

const Queue = Record({
  disk: ImmutableMap<number, unknown>(),
  delivered: ImmutableSet<number>(),
  published: 0,
  /** The nodes whose `receive` waits, oldest first. They may have crashed since. */
  waiting: List<string>(),
  /** The id of each of those calls. */
  calls: List<string>(),
})
type Queue = ReturnType<typeof Queue>
type Receiver = Omit<ServiceCall, 'nowMs'>

const settle = (queue: Queue, effects: readonly ErasedEffect[]) =>
  new Transition(queue, [...effects, timerWhile('redelivery', !queue.delivered.isEmpty())])

const deliver = (queue: Queue, receiver: Receiver, id: number, effects: readonly ErasedEffect[] = []) =>
  settle(queue.set('delivered', queue.delivered.add(id)), [
    ...effects,
    ...replyTo(receiver, ImmutableMap({ id, body: queue.disk.get(id) })),
  ])

/** Makes a message visible. If calls are waiting, any one of them gets it. */
function offer(queue: Queue, id: number, effects: readonly ErasedEffect[]): (readonly [string, Transition<Queue>])[] {
  const { waiting, calls } = queue
  if (waiting.isEmpty()) return [[`message ${id}`, settle(queue, effects)]]
  return [...waiting].map((from, i) => {
    const earlier = waiting.take(i).count((other) => other === from)
    const rest = queue.merge({ waiting: waiting.delete(i), calls: calls.delete(i) })
    const label = `message ${id} to ${from}${earlier === 0 ? '' : `'s receive ${earlier + 1}`}`
    return [label, deliver(rest, { from, id: calls.get(i), method: 'receive' }, id, effects)]
  })
}

/** Returns `undefined` if no message is visible. */
function deliverAny(queue: Queue, call: ServiceCall) {
  const visible = [...queue.disk.keys()].filter((id) => !queue.delivered.has(id)).sort((a, b) => a - b)
  return visible.length === 0 ? undefined : anyOf(visible.map((id) => [`message ${id}`, deliver(queue, call, id)]))
}

/** Creates the role of a queue: `roles: { queue: messageQueue() }`. */
export function messageQueue<Body = unknown>(): MessageQueue<Body> {
  return defineService({
    initial: Queue(),
    guarantees: [
      { text: 'delivers at least once', methods: ['publish', 'receive', 'poll'] },
      { text: 'never redelivers after an ack', methods: ['ack'] },
      { text: 'misses no message in a poll', methods: ['poll'] },
    ],
    hidden: ['calls'],
    methods: {
      publish: (queue, call, body: unknown) => {
        expectArgument(body !== undefined, call, 'a body', body)
        const id = queue.published + 1
        return anyOf(offer(queue.merge({ published: id, disk: queue.disk.set(id, body) }), id, replyTo(call)))
      },
      receive: (queue, call) => {
        expectArgument(call.id !== undefined, call, 'call', 'send')
        const wait = () => queue.merge({ waiting: queue.waiting.push(call.from), calls: queue.calls.push(call.id!) })
        return deliverAny(queue, call) ?? settle(wait(), [])
      },
      poll: (queue, call) => deliverAny(queue, call) ?? settle(queue, replyTo(call)),
      ack: (queue, call, id: number) => {
        expectArgument(Number.isInteger(id), call, 'the id of a message', id)
        return settle(
          queue.merge({ disk: queue.disk.delete(id), delivered: queue.delivered.delete(id) }),
          replyTo(call),
        )
      },
    },
    timers: {
      redelivery: (queue) =>
        new Choice(
          [...queue.delivered]
            .sort((a, b) => a - b)
            .flatMap((id) => offer(queue.set('delivered', queue.delivered.delete(id)), id, [])),
        ),
    },
  })
}

/** The unacknowledged messages without their ids; `undefined` if `state` is not that of a queue. */
export const queuedBodiesOf = (state: unknown): unknown[] | undefined =>
  state instanceof Queue ? [...(state as Queue).disk.values()] : undefined
