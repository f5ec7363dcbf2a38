/** Global history for the properties: elected leaders, committed entries and illegal state transitions. */
import { List, Map, Record, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { type Entry, NoOp } from './log.js'
import type { From, Message, PreVote } from './messages.js'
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
type Kind = 'term' | 'vote' | 'commitIndex' | 'matchIndex' | 'log' | 'preVote' | 'sender' | 'tally' | 'read'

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
  readonly event: { readonly message?: From<Message> }
  readonly sent: readonly { readonly to: NodeId; readonly message: Message }[]
  readonly completed: readonly { readonly operation: OpId; readonly type: 'ok' | 'fail' }[]
}
type ServerStep = Observation & Exchange & { readonly before: Server; readonly after: Server }

function findIllegalSender({ node, before, after, sent }: ServerStep): string | undefined {
  if (before.role === 'leader' || after.role === 'leader') return undefined
  const append = sent.find(({ message }) => message.type === 'appendEntries')
  return append && `${node} sent AppendEntries to ${append.to}, although it is not the leader.`
}

function findIllegalPreVote({ node, event, before, sent }: ServerStep): string | undefined {
  if (event.message?.type !== 'preVote') return undefined
  const grant = sent.find(({ message }) => message.type === 'preVoted' && message.granted)
  const objection = grant && objectionToPreVote(before, event.message)
  return objection && `${node} granted a pre-vote to ${grant.to}, although ${objection}.`
}

function findIllegalTally({ node, event: { message }, before, after }: ServerStep): string | undefined {
  if (message?.type !== 'vote' || before.role === 'candidate') return undefined
  const isCounted = after.votes.size > before.votes.size || (after.role === 'leader' && before.role !== 'leader')
  return isCounted ? `${node} counted a vote from ${message.from}, although it is a ${before.role}.` : undefined
}

/** Only a response that echoes a read was provably sent after the read arrived (thesis, section 6.4). */
function findUnconfirmedRead({ node, event: { message }, before, after, sent, completed }: ServerStep) {
  // The type is tested first, so that an implementation with its own messages need not map `reads`.
  if (message?.type !== 'appended' || before.reads.isEmpty()) return undefined
  const reply = message.term === before.currentTerm ? message : undefined
  for (const [op, { confirmedBy }] of before.reads) {
    const confirmed = confirmedBy.union([node], reply?.confirms?.includes(op) ? [reply.from] : [])
    const unproven = after.reads.get(op)?.confirmedBy.find((id) => !confirmed.has(id))
    if (unproven !== undefined)
      return `${node} counts ${unproven} as confirming a read, without a response to a heartbeat sent after the read arrived.`
    const isAnswered =
      completed.some(({ operation, type }) => operation === op && type === 'ok') ||
      sent.some((each) => each.message.type === 'response' && each.message.op === op)
    const servers = before.matchIndex.size + 1
    if (isAnswered && confirmed.size * 2 <= servers)
      return `${node} answered a read, although only ${confirmed.size} of ${servers} servers have confirmed its leadership since the read arrived.`
  }
  return undefined
}

const STEP_CHECKS = [
  ['sender', findIllegalSender],
  ['preVote', findIllegalPreVote],
  ['tally', findIllegalTally],
  ['read', findUnconfirmedRead],
] as const

/** Also records illegal steps that only the messages and responses reveal. */
export const illegalSteps = {
  ...illegalTransitions,
  observe: (known: Set<IllegalTransition>, observation: Observation & Exchange): Set<IllegalTransition> => {
    if (observation.role !== 'server') return known
    let found = illegalTransitions.observe(known, observation)
    for (const [what, find] of STEP_CHECKS) {
      const told = find(observation as ServerStep)
      if (told !== undefined) found = found.add(IllegalTransition({ what, told }))
    }
    return found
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
