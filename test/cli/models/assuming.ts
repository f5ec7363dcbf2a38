/** Designs that are correct under an assumption which they leave unsaid. Each has a twin whose bug the assumption does not excuse. */
import { always, finallyHolds, suite, type ViewOf, vocabulary } from 'faultline'
import { List, Record } from 'immutable'

/** A sender repeats a request for 100 ticks, and the receiver remembers it for `memory` ticks. */
export function deduplication(memory: number, stated: { maxDelay?: number } = {}) {
  const { role, next, send, setTimer, protocol } = vocabulary<{
    role: 'sender' | 'receiver'
    message: { type: 'request' }
    timer: 'retry'
  }>()
  const [Sender, Receiver] = [Record({}), Record({ until: 0, handled: 0 })]
  const request = send('receiver', { type: 'request' })
  const sender = role({
    init: () => next(Sender(), request, setTimer('retry')),
    timeout: { retry: (state, { now }) => (now <= 100 ? next(state, request) : next(state)) },
  })
  const receiver = role({
    init: () => Receiver(),
    receive: {
      request: (state, _, { now }) =>
        next(now < state.until ? state : Receiver({ until: now + memory, handled: state.handled + 1 })),
    },
  })
  const design = protocol({
    name: 'deduplication',
    roles: { sender, receiver },
    cluster: () => ({ sender: 1, receiver: 1 }),
    configs: { default: {} },
    workload: () => [],
    clock: { horizon: 2, ...stated },
  })
  return suite(design, [always<ViewOf<typeof design>>('once', ({ nodes }) => nodes.receiver[0]!.handled <= 1)])
}

/** A relay passes on each of its inputs. The bug repeats the last one after a restart, which a second property forbids. */
export function relaying(hasBug: boolean, stated: { durableSends?: true } = {}) {
  const { role, next, send, protocol } = vocabulary<{ role: 'source' | 'relay' | 'sink'; message: { type: 'item' } }>()
  const Node = Record({ items: 0 })
  const source = role({ reliable: true, init: () => next(Node(), send('relay', { type: 'item' })) })
  const relay = role({
    ...stated,
    durable: ['items'],
    init: () => Node(),
    receive: { item: (state) => next(state.set('items', 1), send('sink', { type: 'item' })) },
    recover: (state) => (hasBug && state.items > 0 ? next(state, send('sink', { type: 'item' })) : next(state)),
  })
  const sink = role({
    reliable: true,
    init: () => Node(),
    receive: { item: ({ items }) => next(Node({ items: items + 1 })) },
  })
  const design = protocol({
    name: 'relaying',
    roles: { source, relay, sink },
    cluster: () => ({ source: 1, relay: 1, sink: 1 }),
    configs: { default: {} },
    workload: () => [],
    faults: { crash: 1, restart: 1 },
  })
  return suite(design, [finallyHolds<ViewOf<typeof design>>('once', ({ nodes }) => nodes.sink[0]!.items === 1)])
}

/** A value is safe once three volatile copies have answered. The bug takes a duplicated answer for a further copy. */
export function copying(hasBug: boolean, options = {}) {
  const { role, next, send, protocol } = vocabulary<{
    role: 'owner' | 'copy'
    message: { type: 'keep' } | { type: 'kept' }
    config: { faults: { crash?: number; restart?: number; duplication?: number } }
  }>()
  const [Owner, Copy] = [Record({ answers: List<string>() }), Record({ hasValue: false })]
  const owner = role({
    reliable: true,
    init: ({ nodes }) => next(Owner(), ...nodes.copy.map((to) => send(to, { type: 'keep' }))),
    receive: {
      kept: ({ answers }, { from }) =>
        next(Owner({ answers: !hasBug && answers.includes(from) ? answers : answers.push(from).sort() })),
    },
  })
  const copy = role({
    init: () => Copy(),
    receive: { keep: (_, { from }) => next(Copy({ hasValue: true }), send(from, { type: 'kept' })) },
  })
  const faults = { crash: 1, restart: 1, duplication: 1 }
  const design = protocol({
    name: 'copying',
    roles: { owner, copy },
    cluster: () => ({ owner: 1, copy: 3 }),
    configs: { default: { faults } },
    fields: { faults: { about: 'fault budgets', budgets: faults } },
    workload: () => [],
    faults: (config) => config.faults,
  })
  const isKept = ({ nodes }: ViewOf<typeof design>) =>
    nodes.owner[0]!.answers.size < 3 || nodes.copy.some(({ hasValue }) => hasValue)
  return suite(design, [always('kept', isKept)], options)
}

interface Sizes {
  nodes: number
  reads: number
  writes: number
}

/** The node fails at its start if `fails` says so, which lets a test choose the worlds that have a violation. */
export function sized(
  fails: (config: Sizes) => boolean,
  options = {},
  conflict?: (config: Sizes) => string | undefined,
) {
  const { role, next, send, protocol } = vocabulary<{ role: 'node'; config: Sizes; message: { type: 'start' } }>()
  const Node = Record({ starts: 0 })
  const node = role({
    init: ({ self }) => next(Node(), send(self, { type: 'start' })),
    receive: { start: (_, __, { config }) => next(Node({ starts: fails(config) ? 2 : 1 })) },
  })
  const design = protocol({
    name: 'sized',
    roles: { node },
    cluster: ({ nodes }) => ({ node: nodes }),
    configs: { reading: { nodes: 2, reads: 2, writes: 1 }, writing: { nodes: 2, reads: 1, writes: 2 } },
    fields: {
      nodes: { about: 'nodes', least: 1 },
      reads: { about: 'answers to a read', least: 1, most: 2 },
      writes: { about: 'answers to a write', least: 1, most: 2 },
    },
    ...(conflict && { conflict }),
    workload: () => [],
  })
  const isSound = ({ nodes }: ViewOf<typeof design>) => nodes.node.every((each) => each.starts <= 1)
  return suite(design, [always('sound', isSound)], options)
}

/** A sender gives up after five attempts, although its property promises an answer. */
export function retrying(options = {}) {
  const { role, next, send, setTimer, cancelTimer, protocol } = vocabulary<{
    role: 'sender' | 'receiver'
    message: { type: 'ask' } | { type: 'answer' }
    timer: 'retry'
  }>()
  const Node = Record({ attempts: 1, status: 'waiting' })
  const ask = [send('receiver', { type: 'ask' }), setTimer('retry')]
  const sender = role({
    init: () => next(Node(), ...ask),
    receive: {
      answer: (state) => next(state.status === 'waiting' ? state.set('status', 'done') : state, cancelTimer('retry')),
    },
    timeout: {
      retry: (state) =>
        state.attempts < 5
          ? next(state.set('attempts', state.attempts + 1), ...ask)
          : next(state.set('status', 'failed')),
    },
  })
  const receiver = role({
    init: () => Node(),
    receive: { ask: (state) => next(state, send('sender', { type: 'answer' })) },
  })
  const design = protocol({
    name: 'retrying',
    roles: { sender, receiver },
    cluster: () => ({ sender: 1, receiver: 1 }),
    configs: { default: {} },
    workload: () => [],
    bounds: { timeout: 1 },
  })
  const isDone = ({ nodes }: ViewOf<typeof design>) => nodes.sender[0]!.status === 'done'
  return suite(design, [finallyHolds('answered', isDone)], options)
}
