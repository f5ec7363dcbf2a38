/** Single-server membership changes at the leader. Source: thesis, sections 4.1 and 4.2.2. */
import { Map } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { Membership, termAt } from '../raft/core/log.js'
import { becomeFollower } from '../raft/core/state.js'
import { submit } from '../raft/register.js'
import { sequence } from '../shared/sequence.js'
import { type Context, coreOf, fail, isMembershipCommitted, type Member, membersOf, next, type Step } from './state.js'

/** Steps down once the leader's own removal is committed. Otherwise starts the next change, if allowed. */
export function reconfigure(state: Member, context: Context): Step {
  if (state.role !== 'leader') return next(state)
  const { self, config, rules } = context
  const members = membersOf(state, context)
  if (!members.has(self) && isMembershipCommitted(state))
    return becomeFollower(state, state.currentTerm, coreOf(context))
  if (state.requested.isEmpty() || !rules.isLastChangeOver(state)) return next(state)
  // Other logs may hold an earlier leader's change. After a commit in this term, no such log can win an election.
  if (config.waitsForOwnTerm && termAt(state, state.commitIndex) !== state.currentTerm) return next(state)
  return sequence(beginChange(state, context), (leader) => reconfigure(leader, context))
}

function beginChange(state: Member, context: Context): Step {
  const { op, f, server } = state.requested.first()!
  const taken = state.set('requested', state.requested.shift())
  const before = membersOf(state, context)
  const members = f === 'add' ? before.add(server) : before.delete(server)
  if (members.size < 2) return next(taken, fail(op, 'two members must remain'))
  const forEachPeer = (known: Map<NodeId, number>, ofNew: number) =>
    Map([...members.delete(context.self)].map((peer) => [peer, known.get(peer, ofNew)]))
  const leader = taken.merge({
    nextIndex: forEachPeer(state.nextIndex, 1),
    matchIndex: forEachPeer(state.matchIndex, 0),
  })
  const entry = Membership({ term: state.currentTerm, members, op })
  return submit(leader, op, context.self, entry, coreOf(context))
}
