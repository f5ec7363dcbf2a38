/** The core's snapshot functions with this model's context as argument, for the authors of variants. */
import { threeNodes } from '../raft/configs.js'
import type { AppendEntries, From } from '../raft/core/messages.js'
import { appendEntries } from '../raft/core/replication.js'
import * as core from '../raft/core/snapshots.js'
import { type Context as RaftContext, type Step as RaftStep, rules, type Server } from '../raft/state.js'
import { inRaft } from '../raft/variant-steps.js'
import { coreOf } from './model.js'
import { type Context, next, paddedLog, type Replica, type Step, send } from './state.js'

/** Applies the next entry, and responds to its client. */
export const apply: (state: Replica) => Step = core.apply
/** etcd's periodic commit. Also compacts the log once it holds `snapshotCount` applied entries. */
export const saveDatabase = (state: Replica, { config }: Context): Step => core.save(state, config.snapshotCount)
/** Handles AppendEntries, skipping the entries that the follower has compacted. */
export const append = (state: Replica, message: From<AppendEntries>, context: Context): Step =>
  appendEntries(state, message, coreOf(context))
/** Installs the snapshot if needed, then handles it as an empty AppendEntries after its last entry. */
export const installSnapshot = (state: Replica, snapshot: From<core.InstallSnapshot>, context: Context): Step =>
  core.installSnapshot(state, snapshot, coreOf(context), context.rules.hasAllOf)

/** Runs a handler of `raft` on the padded log. An AppendEntries that needs discarded entries becomes InstallSnapshot. */
export function onWholeLog(
  state: Replica,
  { self, nodes }: Context,
  handle: (server: Server, context: RaftContext) => RaftStep,
): Step {
  const config = { ...threeNodes, heartbeats: false, refusals: false }
  const context: RaftContext = { self, nodes: { server: nodes.server, clerk: [] }, config, rules, now: 0 }
  const step = inRaft(state.set('log', paddedLog(state)), (server) => handle(server, context))
  const after = step.state.set('log', step.state.log.skip(state.compacted.index))
  const effects = step.effects.map((effect) => {
    if (effect.effect !== 'send' || effect.message.type !== 'appendEntries') return effect
    const { prevLogIndex, term } = effect.message as AppendEntries
    return prevLogIndex < after.compacted.index ? send(effect.to, { ...core.snapshotOf(after), term }) : effect
  })
  return next(after, ...effects)
}
