/**
 * Controller updates at a broker, and the follower role: fetching, and truncating a diverged log.
 * Source: KIP-101 and KIP-279 (truncation by leader epoch), part of the fetch response since KIP-595.
 */
import { Map, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { sequence } from '../shared/sequence.js'
import { giveUpProduces } from './clients.js'
import { isrChanged, lead } from './leader.js'
import { endOffset, type Log, lastEpoch, truncated } from './log.js'
import type { Diverging, Fetched, From, LeaderAndIsr } from './messages.js'
import {
  Broker,
  type Context,
  cancelTimer,
  controllerOf,
  Follower,
  isLeader,
  next,
  type Step,
  send,
  sync,
  WaitingFetch,
} from './state.js'

/** Initially logs are empty, all replicas are in sync, and each follower has a fetch parked at the leader. */
export function beginReplicating({ self, nodes }: Context): Broker {
  const leader = nodes.broker[0]!
  const followers = self === leader ? nodes.broker.filter((id) => id !== leader) : []
  return Broker({
    leader,
    leaderEpoch: 0,
    isr: self === leader ? Set(nodes.broker) : Set(),
    followers: Map(followers.map((id) => [id, Follower()])),
    waitingFetches: Map(followers.map((id) => [id, WaitingFetch()])),
  })
}

/** Keeps the log and high watermark across a crash, and re-registers to obtain the partition state. */
export function recover({ log, highWatermark, registration: before }: Broker, context: Context): Step {
  const registration = before + 1
  return next(
    Broker({ log, highWatermark, registration }),
    sync(),
    send(controllerOf(context), { type: 'register', registration }),
  )
}

/** Handles a leader or ISR change from the controller. */
export function leaderAndIsrChanged(state: Broker, message: From<LeaderAndIsr>, context: Context): Step {
  const { leader, epoch: leaderEpoch, partitionEpoch, registration, fenced } = message
  // Ignore messages addressed to an earlier incarnation.
  if (registration !== state.registration) return next(state)
  const isr = Set(message.isr)
  const step =
    leaderEpoch > state.leaderEpoch || leader !== state.leader
      ? takeRole(state.merge({ leader, leaderEpoch }), isr, partitionEpoch, context)
      : isLeader(state, context)
        ? isrChanged(state, isr, partitionEpoch, context)
        : next(state)
  const reply = fenced ? [send(controllerOf(context), { type: 'heartbeat', registration })] : []
  return next(step.state, ...step.effects, ...reply)
}

/** Becomes leader or follower in a new epoch. Pending records may still commit. Followers do not track the ISR. */
function takeRole(state: Broker, isr: Set<NodeId>, partitionEpoch: number, context: Context): Step {
  const { leader, leaderEpoch } = state
  const waitingFetches = state.waitingFetches.filter((fetch) => fetch.epoch >= leaderEpoch)
  return sequence(giveUpProduces(state.merge({ waitingFetches }), context), (free) => {
    if (isLeader(free, context)) return lead(free.merge({ isr, partitionEpoch }), context)
    const leaderFields = ['isr', 'partitionEpoch', 'followers', 'pendingIsr', 'epochStart'] as const
    const follower = leaderFields.reduce((rest, field) => rest.delete(field), free)
    const { state: following, effects } = leader === null ? next(follower) : follow(follower, leader, context)
    return next(following, cancelTimer('lag'), ...effects)
  })
}

/** Starts fetching. Before KIP-101, a follower first truncated its log to its own high watermark. */
function follow(state: Broker, leader: NodeId, { rules }: Context): Step {
  const { log, highWatermark } = state
  const follower = rules.truncation === 'high watermark' ? withLog(state, log.take(highWatermark)) : state
  return next(follower, fetchFrom(leader, follower))
}

/** Replaces the log, keeping the high watermark at or below the log end offset. */
const withLog = (state: Broker, log: Log, highWatermark: number = state.highWatermark): Broker =>
  state.merge({ log, highWatermark: Math.min(highWatermark, endOffset(log)) })

const fetchFrom = (leader: NodeId, { leaderEpoch, log, registration }: Broker) =>
  send(leader, {
    type: 'fetch',
    epoch: leaderEpoch,
    offset: endOffset(log),
    recordEpoch: lastEpoch(log),
    registration,
  })

/** Appends the fetched records, adopts the leader's high watermark, and fetches again. */
export function fetched(state: Broker, answer: From<Fetched>, context: Context): Step {
  const { from, epoch, offset, records, highWatermark } = answer
  const isAwaited = epoch === state.leaderEpoch && !isLeader(state, context) && offset === endOffset(state.log)
  if (!isAwaited) return next(state)
  const longer = withLog(state, state.log.concat(records), highWatermark)
  return next(longer, fetchFrom(from, longer))
}

/** Truncates the diverging suffix and fetches again. */
export function diverging(state: Broker, answer: From<Diverging>, context: Context): Step {
  const { from, epoch, recordEpoch, endOffset: end } = answer
  if (epoch !== state.leaderEpoch || isLeader(state, context)) return next(state)
  const log =
    context.rules.truncation === 'leader epoch'
      ? truncated(state.log, { epoch: recordEpoch, endOffset: end })
      : state.log.take(end)
  const shorter = withLog(state, log)
  return next(shorter, fetchFrom(from, shorter))
}
