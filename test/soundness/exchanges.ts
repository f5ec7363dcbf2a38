/** Generated protocols that may exchange messages for ever, and a brute-force oracle for their progress. */

import * as fc from 'fast-check'
import { Record } from 'immutable'
import { type AnyProtocol, type Context, vocabulary } from '../../kernel/index.js'
import { erased } from '../protocols/minimal.js'
import { Reference } from '../reference/implementation.js'
import { canonical, type ReferenceState, written } from '../reference/state.js'

interface Exchange {
  role: 'peer'
  message: { type: 'note'; value: number }
  timer: 'tick'
}

const { role, next, send, setTimer, protocol } = vocabulary<Exchange>()
const Peer = Record({ phase: 0, ticks: 0 })
type Peer = ReturnType<typeof Peer>

const reaction = fc.record({
  phase: fc.option(fc.nat(2), { freq: 2 }),
  sends: fc.option(fc.nat(1), { freq: 3 }),
  setsTimer: fc.boolean(),
})
type Reaction = typeof reaction extends fc.Arbitrary<infer R> ? R : never
/** One reaction for each phase. */
const table = fc.tuple(reaction, reaction, reaction)

export const exchangeShapes = fc.record({
  notes: fc.tuple(table, table),
  tick: fc.option(table, { freq: 2 }),
  countsTicks: fc.constantFrom(false, false, true),
  order: fc.constantFrom('unordered', 'unordered', 'fifo'),
  timeout: fc.integer({ min: 1, max: 2 }),
  faults: fc.constantFrom(
    {},
    {},
    { loss: 1 },
    { duplication: 1 },
    { crash: 1 },
    { crash: 1, restart: 1 },
    { crash: 2, restart: 1 },
    { partition: 1 },
  ),
  /** The phases of the peers in which the property is false, as a bit set. */
  badPhases: fc.integer({ min: 1, max: 6 }),
})
type ExchangeShape = typeof exchangeShapes extends fc.Arbitrary<infer S> ? S : never

/** Two peers. A reaction sends at most one message, so only timers and faults add messages. */
export function buildExchange({ notes, tick, countsTicks, order, timeout, faults }: ExchangeShape): AnyProtocol {
  const react = (state: Peer, { phase, sends, setsTimer }: Reaction, { self, nodes }: Context<Exchange>) =>
    next(
      state.set('phase', phase ?? state.phase),
      ...(sends === null ? [] : [send(nodes.peer.find((id) => id !== self)!, { type: 'note', value: sends })]),
      ...(setsTimer && tick !== null ? [setTimer('tick')] : []),
    )
  const peer = role({
    init: (context) => react(Peer(), { phase: 0, sends: Number(context.self === 'peer1'), setsTimer: true }, context),
    durable: ['phase', 'ticks'],
    receive: { note: (state, { value }, context) => react(state, notes[value]![state.phase]!, context) },
    timeout: {
      tick: (state, context) =>
        react(state.set('ticks', state.ticks + Number(countsTicks)), tick![state.phase]!, context),
    },
  })
  const settings = { configs: { only: {} }, workload: () => [], network: { order }, faults, bounds: { timeout } }
  return erased(protocol({ name: 'exchange', roles: { peer }, cluster: () => ({ peer: 2 }), ...settings }))
}

export const isGood = ({ badPhases }: ExchangeShape, peers: readonly unknown[]): boolean =>
  peers.some((peer) => ((badPhases >> (peer as Peer).phase) & 1) === 0)

/** `open`: the states are infinite, and those within the oracle's limits lack the goal. */
type Reach = 'found' | 'closed' | 'open'

const IN_FLIGHT_MAX = 5
const TICKS_MAX = 7

export class ProgressOracle {
  readonly #reference: Reference
  /** The states within the budgets, or `undefined` if they exceed `statesMax`. */
  readonly states: readonly ReferenceState[] | undefined

  constructor(
    readonly shape: ExchangeShape,
    protocol: AnyProtocol,
    readonly statesMax: number,
  ) {
    this.#reference = new Reference(protocol)
    this.states = this.#reachable(() => true)
  }

  holds = ({ nodes }: ReferenceState): boolean =>
    isGood(
      this.shape,
      Object.values(nodes).map(({ state }) => state),
    )

  /** Nothing is in flight, nothing will restart, and timers change nothing but timers. */
  isQuiescent = (state: ReferenceState): boolean => {
    const isDown = Object.values(state.nodes).some(({ up }) => !up)
    if (state.flight.length > 0 || (isDown && 'restart' in this.shape.faults)) return false
    const contentOf = ({ nodes, flight }: ReferenceState) =>
      written([Object.values(nodes).map((node) => node.state), flight])
    return this.reach(state, (later) => contentOf(later) !== contentOf(state), { ticksMax: Infinity }) === 'closed'
  }

  /** The states that are reached before the property has held. */
  pendingStates(): readonly ReferenceState[] {
    return this.#reachable((state) => !this.holds(state))!
  }

  /** Searches the fault-free continuation, with unlimited timeouts and, by default, recoveries. */
  reach(
    start: ReferenceState,
    isGoal: (state: ReferenceState) => boolean,
    { ticksMax = TICKS_MAX, recoveries = Infinity } = {},
  ): Reach {
    const budgets = { timeout: Infinity, heal: recoveries, restart: 'restart' in this.shape.faults ? recoveries : 0 }
    const found = new Map([['', { ...start, budgets } as ReferenceState]])
    let result: Reach = 'closed'
    for (const state of found.values()) {
      if (isGoal(state)) return 'found'
      const ticks = Object.values(state.nodes).reduce((sum, node) => sum + (node.state as Peer).ticks, 0)
      if (state.flight.length > IN_FLIGHT_MAX || ticks > ticksMax || found.size > this.statesMax) result = 'open'
      else for (const later of this.#reference.successors(state)) found.set(this.#keyOf(later), later)
    }
    return result
  }

  #reachable(isKept: (state: ReferenceState) => boolean): ReferenceState[] | undefined {
    const { initial } = this.#reference
    const found = new Map(isKept(initial) ? [[this.#keyOf(initial), initial]] : [])
    for (const state of found.values()) {
      if (found.size > this.statesMax) return undefined
      for (const later of this.#reference.successors(state).filter(isKept)) found.set(this.#keyOf(later), later)
    }
    return [...found.values()]
  }

  #keyOf(state: ReferenceState): string {
    return canonical(state, this.shape.order === 'fifo')
  }
}
