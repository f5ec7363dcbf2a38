/**
 * Generated protocols whose `obsolete` and `symmetric` declarations are true. Every search scans the source of its protocol
 * and all that it imports, so this file imports no shipped model.
 */
import * as fc from 'fast-check'
import { Record } from 'immutable'
import { type AnyProtocol, type Context, type NodeId, vocabulary } from '../../kernel/index.js'

interface Rounds {
  role: 'peer'
  message: { type: 'note'; round: number }
  timer: 'tick'
  operation: { f: 'go' }
}

const { role, next, choose, send, setTimer, protocol } = vocabulary<Rounds>()
const Peer = Record({ round: 0, value: 0, hasHeard: false, last: null as NodeId | null })
type Peer = ReturnType<typeof Peer>

const reaction = fc.record({
  advances: fc.constantFrom(true, true, false),
  value: fc.nat(2),
  remembers: fc.constantFrom(false, false, true),
  to: fc.constantFrom('nobody', 'sender', 'sender', 'others'),
  setsTimer: fc.constantFrom(true, true, false),
})
type Reaction = typeof reaction extends fc.Arbitrary<infer R> ? R : never
/** One reaction for each value of the state. */
const table = fc.tuple(reaction, reaction, reaction)

export const faults = fc.constantFrom(
  {},
  {},
  {},
  { duplication: 1 },
  { loss: 1 },
  { crash: 1 },
  { crash: 1, restart: 1 },
  { partition: 1 },
)

export const generatedShapes = fc.record({
  note: table,
  tick: table,
  go: fc.oneof({ weight: 3, arbitrary: fc.constant(null) }, fc.tuple(reaction, reaction)),
  peers: fc.constantFrom(1, 1, 1, 2, 2, 2, 3),
  order: fc.constantFrom('unordered', 'unordered', 'fifo'),
  isDurable: fc.boolean(),
  timeout: fc.integer({ min: 2, max: 3 }),
  faults,
})
type GeneratedShape = typeof generatedShapes extends fc.Arbitrary<infer S> ? S : never

function react(state: Peer, given: Reaction, { self, nodes }: Context<Rounds>, sender: NodeId = self) {
  const { advances, value, remembers, to, setsTimer } = given
  const receivers = { nobody: [], sender: [sender], others: nodes.peer.filter((id) => id !== self) }[to]
  return next(
    state.merge({ round: Math.min(2, state.round + Number(advances)), value, last: remembers ? sender : state.last }),
    ...receivers.map((id) => send(id, { type: 'note', round: state.round })),
    ...(setsTimer ? [setTimer('tick')] : []),
  )
}

/** Peers whose rounds never decrease, and which ignore notes of past rounds. */
export function buildGenerated({
  note,
  tick,
  go,
  peers,
  order,
  isDurable,
  timeout,
  faults,
}: GeneratedShape): AnyProtocol {
  const peer = role({
    init: () => next(Peer(), setTimer('tick')),
    durable: isDurable ? ['round'] : [],
    symmetric: true,
    obsolete: (state, { round }) => round < state.round,
    receive: {
      note: (state, { from, round }, context) =>
        round < state.round ? next(state) : react(state.set('hasHeard', true), note[state.value]!, context, from),
    },
    timeout: { tick: (state, context) => react(state, tick[state.value]!, context) },
    invoke: go
      ? { go: (state, _, context) => choose({ a: react(state, go[0], context), b: react(state, go[1], context) }) }
      : {},
  })
  return protocol({
    name: 'rounds',
    roles: { peer },
    cluster: () => ({ peer: peers }),
    configs: { only: {} },
    workload: () => (go ? [[{ f: 'go' }]] : []),
    network: { order },
    faults,
    bounds: { timeout },
  }) as object as AnyProtocol
}
