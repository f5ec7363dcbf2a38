/**
 * Messages between servers. Source: Raft, figure 2; thesis, section 9.6, for the pre-vote.
 *
 * A request and its reply are separate messages, and each can be delayed, lost or duplicated. A reply therefore carries
 * its own context: `term` identifies the election of a vote, and `matchIndex` the appended entries. The sender
 * (`candidateId`, `leaderId`) is available to the receiver as `from`.
 */
import type { NodeId, OpId } from '../../../kernel/index.js'
import type { Entry } from './log.js'
import type { Core, RaftState } from './state.js'

export type RequestVote = { type: 'requestVote'; term: number; lastLogIndex: number; lastLogTerm: number }
export type Vote = { type: 'vote'; term: number; granted: boolean }

/** `nextTerm` is the term in which the sender would campaign. Receivers do not adopt it. */
export type PreVote = { type: 'preVote'; nextTerm: number; lastLogIndex: number; lastLogTerm: number }
export type PreVoted = { type: 'preVoted'; term: number; nextTerm: number; granted: boolean }

/**
 * A heartbeat if `entries` is empty. The reply echoes `confirms`, the reads awaiting leadership confirmation, and
 * `sentAt`, the sender's clock reading (leases only).
 */
export type AppendEntries = {
  type: 'appendEntries'
  term: number
  prevLogIndex: number
  prevLogTerm: number
  entries: readonly Entry[]
  leaderCommit: number
  confirms?: readonly OpId[]
  sentAt?: number
}

/**
 * On success, `matchIndex` is the last index at which the follower is known to match the leader. On failure,
 * `conflictIndex` and `conflictTerm` locate the divergence. A follower whose log is too short omits `conflictTerm`; one
 * that rejects a stale term omits both.
 */
export type Appended = Success | Failure
export type Success = EchoedFields & { type: 'appended'; term: number; success: true; matchIndex: number }
export type Failure = EchoedFields & {
  type: 'appended'
  term: number
  success: false
  conflictIndex?: number
  conflictTerm?: number
}
type EchoedFields = Pick<AppendEntries, 'confirms' | 'sentAt'>

/** A received message, with its sender. */
export type From<M> = M & { readonly from: NodeId }

/** A clerk's request, and the response sent once the command is applied. */
export type ClerkRequest =
  { type: 'request'; op: OpId; f: 'read' } | { type: 'request'; op: OpId; f: 'write'; value: number }
export type ClerkResponse = { type: 'response'; op: OpId; value: number | null }

export type Message = RequestVote | Vote | PreVote | PreVoted | AppendEntries | Appended | ClerkRequest | ClerkResponse

/**
 * Whether a message can never have an effect again. That is true of a response if its term has passed, or its election
 * or leadership has ended: no server campaigns twice in one term. It is not true of a stale-term request, because the
 * reply updates the sender's term. With `refusals` off it is, as of a second candidate's request once the vote is cast.
 */
export function isLate<S extends RaftState>(state: S, message: From<Message>, { refusals, rules }: Core<S>): boolean {
  const { currentTerm, role } = state
  switch (message.type) {
    case 'vote':
      return (
        isObsolete(message.term, currentTerm, role === 'candidate') || (!message.granted && message.term <= currentTerm)
      )
    case 'appended':
      return isObsolete(message.term, currentTerm, role === 'leader' || role === 'candidate')
    case 'preVoted':
      return message.term <= currentTerm && (!message.granted || message.nextTerm <= currentTerm)
    case 'requestVote': {
      const hasVoted = role === 'follower' && !rules.hasVoteFor(state, message.from)
      return !refusals && isObsolete(message.term, currentTerm, !hasVoted)
    }
    case 'appendEntries':
      return !refusals && message.term < currentTerm
    default:
      return false
  }
}

const isObsolete = (term: number, currentTerm: number, isInProgress: boolean): boolean =>
  term < currentTerm || (term === currentTerm && !isInProgress)
