/** Small models for the tests of logs. */
import { List, Record } from 'immutable'
import { linearizable, specifications } from '../../../checkers/index.js'
import { always, type Faults, history, type OpId, suite, type ViewOf, vocabulary } from '../../../index.js'
import { anyValue, between, choose, each, oneOf, range, variables } from '../../../kernel/machine/index.js'
import { machineSuite, noDeadlock } from '../../../properties/kinds/index.js'

const { role, next, send, complete, protocol } = vocabulary<{
  role: 'front' | 'cache'
  operation: { f: 'write'; value: number } | { f: 'read' }
  message: { type: 'put'; serial: number; value: number; op: OpId } | { type: 'done'; op: OpId; value: number }
  config: { faults: Faults }
}>()

const Front = Record({ serial: 0 })
const Cache = Record({ serial: 0, value: 0, seen: 0, notes: List<string>() })

/** A front numbers writes, and a cache applies them in the order of their arrival, which is the bug. */
export const relay = protocol({
  name: 'relay',
  roles: {
    front: role({
      init: () => Front(),
      reliable: true,
      invoke: {
        write: (s, { id, value }) =>
          next(Front({ serial: s.serial + 1 }), send('cache', { type: 'put', serial: s.serial + 1, value, op: id })),
      },
      receive: { done: (s, { op, value }) => next(s, complete(op, value)) },
    }),
    cache: role({
      init: () => Cache(),
      durable: ['serial', 'seen'],
      invoke: { read: (s, { id }) => next(s, complete(id, s.value)) },
      receive: {
        put: (s, { serial, value, op }) => {
          if (value < 0) throw new Error('a negative value')
          return next(
            s.merge({ serial, value, seen: Math.max(s.seen, serial) }),
            send('front', { type: 'done', op, value }),
          )
        },
      },
    }),
  },
  cluster: () => ({ front: 1, cache: 1 }),
  configs: { crashes: { faults: { crash: 1, restart: 1 } } },
  workload: () => [[{ f: 'write', value: 1 }]],
  faults: ({ faults }) => faults,
})

type View = ViewOf<typeof relay>

const newest = always<View>(
  'the cache has the newest write',
  ({ nodes }) => nodes.cache[0]!.serial === nodes.cache[0]!.seen,
)
export const relaySuite = suite(relay, [newest])
export const relayHistory = suite(relay, [
  history('linearizable', linearizable(specifications.register({ initial: 0 }))),
])
export const relayInFlight = suite(relay, [
  always<View>('every write is in flight', ({ inFlight, nodes }) => inFlight.length === nodes.front[0]!.serial),
])

const timed = vocabulary<{ role: 'holder'; timer: 'renew' | 'check' }>()
const Holder = Record({ until: 0, isValid: true })

/** A lease lasts ten ticks from its renewal. */
export const leaseSuite = suite(
  timed.protocol({
    name: 'lease',
    roles: {
      holder: timed.role({
        init: () => timed.next(Holder(), timed.setTimer('renew'), timed.setTimer('check')),
        timeout: {
          renew: (s, { now }) => timed.next(s.set('until', now + 10), timed.setTimer('renew')),
          check: (s, { now }) => timed.next(s.set('isValid', now < s.until), timed.setTimer('check')),
        },
      }),
    },
    cluster: () => ({ holder: 1 }),
    configs: { only: {} },
    workload: () => [],
    clock: { horizon: 2 },
  }),
  [],
)

const account = variables(() => ({ balance: anyValue<number>(), cards: each(['a', 'b'], oneOf(...range(0, 3))) }))

export const accountSuite = machineSuite(
  account.machine({
    name: 'account',
    configs: { only: {} },
    init: () => ({ balance: 0, cards: 0 }),
    constraint:
      () =>
      ({ balance }) =>
        balance <= 2,
    actions: () => ({
      Deposit: ({ balance }) => ({ balance: balance + choose('amount', between(1, 1e9)) }),
      Withdraw: ({ balance }) => balance > 0 && { balance: balance - choose('amount', between(1, 5)) },
      Issue: ({ cards }) => ({ cards: cards.set('a', cards.get('a') + 1) }),
    }),
  }),
  [always('no overdraft', ({ balance }) => balance >= 0)],
)

const counter = variables(() => ({ count: anyValue<number>(), isOn: anyValue<boolean>() }))

export const counterSuite = machineSuite(
  counter.machine({
    name: 'counter',
    configs: { only: {} },
    init: () => ({ count: 0, isOn: true }),
    actions: () => ({ Count: ({ count }) => ({ count: count + 1 }), Idle: () => ({}) }),
  }),
  [always('never negative', ({ count }) => count >= 0)],
)

const queue = variables(() => ({ jobs: anyValue<number>(), done: anyValue<number>() }))

const queueOf = (mayWait: boolean) =>
  queue.machine({
    name: 'queue',
    configs: { only: {} },
    init: () => ({ jobs: 0, done: 0 }),
    processes: () => ({
      producer: queue.sequence({ steps: { First: () => ({ jobs: 1 }), Second: () => ({ jobs: 2 }) } }),
      consumer: queue.sequence({
        mayWait: { Take: mayWait },
        steps: {
          Take: ({ jobs, done }) => done < jobs && {},
          Finish: ({ done }) => ({ done: done + 1, goto: 'start' }),
        },
      }),
    }),
  })

export const queueSuite = (mayWait: boolean) => machineSuite(queueOf(mayWait), [noDeadlock()])
