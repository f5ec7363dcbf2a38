/** Replication with compacted logs. Source: Raft, section 7 and figure 13. */
import { inRaft, raftContext } from '../raft/embedding.js'
import { emptyLog, termAt } from '../raft/log.js'
import type { AppendEntries, From, Message } from '../raft/messages.js'
import { appendEntries } from '../raft/replication.js'
import type { Context as RaftContext, Step as RaftStep, Server } from '../raft/state.js'
import { load } from './database.js'
import {
  type Context,
  Database,
  type InstallSnapshot,
  next,
  Position,
  paddedLog,
  type Replica,
  type Step,
  send,
} from './state.js'

/** Runs a Raft handler on the padded log, because it uses absolute indices. Padding is never stored or sent. */
export function onWholeLog(
  state: Replica,
  { self, nodes }: Context,
  handle: (server: Server, context: RaftContext) => RaftStep,
): Step {
  const step = inRaft(state.set('log', paddedLog(state)), (server) => handle(server, raftContext(self, nodes.server)))
  const after = step.state.set('log', step.state.log.skip(state.compacted.index))
  return next(after, ...step.effects.map((effect) => snapshotIfCompacted(effect, after)))
}

type Effect = Step['effects'][number]

/** Replaces an AppendEntries that needs discarded entries with InstallSnapshot. */
function snapshotIfCompacted(effect: Effect, state: Replica): Effect {
  if (effect.effect !== 'send') return effect
  const message = effect.message as Message
  if (message.type !== 'appendEntries' || message.prevLogIndex >= state.compacted.index) return effect
  const { consistentIndex, values } = state.saved
  return send(effect.to, {
    type: 'installSnapshot',
    term: message.term,
    lastIncludedIndex: consistentIndex,
    lastIncludedTerm: termAt(paddedLog(state), consistentIndex),
    values,
  })
}

/** Skips entries that the follower has compacted: they were committed, so they match the leader's log. */
export function append(state: Replica, message: From<AppendEntries>, context: Context): Step {
  const { index, term } = state.compacted
  const discarded = index - message.prevLogIndex
  const rest =
    discarded > 0
      ? { ...message, prevLogIndex: index, prevLogTerm: term, entries: message.entries.slice(discarded) }
      : message
  return onWholeLog(state, context, (server, raft) => appendEntries(server, rest, raft))
}

export const hasAllOf = (state: Replica, { lastIncludedIndex, lastIncludedTerm }: InstallSnapshot): boolean =>
  lastIncludedIndex <= state.commitIndex || termAt(paddedLog(state), lastIncludedIndex) === lastIncludedTerm

/** Installs the snapshot if needed, then handles it as an empty AppendEntries after its last entry. */
export function installSnapshot(state: Replica, snapshot: From<InstallSnapshot>, context: Context): Step {
  const { from, term, lastIncludedIndex: index, lastIncludedTerm, values } = snapshot
  if (term < state.currentTerm) return next(state)
  const follower = context.rules.hasAllOf(state, snapshot)
    ? state
    : load(state, Database({ values, consistentIndex: index })).merge({
        log: emptyLog,
        compacted: Position({ index, term: lastIncludedTerm }),
      })
  const position = { prevLogIndex: index, prevLogTerm: lastIncludedTerm }
  return append(follower, { type: 'appendEntries', from, term, ...position, entries: [], leaderCommit: index }, context)
}
