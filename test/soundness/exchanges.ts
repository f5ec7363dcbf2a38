/**
 * Generated protocols that may exchange messages for ever, and their properties. Every search scans the source of these and
 * all that it imports, so this file does not import the oracle.
 */

import * as fc from 'fast-check'
import { Record } from 'immutable'
import { type AnyProtocol, type AnyView, type Context, vocabulary } from '../../kernel/index.js'
import { eventually } from '../../properties/kinds/liveness.js'
import { finallyHolds } from '../../properties/kinds/property.js'

interface Exchange {
  role: 'peer'
  message: { type: 'note'; value: number }
  timer: 'tick'
}

const { role, next, send, setTimer, protocol } = vocabulary<Exchange>()
const Peer = Record({ phase: 0, ticks: 0 })
export type Peer = ReturnType<typeof Peer>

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
export type ExchangeShape = typeof exchangeShapes extends fc.Arbitrary<infer S> ? S : never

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
  return protocol({
    name: 'exchange',
    roles: { peer },
    cluster: () => ({ peer: 2 }),
    ...settings,
  }) as object as AnyProtocol
}

export const isGood = ({ badPhases }: ExchangeShape, peers: readonly unknown[]): boolean =>
  peers.some((peer) => ((badPhases >> (peer as Peer).phase) & 1) === 0)

export function progressProperties(shape: ExchangeShape) {
  const holds = (view: AnyView): boolean => isGood(shape, view.nodes.peer!)
  return [finallyHolds('good', holds), eventually('good', holds)]
}
