/** Memberships and their quorums. Source: thesis, sections 4.1, 4.2.1 (learners) and 4.3 (joint consensus). */
import { Map, Record, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import type { Entry } from '../raft/log.js'

/** A membership entry of the log, with more fields than that of `raft`. The initial membership has index 0. */
export const Roster = Record({
  type: 'membership' as const,
  term: 0,
  index: 0,
  op: '' as OpId,
  /** The voters. */
  members: Set<NodeId>(),
  /** The previous voters during joint consensus; otherwise empty. */
  outgoing: Set<NodeId>(),
  /** They receive the log, but count towards no quorum. */
  learners: Set<NodeId>(),
  /** How often each server has rejoined, if at all. A name and this number together identify a member. */
  incarnations: Map<NodeId, number>(),
})
export type Roster = ReturnType<typeof Roster>

export const isRoster = (entry: Entry | undefined): entry is Entry & Roster => entry?.type === 'membership'
export const isJoint = ({ outgoing }: Roster): boolean => !outgoing.isEmpty()
export const isVoter = ({ members, outgoing }: Roster, id: NodeId): boolean => members.has(id) || outgoing.has(id)
export const isMember = (roster: Roster, id: NodeId): boolean => isVoter(roster, id) || roster.learners.has(id)

/** Joint consensus needs separate majorities of the old and the new voters. */
export function isQuorum({ members, outgoing }: Roster, servers: Set<NodeId>): boolean {
  const isMajorityOf = (voters: Set<NodeId>) => 2 * voters.intersect(servers).size > voters.size
  return isMajorityOf(members) && (outgoing.isEmpty() || isMajorityOf(outgoing))
}
