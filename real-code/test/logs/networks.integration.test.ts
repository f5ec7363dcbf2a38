/**
 * Compares the network of the search for a run with the kernel's, on every kind of network and fault. The reference is the set of all
 * states in which the kernel can be after a log. Random logs grow one line at a time, and every possible next line is tried.
 */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { KINDS } from '../../../kernel/base/events/index.js'
import {
  type Clock,
  describe,
  EVENT,
  type Faults,
  kindOf,
  type Network,
  type State,
  System,
  vocabulary,
} from '../../../kernel/index.js'
import type { LogLine } from '../../../properties/kinds/logs/index.js'
import { Confirmation } from '../../logs/confirm.js'
import type { Line } from '../../logs/lines.js'
import { ProtocolSpace } from '../../logs/protocol/space.js'
import { LogSearch, positionsUpTo } from '../../logs/search.js'
import { pick, randomFrom } from './generate.js'

interface Setting {
  readonly network?: Network
  readonly faults?: Faults
  readonly clock?: Omit<Clock, 'horizon'>
  readonly durableSends?: boolean
}

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'sender' | 'receiver'
  message: { type: 'item'; n: number }
  timer: 'one' | 'two' | 'again'
}>()
const Counter = Record({ n: 0 })
const item = (n: number) => send('receiver', { type: 'item', n })
const TIMERS = ['one', 'two', 'again'] as const

/** The sender sends one new item, two in one step, or the first again. */
function linkOf({ network = {}, faults = {}, clock, durableSends = false }: Setting) {
  const timers = TIMERS.map((timer) => setTimer(timer))
  const sender = role({
    init: () => next(Counter(), ...timers),
    recover: (s) => next(s, ...timers),
    durable: ['n'],
    durableSends,
    timeout: {
      one: (s) => next(s.set('n', s.n + 1), item(s.n), ...timers),
      two: (s) => next(s.set('n', s.n + 2), item(s.n), item(s.n + 1), ...timers),
      again: (s) => next(s, item(0), ...timers),
    },
  })
  const receiver = role({ init: () => Counter(), receive: { item: (s, { n }) => next(s.set('n', n)) } })
  const cluster = () => ({ sender: 1, receiver: 1 })
  const timed = clock && { clock: { ...clock, horizon: 99 } }
  return protocol({
    name: 'link',
    roles: { sender, receiver },
    cluster,
    configs: { only: {} },
    workload: () => [],
    network,
    faults,
    ...timed,
  })
}

const ITEMS = 4
/** Duplicates make the reference infinite without this bound. It can only make the reference refuse a log. */
const IN_FLIGHT_MAX = 5

class Reference {
  constructor(readonly system: System) {}

  /** The states after a line, from those after the lines before it. */
  after(states: readonly State[], line: LogLine): State[] {
    const { system } = this
    const [seen, found] = [new Map(states.map((state) => [state.join(), state])), new Map<string, State>()]
    for (const state of seen.values()) {
      const events: number[] = []
      system.enabled(state, events, events)
      for (const event of events)
        for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++) {
          const after = this.#normal(system.successor(state, event, alternative))
          if (kindOf(event) === EVENT.duplicate && system.inFlight(after).length > IN_FLIGHT_MAX) continue
          if (system.alternatives(state, event) < 0) {
            if (system.timeAt(after) <= (line.time ?? 0)) seen.getOrInsert(after.join(), after)
          } else if (system.timeAt(state) === (line.time ?? 0) && this.#fits(state, event, line))
            found.set(after.join(), after)
        }
    }
    return [...found.values()]
  }

  #normal(state: State): State {
    const { at, cluster } = this.system
    return cluster.fifo ? state : [...state.slice(0, at.network), ...state.slice(at.network).sort()]
  }

  #fits(state: State, event: number, { type, node, timer, message }: LogLine): boolean {
    if (KINDS[kindOf(event)]!.type !== type) return false
    const scheduled = describe(this.system, state, { event, alternative: 0 }) as {
      node?: string
      timer?: string
      message?: { n: number }
    }
    return message
      ? scheduled.message!.n === (message as { n: number }).n
      : scheduled.node === node && scheduled.timer === timer
  }
}

function verdictOf(model: ReturnType<typeof linkOf>, log: readonly LogLine[]): string {
  const lines = log.map((fields, i): Line => ({ fields, file: 'log', number: i + 1, text: '', mayBeIncomplete: false }))
  const settings = { config: undefined, unlogged: [], workload: undefined, start: undefined, complete: true }
  const space = new ProtocolSpace(model as never, settings, [lines])
  const search = new LogSearch(space, [lines], 100_000)
  const work = search.run()
  let step = work.next()
  while (!step.done) step = work.next()
  if (step.value !== 'matched') return step.value === 'complete' ? 'refused' : 'unknown'
  const confirmation = new Confirmation(space, positionsUpTo(search.furthest[0]!))
  for (const _ of confirmation.windows());
  return confirmation.isComplete ? 'accepted' : 'not confirmed'
}

const CRASH = { crash: 1, restart: 1 }
const FAULTS: readonly Faults[] = [
  {},
  { loss: 1 },
  { duplication: 1 },
  CRASH,
  { loss: 1, duplication: 1 },
  { ...CRASH, duplication: 1 },
  { ...CRASH, loss: 1 },
]
const DELAYING: readonly Faults[] = [{ partition: 1 }, { pause: 1 }, { slow: 1 }]
const ORDERS: readonly Network[] = [{}, { order: 'fifo' }]

const SETTINGS: readonly Setting[] = [
  ...ORDERS.flatMap((network) => [
    ...[...FAULTS, { crash: 1 }].map((faults) => ({ network, faults })),
    { network, faults: CRASH, durableSends: true },
    ...[{ synchronous: true }, { maxDelay: 1 }].flatMap((clock) =>
      [...FAULTS, ...DELAYING].map((faults) => ({ network, faults, clock })),
    ),
  ]),
  { network: { delivery: 'repeated' }, faults: CRASH },
]

function compare(setting: Setting, logs: number, length: number): void {
  const model = linkOf(setting)
  const declared = new System(model as never).cluster.budgets
  const faults = Object.fromEntries(Object.entries(declared).map(([name, limit]) => [name, limit > 0 ? Infinity : 0]))
  const reference = new Reference(new System(model as never, { faults }))
  const random = randomFrom(JSON.stringify(setting))
  const nodeFaults = (['crash', 'restart'] as const).filter((type) => declared[type] > 0)
  const letters: LogLine[] = [
    ...TIMERS.map((timer) => ({ type: 'timeout' as const, node: 'sender', timer })),
    ...Array.from({ length: ITEMS }, (_, n) => ({ type: 'deliver' as const, node: 'receiver', message: { n } })),
    ...nodeFaults.flatMap((type) => ['sender', 'receiver'].map((node) => ({ type, node }))),
  ]
  const counts = { accepted: 0, refused: 0 }
  for (let i = 0; i < logs; i++) {
    let [log, states]: [LogLine[], readonly State[]] = [[], [reference.system.initial]]
    while (log.length < length) {
      const time = setting.clock && { time: (log.at(-1)?.time ?? 0) + pick(random, [0, 0, 0, 1, 1, 2]) }
      const sent = log.filter(({ type }) => type === 'timeout').length
      const tried = letters
        .filter(({ type }) => type !== 'timeout' || sent < 3)
        .map((letter) => {
          const line = { ...letter, ...time }
          const [after, verdict] = [reference.after(states, line), verdictOf(model, [...log, line])]
          // An acceptance needs no reference, since the kernel has confirmed it.
          expect(verdict, JSON.stringify([...log, line])).toMatch(after.length > 0 ? /accepted/ : /accepted|refused/)
          counts[verdict as keyof typeof counts]++
          return { line, after }
        })
      const possible = tried.filter(({ after }) => after.length > 0)
      if (possible.length === 0) break
      const { line, after } = pick(random, possible)
      log = [...log, line]
      states = after
    }
  }
  expect(Math.min(counts.accepted, counts.refused)).toBeGreaterThan(0)
}

test('on an ordered link without loss, a late copy needs its original to be in flight when the message before it is sent', () => {
  const model = linkOf({ network: { order: 'fifo' }, faults: { duplication: 1 } })
  const sends: LogLine = { type: 'timeout', node: 'sender', timer: 'one' }
  const gets = (n: number): LogLine => ({ type: 'deliver', node: 'receiver', message: { n } })
  expect(verdictOf(model, [sends, sends, gets(0), sends, gets(1), gets(0)])).toBe('accepted')
  expect(verdictOf(model, [sends, sends, gets(0), sends, sends, gets(1), gets(2), gets(0)])).toBe('refused')
})

const titled = SETTINGS.map((setting) => [JSON.stringify(setting), setting] as const)

test.each(titled)('accepts exactly the logs that the kernel can follow with %s', (_, setting) => compare(setting, 1, 7))

test.each(titled)('does so for many longer logs with %s', { tags: ['long'] }, (_, setting) => compare(setting, 6, 9))
