/** Runs the handlers of `raft` and `raft-snapshots` on the larger state of this protocol. */
import type { Transition } from '../../kernel/index.js'
import { raftContext } from '../raft/embedding.js'
import type { Context as RaftContext, Step as RaftStep, Server } from '../raft/state.js'
import { configs as snapshotConfigs } from '../raft-snapshots/configs.js'
import { hasAllOf, onWholeLog } from '../raft-snapshots/snapshots.js'
import { paddedLog, Replica, type Context as SnapshotsContext } from '../raft-snapshots/state.js'
import { isMember } from './roster.js'
import { type Context, type Effect, next, type Peer, type Step } from './state.js'

/** Adds fields to the messages of one type. */
export const withFields =
  (type: string, fields: object) =>
  (effect: Effect): Effect =>
    effect.effect === 'send' && effect.message.type === type
      ? { ...effect, message: { ...effect.message, ...fields } }
      : effect

export const replicaOf = (state: Peer): Replica => Replica(state.toObject())

/** Runs a handler of `raft-snapshots`. Its timer effects are dropped, because `timers.ts` derives them from the state. */
export function asReplica(
  state: Peer,
  { self, nodes, config }: Context,
  handle: (replica: Replica, context: SnapshotsContext) => Transition<Replica>,
): Step {
  const step = handle(replicaOf(state), {
    self,
    nodes,
    config: { ...snapshotConfigs['slow-follower'], snapshotCount: config.snapshotCount },
    rules: { comparedLog: paddedLog, hasAllOf },
    now: 0,
  })
  const effects = step.effects
    .filter((effect) => !('timer' in effect))
    .map(withFields('installSnapshot', { membership: state.snapshotMembership }))
  const changed = Object.entries(step.state.toObject()).filter(
    ([field, value]) => value !== state.get(field, undefined),
  )
  return next(state.merge(changed), ...effects)
}

/**
 * Runs a handler of `raft` among the current members. Those handlers recognise a quorum by its size, which cannot
 * express joint consensus or learners. So here they never find one, and `settle` decides instead.
 */
export function asServer(
  state: Peer,
  context: Context,
  handle: (server: Server, context: RaftContext) => RaftStep,
  preVote = context.config.preVote,
): Step {
  const { self, nodes, config } = context
  const base = raftContext(
    self,
    nodes.server.filter((id) => isMember(state.membership, id)),
  )
  const raft: RaftContext = {
    ...base,
    config: { ...base.config, preVote, refusals: protectsLeader(config) },
    rules: { ...base.rules, majority: () => Number.POSITIVE_INFINITY },
  }
  return asReplica(state, context, (replica, snapshots) =>
    onWholeLog(replica, snapshots, (whole) => handle(whole, raft)),
  )
}

/**
 * Whether followers refuse to help depose an active leader. A server with a later term may then be unable to spread it
 * by campaigning, so it answers stale requests with that term, as in etcd.
 */
export const protectsLeader = ({ preVote, checkQuorum }: Context['config']): boolean => preVote || checkQuorum
