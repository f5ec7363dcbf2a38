/**
 * Small protocols that combine networks, faults, clocks, timers and clients at random. A hub and a peer exchange messages, and
 * with a clock the hub may take a lease. Every run without further faults ends: messages only lead to later types, and
 * each timer has an effect once.
 */
import { Record } from 'immutable'
import seedrandom from 'seedrandom'
import { type AnyProtocol, type Context, type Faults, type Network, vocabulary } from '../../../kernel/index.js'
import { erased } from '../../protocols/minimal.js'

interface Mixed {
  role: 'hub' | 'peer'
  message: { type: 'ask'; value: number } | { type: 'tell'; value: number }
  timer: 'expire' | { type: 'remind'; value: number }
  operation: { f: 'write'; value: number }
}

const { role, next, choose, send, setTimer, complete, sync, protocol } = vocabulary<Mixed>()
const MixedNode = Record({ value: 0, hasReminded: false, lease: 'unused' as 'unused' | 'held' | 'over', until: 0 })
export type MixedNode = ReturnType<typeof MixedNode>

const NETWORKS: readonly Network[] = [
  { order: 'fifo' },
  {},
  { order: 'fifo' },
  { ignored: 'kept' },
  { delivery: 'repeated' },
]
const FAULTS: readonly Faults[] = [
  { duplication: 1 },
  { loss: 1 },
  { loss: Infinity },
  { crash: 1, unsent: Infinity },
  { crash: 1, restart: 1, unsent: Infinity },
  { crash: 1, restart: 1, unsynced: 1, unsent: 1 },
  { crash: 1, restart: 1, wipe: 1, unsent: 0 },
  { partition: 1 },
  { partition: 1, heal: 0 },
  { pause: 1 },
  { gray: 1 },
  { byzantine: 1 },
]
/** Most depend on the order and the number of their inputs. */
const UPDATES: readonly ((own: number, given: number) => number)[] = [
  (own, given) => (own + given) % 4,
  (own, given) => (2 * own + given) % 5,
  (own, given) => Math.max(own, given),
  (own, given) => (own === 0 ? given : own),
]

/** Consecutive seeds take the networks in turn, each with and without a clock. */
export function mixedProtocol(seed: number): AnyProtocol {
  const random = seedrandom.alea(String(seed))
  const pick = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!
  const happens = (probability: number): boolean => random() < probability
  const network = NETWORKS[seed % NETWORKS.length]!
  const clock = seed % 2 === 1 ? { horizon: pick([1, 1, 2]), skew: 1, synchronous: happens(0.3) } : undefined
  const possible: readonly Faults[] = [
    ...FAULTS,
    ...(clock ? [{ clock: 1 }, clock.synchronous ? { slow: 1 } : {}] : []),
  ]
  const faults: Faults = {
    ...(network.order === 'fifo' && happens(0.6) ? { duplication: pick([1, 1, 2]) } : pick(possible)),
    ...(happens(0.3) && pick(possible)),
  }

  function randomHandler({ tells = false, reminds = false, takesLease = false }) {
    const [update, mayDecline, syncs] = [pick(UPDATES), happens(0.15), faults.unsynced === 1 && happens(0.5)]
    return (state: MixedNode, { value }: { value: number }, context: Context<Mixed>) => {
      const isLeased = takesLease && state.lease === 'unused'
      const updated = state.set('value', update(state.value, value))
      const taken = next(
        isLeased ? updated.merge({ lease: 'held', until: context.now + 1 }) : updated,
        ...(isLeased ? [setTimer('expire')] : []),
        ...(tells ? [send('peer', { type: 'tell', value })] : []),
        ...(reminds ? [setTimer({ type: 'remind', value })] : []),
        ...(syncs ? [sync()] : []),
      )
      return mayDecline ? choose({ taken, declined: next(state) }) : taken
    }
  }

  const storage = () => ({
    durable: pick([[], ['value'], ['value', 'lease', 'until']] as const),
    ...(faults.unsynced === 1 && { buffered: true as const }),
  })
  const [remind, expire] = [randomHandler({ tells: happens(0.5) }), randomHandler({ tells: happens(0.3) })]
  const hub = role({
    ...storage(),
    init: () => MixedNode(),
    receive: { ask: randomHandler({ tells: happens(0.4), reminds: happens(0.3), takesLease: clock !== undefined }) },
    timeout: {
      remind: (state, timer, context) =>
        state.hasReminded ? next(state) : remind(state.set('hasReminded', true), timer, context),
      expire: (state, context) =>
        context.now < state.until
          ? next(state, setTimer('expire'))
          : expire(state.merge({ lease: 'over', until: 0 }), { value: 1 }, context),
    },
  })
  const ask = (value: number) => send('hub', { type: 'ask', value })
  const [first, written] = pick<[number[], number[]]>([
    [[1, 2], []],
    [[1, 2, 1], []],
    [[1], [2]],
  ])
  const peer = role({
    ...storage(),
    ...(happens(0.5) && { reliable: true }),
    init: () => next(MixedNode(), ...first.map(ask)),
    receive: { tell: randomHandler({}) },
    invoke: { write: (state, { id, value }) => next(state, ask(value), complete(id)) },
  })
  return erased(
    protocol({
      name: 'mixed',
      roles: { hub, peer },
      cluster: () => ({ hub: 1, peer: 1 }),
      configs: { only: {} },
      workload: () => written.map((value) => [{ f: 'write', value }]),
      network,
      faults,
      bounds: happens(0.3) ? { timeout: 2 } : {},
      ...(clock && { clock }),
      ...(faults.byzantine === 1 && {
        byzantine: () => [
          { node: 'peer', messages: [{ type: 'ask', value: 3 } as const, { type: 'tell', value: 3 } as const] },
        ],
      }),
    }),
  )
}
