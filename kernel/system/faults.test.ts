/** Faults other than crashes and losses. Each has a protocol that it breaks and that weaker faults do not. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { ballot, dispatcher, greeting, hasty, lease, watchdog } from '../../test/protocols/faults.js'
import { sorted, successorsOf } from '../../test/reference/breadth-first.js'
import {
  type AnyProtocol,
  type AnyView,
  ModelError,
  replayExactly,
  type ScheduledEvent,
  System,
  viewOf,
  vocabulary,
} from '../index.js'

type Budgets = Readonly<globalThis.Record<string, number>>

/** Returns the length of the shortest run to a bad state under these budgets, or `null` if there is none. */
function breaks(protocol: AnyProtocol, faults: Budgets, isBad: (view: AnyView) => boolean): number | null {
  const system = new System(protocol, { faults })
  let level = [sorted(system, system.initial)]
  const known = new Set(level.map((state) => state.join()))
  for (let length = 0; level.length > 0; length++) {
    if (level.some((state) => isBad(viewOf(system, state)))) return length
    level = level
      .flatMap((state) => successorsOf(system, state))
      .filter((state) => !known.has(state.join()) && known.add(state.join()))
  }
  return null
}

const all = <S>(states: readonly unknown[] | undefined): readonly S[] => (states ?? []) as readonly S[]

const deadAlive = ({ nodes, isUp }: AnyView): boolean =>
  isUp('worker') && all<{ gaveUp: boolean }>(nodes.monitor).some(({ gaveUp }) => gaveUp)

test('a live worker is never declared dead on a synchronous network, despite crashes', () => {
  expect(breaks(watchdog(), {}, deadAlive)).toBeNull()
  expect(breaks(watchdog(), { crash: 1 }, deadAlive)).toBeNull()
  expect(breaks(watchdog(), { gray: 1 }, deadAlive)).toBeNull()
})

test('a paused worker is declared dead', () => {
  // pause, tick, tick, check
  expect(breaks(watchdog(), { pause: 1 }, deadAlive)).toBe(4)
})

test('a slow worker is declared dead, although it takes every step', () => {
  expect(breaks(watchdog(), { slow: 1 }, deadAlive)).toBe(4)
})

test('a paused node takes no step until it resumes, and then continues from the same state', () => {
  const system = new System(watchdog(), { faults: { pause: 1 } })
  const ping: ScheduledEvent = { type: 'deliver', from: 'monitor', to: 'worker', message: { type: 'ping' } }
  const pause: ScheduledEvent = { type: 'pause', node: 'worker' }
  expect(replayExactly(system, [pause, ping]).stuckAt).toBe(1)
  const { run, stuckAt } = replayExactly(system, [pause, { type: 'resume', node: 'worker' }, ping])
  expect(stuckAt).toBeUndefined()
  expect(viewOf(system, run.last).nodes.worker).toEqual([expect.objectContaining({ pings: 1 })])
})

const healthyButIdle = ({ nodes, inFlight }: AnyView): boolean =>
  inFlight.length === 0 && all<{ healthy: boolean; done: boolean }>(nodes.front).some((f) => f.healthy && !f.done)

test('only a gray worker passes its health check and loses the job', () => {
  expect(breaks(dispatcher(), {}, healthyButIdle)).toBeNull()
  expect(breaks(dispatcher(), { pause: 1 }, healthyButIdle)).toBeNull()
  // run, gray, health check, dropped job, health check response
  expect(breaks(dispatcher(), { gray: 1 }, healthyButIdle)).toBe(5)
})

test('two nodes hold a lease only when a clock has jumped', () => {
  // A node updates its belief only when it reads the clock, so consider only times before the lease expires.
  const bothHold = ({ nodes, time }: AnyView): boolean =>
    time < 2 && all<{ holds: boolean }>(nodes.node).every(({ holds }) => holds)
  expect(breaks(lease(), {}, bothHold)).toBeNull()
  // The second node's clock jumps ahead, time advances by one, and the node reads its clock.
  expect(breaks(lease(), { clock: 1 }, bothHold)).toBe(3)
})

test('a clock is never further off than its skew allows', () => {
  const system = new System(lease(), { faults: { clock: 5 } })
  const ahead: ScheduledEvent = { type: 'clock', node: 'node1', by: 1 }
  expect(replayExactly(system, [ahead, ahead]).stuckAt).toBe(1)
  expect(replayExactly(system, [ahead, { type: 'clock', node: 'node1', by: -1 }, ahead]).stuckAt).toBeUndefined()
})

test('time ends at the horizon', () => {
  const system = new System(lease())
  const tick: ScheduledEvent = { type: 'tick' }
  expect(replayExactly(system, [tick, tick, tick]).stuckAt).toBe(2)
})

test('a Byzantine node can forge a vote, which message loss cannot', () => {
  const announced = ({ nodes }: AnyView) => all<{ announced: boolean }>(nodes.teller).some((teller) => teller.announced)
  expect(breaks(ballot(), { loss: 2 }, announced)).toBeNull()
  expect(breaks(ballot(), { byzantine: 1 }, announced)).toBe(3)
})

test('an acknowledged write survives a crash, and a power loss only when it was synced', () => {
  const lost = ({ nodes, history }: AnyView): boolean =>
    history.some(({ type }) => type === 'ok') && all<{ value: number }>(nodes.store).some(({ value }) => value !== 7)
  expect(breaks(hasty(false), { crash: 1, restart: 1 }, lost)).toBeNull()
  expect(breaks(hasty(true), { crash: 1, restart: 1, unsynced: 1 }, lost)).toBeNull()
  expect(breaks(hasty(false), { crash: 1, restart: 1, unsynced: 1 }, lost)).toBe(2)
})

test('a synced write survives a power loss, but not a lost disk', () => {
  const lost = ({ history, nodes }: AnyView): boolean =>
    history.some(({ type }) => type === 'ok') && all<{ value: number }>(nodes.store).some(({ value }) => value !== 7)
  expect(breaks(hasty(true), { crash: 2, restart: 2, unsynced: 2 }, lost)).toBeNull()
  // write, crash, disk lost
  expect(breaks(hasty(true), { crash: 1, wipe: 1 }, lost)).toBe(3)
})

/** Links, written `1>2`, over which a message may be delivered during a partition. */
function openLinks(partition: ScheduledEvent, shapes: readonly ('split' | 'bridge' | 'one-way')[]): string[] {
  const links = ['1>2', '1>3', '2>1', '2>3', '3>1', '3>2']
  return links.filter((link) => {
    const [from, to] = link.split('>').map((number) => `node${number}`)
    const hello: ScheduledEvent = { type: 'deliver', from: from!, to: to!, message: { type: 'hello' } }
    const { stuckAt } = replayExactly(new System(greeting(shapes)), [partition, hello])
    expect(stuckAt).not.toBe(0)
    return stuckAt === undefined
  })
}

test('a partition blocks all messages between its groups', () => {
  expect(openLinks({ type: 'partition', groups: [['node1', 'node2'], ['node3']] }, ['split'])).toEqual(['1>2', '2>1'])
})

test('a one-way partition blocks only messages from the first group to the second', () => {
  const partition: ScheduledEvent = { type: 'partition', groups: [['node1', 'node2'], ['node3']], oneWay: true }
  expect(openLinks(partition, ['one-way'])).toEqual(['1>2', '2>1', '3>1', '3>2'])
})

test('a bridge reaches both groups, which do not reach each other', () => {
  const partition: ScheduledEvent = { type: 'partition', groups: [['node1'], ['node3']], bridge: 'node2' }
  expect(openLinks(partition, ['bridge'])).toEqual(['1>2', '2>1', '2>3', '3>2'])
})

test('undeclared partition shapes do not occur', () => {
  const shapesOf = (shapes: readonly ('split' | 'bridge' | 'one-way')[]) => new System(greeting(shapes)).splits.length
  expect([shapesOf(['split']), shapesOf(['one-way']), shapesOf(['bridge'])]).toEqual([3, 6, 3])
})

test.each([
  ['clock', 'the protocol to declare a clock'],
  ['slow', 'a synchronous clock, or one with maxDelay,'],
  ['byzantine', 'the protocol to declare its Byzantine messages (byzantine)'],
  ['unsynced', 'a role that is buffered'],
])('a budget of %s that could never be spent is refused', (name, what) => {
  const build = () => new System(dispatcher(), { faults: { [name]: 1 } })
  expect(build).toThrow(ModelError)
  expect(build).toThrow(`dispatcher: expected ${what} for a budget of ${name}, got none`)
})

test('sync() in init keeps the initial state on disk', () => {
  const { role, next, sync, protocol } = vocabulary<{ role: 'store' }>()
  const Store = Record({ epoch: 0 })
  const store = role({ init: () => next(Store({ epoch: 1 }), sync()), durable: ['epoch'], buffered: true })
  const formatted = protocol({
    name: 'formatted',
    roles: { store },
    cluster: () => ({ store: 1 }),
    configs: { only: {} },
    workload: () => [],
    faults: { crash: 1, unsynced: 1 },
  })
  const system = new System(formatted as unknown as AnyProtocol)
  const { last } = replayExactly(system, [{ type: 'crash', node: 'store', unsynced: true }]).run
  expect(system.locals.stateOf(last[0]!)).toEqual(Store({ epoch: 1 }))
})

test('reading the time without a declared clock is an error', () => {
  const { clock: _, ...timeless } = watchdog().definition
  const protocol = { ...watchdog(), definition: timeless }
  const system = new System(protocol)
  expect(() => replayExactly(system, [{ type: 'timeout', node: 'monitor', timer: 'check' }])).toThrow(
    'expected the protocol to declare a `clock`, since a handler reads `now`',
  )
})
