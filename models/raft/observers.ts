/** Global history for the properties: elected leaders, committed entries and illegal state transitions. */
import { List, Map, Record, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { type Entry, NoOp } from './log.js'
import type { Message, PreVote } from './messages.js'
import type { Server } from './state.js'

/** The fields of a server or clerk observation that these observers use. */
type Observation = {
  readonly node: NodeId
  readonly role: 'server' | 'clerk'
  readonly event: { readonly type: string; readonly message?: { readonly from: NodeId } }
  readonly before: unknown
  readonly after: unknown
}

const onServers =
  <S>(observe: (state: S, node: NodeId, before: Server, after: Server, event: Observation['event']) => S) =>
  (state: S, { node, role, before, after, event }: Observation): S =>
    role === 'server' && before !== after ? observe(state, node, before as Server, after as Server, event) : state

/** Every leader ever elected, by term, with its voters at the time of election. */
export const elected = {
  init: () => Map<number, Elections>(),
  observe: onServers<Map<number, Elections>>((elections, node, before, after, event) => {
    const term = after.currentTerm
    const isNew = after.role === 'leader' && (before.role !== 'leader' || before.currentTerm !== term)
    if (!isNew) return elections
    const last = event.message?.from
    const voters = last === undefined ? before.votes : before.votes.add(last)
    return elections.set(term, elections.get(term, Map<NodeId, Set<NodeId>>()).set(node, voters))
  }),
}
/** The voters of each leader of one term. */
export type Elections = Map<NodeId, Set<NodeId>>

/** A committed entry, with the first server to commit it and that server's term at the time. */
export const Committed = Record({ entry: NoOp() as Entry, term: 0, by: '' as NodeId })
export type Committed = ReturnType<typeof Committed>
/** A server applied an entry that differs from the one previously applied at this index. */
const ApplyConflict = Record({ index: 0, by: '' as NodeId, entry: null as Entry | null })
const Ledger = Record({
  committed: List<Committed>(),
  clash: null as ReturnType<typeof ApplyConflict> | null,
})
export type Ledger = ReturnType<typeof Ledger>

/** Every entry ever applied to a state machine, by index. */
export const ledger = {
  init: () => Ledger(),
  observe: onServers<Ledger>((ledger, by, before, after) => {
    let seen = ledger
    for (let index = before.commitIndex + 1; index <= after.commitIndex; index++) {
      const entry = after.log.get(index - 1) ?? null
      const known = seen.committed.get(index - 1)
      if (!known && entry !== null)
        seen = seen.set('committed', seen.committed.set(index - 1, Committed({ entry, term: after.currentTerm, by })))
      else if (seen.clash === null && !known?.entry.equals(entry))
        seen = seen.set('clash', ApplyConflict({ index, by, entry }))
    }
    return seen
  }),
}

/** An illegal state transition, with a one-sentence description. */
export const IllegalTransition = Record({ what: 'term' as Kind, told: '' })
export type IllegalTransition = ReturnType<typeof IllegalTransition>
type Kind = 'term' | 'vote' | 'commitIndex' | 'matchIndex' | 'log' | 'preVote' | 'sender'

export const illegalTransitions = {
  init: () => Set<IllegalTransition>(),
  observe: onServers<Set<IllegalTransition>>((known, by, before, after, event) =>
    known.union(findIllegalTransitions(by, before, after, event.type)),
  ),
}

function findIllegalTransitions(by: NodeId, before: Server, after: Server, event: string): IllegalTransition[] {
  const { currentTerm: term, votedFor, commitIndex } = before
  const hasSameTerm = after.currentTerm === term
  const leads = before.role === 'leader' && after.role === 'leader' && hasSameTerm && event !== 'crash'
  const found: IllegalTransition[] = []
  const note = (what: Kind, told: string) => found.push(IllegalTransition({ what, told }))
  if (after.currentTerm < term) note('term', `${by} was in term ${term}, and is in term ${after.currentTerm} now.`)
  if (hasSameTerm && votedFor !== null && after.votedFor !== votedFor)
    note(
      'vote',
      `In term ${term}, ${by} voted for ${votedFor}, and then ${after.votedFor ? `for ${after.votedFor}` : 'forgot it'}.`,
    )
  if (after.commitIndex < commitIndex && event !== 'crash')
    note('commitIndex', `${by} had committed up to ${commitIndex}, and took that back to ${after.commitIndex}.`)
  if (leads && after.log !== before.log && !after.log.take(before.log.size).equals(before.log))
    note('log', `${by} changed or erased entries of its own log while it was leader of term ${term}.`)
  for (const [follower, index] of leads && after.matchIndex !== before.matchIndex ? before.matchIndex : []) {
    const now = after.matchIndex.get(follower, index) // a follower may have been removed from the cluster
    if (now < index)
      note(
        'matchIndex',
        `${by}, leader of term ${term}, knew that ${follower} has entry ${index}, and now believes ${now}.`,
      )
  }
  return found
}

type Exchange = {
  readonly event: { readonly message?: Message }
  readonly sent: readonly { readonly to: NodeId; readonly message: Message }[]
}

/** Also records illegal messages, which leave no trace in the sender's state. */
export const illegalSteps = {
  ...illegalTransitions,
  observe: (known: Set<IllegalTransition>, observation: Observation & Exchange): Set<IllegalTransition> => {
    const { node, event, before, after, sent } = observation
    const found = illegalTransitions.observe(known, observation)
    const append = sent.find(({ message }) => message.type === 'appendEntries')
    if (append !== undefined && [before, after].every((server) => (server as Server).role !== 'leader')) {
      const told = `${node} sent AppendEntries to ${append.to}, although it is not the leader.`
      return found.add(IllegalTransition({ what: 'sender', told }))
    }
    const grant = sent.find(({ message }) => message.type === 'preVoted' && message.granted)
    if (grant === undefined || event.message?.type !== 'preVote') return found
    const objection = objectionToPreVote(before as Server, event.message)
    const told = `${node} granted a pre-vote to ${grant.to}, although ${objection}.`
    return objection === undefined ? found : found.add(IllegalTransition({ what: 'preVote', told }))
  },
}

/** Why a server must refuse a pre-vote (thesis, section 9.6), if it must. */
export function objectionToPreVote(
  { role, hearsLeader, log, currentTerm }: Server,
  request: PreVote,
): string | undefined {
  if (role === 'leader') return 'it is the leader'
  if (hearsLeader) return 'it has heard from a leader since its election timer last fired'
  if (request.nextTerm <= currentTerm) return `term ${request.nextTerm} has already begun`
  const lead = (log.last()?.term ?? 0) - request.lastLogTerm || log.size - request.lastLogIndex
  return lead > 0 ? 'its own log is more up to date' : undefined
}

/** A read served immediately by a leader, with that leader's term. */
const LeaseRead = Record({ by: '' as NodeId, term: 0 })
type LastRead = ReturnType<typeof LeaseRead> | null

/** The read served in the last event, if a leader served one immediately; otherwise `null`. */
export const leaseRead = {
  init: (): LastRead => null,
  observe: (_: LastRead, { node, after, event, completed }: Observation & Completions): LastRead => {
    const isAnswered = event.operation?.f === 'read' && completed.some(({ type }) => type === 'ok')
    return isAnswered ? LeaseRead({ by: node, term: (after as Server).currentTerm }) : null
  },
}

type Completions = {
  readonly event: { readonly operation?: { readonly f: string } }
  readonly completed: readonly { readonly type: 'ok' | 'fail' }[]
}
