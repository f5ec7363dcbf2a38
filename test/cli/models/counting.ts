/** A counter of messages, with one suite for each way in which a report could overstate its work. */
import { always, sometimes, suite, type ViewOf, vocabulary } from 'faultline'
import { Record, Set } from 'immutable'

const { role, next, send, protocol } = vocabulary<{
  role: 'sender' | 'counter'
  message: { type: 'add'; id: number }
  config: { messages: number; faults: object }
}>()

class Log {
  readonly ids: number[] = []

  add(id: number): void {
    if (!this.ids.includes(id)) this.ids.push(id)
  }
}
const log = new Log()

const Node = Record({ count: 0, seen: Set<number>() })
const sender = role({
  init: ({ config }) =>
    next(Node(), ...Array.from({ length: config.messages }, (_, id) => send('counter', { type: 'add', id }))),
})
const counter = role({
  init: () => Node(),
  receive: {
    add(state, { id }) {
      log.add(id)
      return next(Node({ count: state.count + 1, seen: state.seen.add(id) }))
    },
  },
})

const counting = (name: string, configs: globalThis.Record<string, { messages: number; faults: object }>) =>
  protocol({
    name,
    roles: { sender, counter },
    cluster: () => ({ sender: 1, counter: 1 }),
    configs,
    workload: () => [],
    faults: ({ faults }) => faults,
  })
type View = ViewOf<ReturnType<typeof counting>>

const once = always<View>('counted once', ({ nodes }) => nodes.counter[0]!.count === nodes.counter[0]!.seen.size)
const small = { messages: 1, faults: {} }

export const sizes = suite(
  counting('sizes', {
    small,
    large: { messages: 24, faults: {} },
    broken: { messages: 1, faults: { duplication: 1 } },
  }),
  [once],
)

export const faulty = suite(
  counting('faulty', { only: { messages: 1, faults: { duplication: 1, loss: 1, crash: 1, restart: 0 } } }),
  [once],
)

export const unreachable = suite(counting('unreachable', { small }), [
  sometimes<View>('counted twice', ({ nodes }) => nodes.counter[0]!.count === 2, {
    expectation: { small: { type: 'violated', because: 'nothing is duplicated' } },
  }),
  once,
])

export const outside = suite(counting('outside', { small }), [
  always<View>('logged', ({ nodes }) => nodes.counter[0]!.seen.every((id) => log.ids.includes(id))),
  once,
])
