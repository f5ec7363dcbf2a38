/** Quiescence: a positive and a negative case for each condition. */
import { expect, test } from 'vitest'
import { ToyState, toy, toyWords } from '../../test/protocols/minimal.js'
import { Steered } from '../../test/protocols/runs.js'
import { isQuiescent, type ScheduledEvent } from '../index.js'

const { next, send, setTimer, complete, choose } = toyWords
const timeout = (timer: 'tick' | 'tock', node = 'node') => ({ type: 'timeout', node, timer }) as const
const go = { type: 'invoke', client: 'client1', node: 'node', operation: { f: 'go' } } as const
const ping = { type: 'ping', n: 1 } as const

function quietAfter(protocol: object, ...schedule: ScheduledEvent[]): boolean {
  const { system, run } = new Steered(protocol).take(...schedule)
  return isQuiescent(system, run.last)
}

test('a cluster with nothing to do is quiescent', () => {
  expect(quietAfter(toy({}))).toBe(true)
})

test('an in-flight message prevents quiescence, even if it has no effect', () => {
  const protocol = toy({ init: () => next(ToyState(), send('node', ping)), receive: { ping: (state) => next(state) } })
  expect(quietAfter(protocol)).toBe(false)
  expect(quietAfter(protocol, { type: 'deliver', from: 'node', to: 'node', message: ping })).toBe(true)
})

const withTick = (tick: (state: ToyState) => ReturnType<typeof next<ToyState>>, options = {}) =>
  toy({ init: () => next(ToyState(), setTimer('tick')), timeout: { tick } }, options)

test('a timer that changes state or sends a message prevents quiescence', () => {
  expect(quietAfter(withTick((state) => next(state.set('count', 1))))).toBe(false)
  expect(quietAfter(withTick((state) => next(state, send('node', ping))))).toBe(false)
})

test('a timer that does nothing, or only sets itself again, allows quiescence', () => {
  expect(quietAfter(withTick((state) => next(state)))).toBe(true)
  expect(quietAfter(withTick((state) => next(state, setTimer('tick'))))).toBe(true)
})

test('a timer allows quiescence only if all of its alternatives are idle', () => {
  const undecided = (other: ToyState) =>
    toy({
      init: () => next(ToyState(), setTimer('tick')),
      timeout: { tick: (state) => choose({ a: next(state), b: next(other) }) },
    })
  expect(quietAfter(undecided(ToyState()))).toBe(true)
  expect(quietAfter(undecided(ToyState({ count: 1 })))).toBe(false)
})

test('a timer that sets another timer allows quiescence exactly if that one is idle too', () => {
  const chained = (tock: (state: ToyState) => ReturnType<typeof next<ToyState>>) =>
    toy({
      init: () => next(ToyState(), setTimer('tick')),
      timeout: { tick: (state) => next(state, setTimer('tock')), tock },
    })
  expect(quietAfter(chained((state) => next(state.set('count', 1))))).toBe(false)
  expect(quietAfter(chained((state) => next(state, setTimer('tick'))))).toBe(true)
})

test('an exhausted timeout budget does not make a state quiescent', () => {
  const counting = withTick((state) => next(state.set('count', state.count + 1), setTimer('tick')), {
    bounds: { timeout: 1 },
  })
  expect(quietAfter(counting, timeout('tick'))).toBe(false)
})

test('a restartable crashed node prevents quiescence, even if the restart budget is exhausted', () => {
  const protocol = toy({}, { nodes: 2, faults: { crash: 2, restart: 1 } })
  const crash = (node: string) => ({ type: 'crash', node }) as const
  expect(quietAfter(protocol, crash('node1'))).toBe(false)
  expect(quietAfter(protocol, crash('node1'), { type: 'restart', node: 'node1' })).toBe(true)
  expect(quietAfter(protocol, crash('node1'), { type: 'restart', node: 'node1' }, crash('node1'))).toBe(false)
})

test('a permanently crashed node allows quiescence, and messages to it do not count', () => {
  const nagging = toy(
    {
      init: () => next(ToyState(), setTimer('tick')),
      timeout: { tick: (state) => next(state, send('node2', ping), setTimer('tick')) },
    },
    { nodes: 2, faults: { crash: 2 } },
  )
  expect(quietAfter(nagging)).toBe(false)
  expect(quietAfter(nagging, { type: 'crash', node: 'node2' })).toBe(true)
  expect(quietAfter(nagging, { type: 'crash', node: 'node1' })).toBe(false)
})

const accepting = { invoke: { go: (state: ToyState) => next(state) } } as const

test('a client with a remaining operation prevents quiescence', () => {
  expect(quietAfter(toy(accepting, { workload: [[{ f: 'go' }]] }))).toBe(false)
})

test('a client without a response allows quiescence, unless it may give up', () => {
  const workload = [[{ f: 'go' }, { f: 'go' }]] as const
  expect(quietAfter(toy(accepting, { workload }), go)).toBe(true)
  expect(quietAfter(toy(accepting, { workload, bounds: { giveUp: 1 } }), go)).toBe(false)
})

test('a client whose nodes have all crashed permanently allows quiescence', () => {
  const protocol = toy(accepting, { workload: [[{ f: 'go' }]], faults: { crash: 1 } })
  expect(quietAfter(protocol, { type: 'crash', node: 'node' })).toBe(true)
})

test('a timer that completes a pending operation prevents quiescence, but a repeated completion does not', () => {
  const repeating = toy(
    {
      invoke: { go: (state, { id }) => next(state.set('op', id), setTimer('tick')) },
      timeout: { tick: (state) => next(state, complete(state.op!), setTimer('tick')) },
    },
    { workload: [[{ f: 'go' }]] },
  )
  expect(quietAfter(repeating, go)).toBe(false)
  expect(quietAfter(repeating, go, timeout('tick'))).toBe(true)
})

test('a permanent partition allows quiescence once no message is in flight', () => {
  const protocol = toy({}, { nodes: 2, faults: { partition: 1, heal: 0 } })
  expect(quietAfter(protocol, { type: 'partition', groups: [['node1'], ['node2']] })).toBe(true)
})

/** The first node resends a ping on every timeout. */
const broadcasting = (delivery: 'once' | 'repeated') =>
  toy(
    {
      init: ({ self }) => (self === 'node1' ? next(ToyState(), setTimer('tick')) : ToyState()),
      timeout: { tick: (state) => next(state, send('node2', ping), setTimer('tick')) },
      receive: { ping: (state) => next(state.set('count', 1)) },
    },
    { nodes: 2, network: { delivery, ignored: 'kept' }, faults: { loss: 1 } },
  )
const arrive = { type: 'deliver', from: 'node1', to: 'node2', message: ping } as const

test('a timer that resends an in-flight message does not fire, and allows quiescence once that is ignored', () => {
  const { system, run } = new Steered(broadcasting('repeated')).take(timeout('tick', 'node1'))
  const isTimeout = (event: ScheduledEvent) => event.type === 'timeout'
  expect(isQuiescent(system, run.last)).toBe(false)
  expect(new Steered(broadcasting('repeated')).take(timeout('tick', 'node1')).enabled().some(isTimeout)).toBe(false)
  expect(quietAfter(broadcasting('repeated'), timeout('tick', 'node1'), arrive)).toBe(true)
  const lossy = new Steered(broadcasting('repeated')).take(timeout('tick', 'node1'), arrive, {
    ...arrive,
    type: 'lose',
  })
  expect(isQuiescent(lossy.system, lossy.run.last)).toBe(false)
  expect(lossy.enabled().some(isTimeout)).toBe(true)
})

test('without repeated delivery, a resending timer prevents quiescence', () => {
  expect(quietAfter(broadcasting('once'), timeout('tick', 'node1'), arrive)).toBe(false)
})

test('a timer that sends only obsolete messages allows quiescence', () => {
  const nagging = (isDead: boolean) =>
    toy(
      {
        init: () => next(ToyState(), setTimer('tick')),
        timeout: { tick: (state) => next(state, send('node', ping), setTimer('tick')) },
        receive: { ping: (state) => next(state) },
        obsolete: () => isDead,
      },
      {},
    )
  expect(quietAfter(nagging(true))).toBe(true)
  expect(quietAfter(nagging(false))).toBe(false)
})

test('a request whose response is in flight is not redelivered until that response is lost', () => {
  const answering = toy(
    {
      init: ({ self }) => (self === 'node1' ? next(ToyState(), send('node2', ping)) : ToyState()),
      receive: {
        ping: (state, { from }) => next(state, send(from, { type: 'note', text: 'got it' })),
        note: (state) => next(state.set('count', 1)),
      },
    },
    { nodes: 2, network: { delivery: 'repeated', ignored: 'kept' }, faults: { loss: 1 } },
  )
  const answer = { from: 'node2', to: 'node1', message: { type: 'note', text: 'got it' } } as const
  const isPing = (event: ScheduledEvent) => event.type === 'deliver' && event.from === 'node1'
  const answered = new Steered(answering).take(arrive, { type: 'deliver', ...answer })
  expect(isQuiescent(answered.system, answered.run.last)).toBe(true)
  expect(answered.enabled().some(isPing)).toBe(false)
  answered.take({ type: 'lose', ...answer })
  expect(isQuiescent(answered.system, answered.run.last)).toBe(false)
  expect(answered.enabled().some(isPing)).toBe(true)
})
