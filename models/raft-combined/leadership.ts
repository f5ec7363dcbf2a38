/** A leader's proposals, heartbeats and quorum checks. Source: thesis, section 6.2; `MsgCheckQuorum` in etcd-io/raft. */
import { Set } from 'immutable'
import type { Entry } from '../raft/log.js'
import { replicate } from '../raft/replication.js'
import { becomeFollower } from '../raft/state.js'
import { asServer } from './adapters.js'
import type { Roster } from './roster.js'
import type { Context, Peer, Step } from './state.js'
import { countAppend } from './storage.js'

export const propose = (leader: Peer, entry: Entry | Roster, context: Context): Step =>
  asServer(countAppend(leader.setIn(['log', leader.log.size], entry), context), context, replicate)

export const heartbeat = (leader: Peer, context: Context): Step =>
  asServer(leader.set('announcedCommit', leader.commitIndex), context, replicate)

export const stepDown = (leader: Peer, context: Context): Step =>
  asServer(leader, context, (server, raft) => becomeFollower(server, server.currentTerm, raft))

/** Steps down unless a quorum has replied since the last check. Otherwise sends the heartbeats for the next one. */
export const checkQuorum = (leader: Peer, context: Context): Step =>
  context.rules.isQuorum(leader.membership, leader.active.add(context.self))
    ? heartbeat(leader.set('active', Set()), context)
    : stepDown(leader, context)
