/** Global history for the properties. Nothing here calls the logic that it observes. */
import { is, Map, Record, Repeat, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { asRaft, ledgerSince } from '../raft/embedding.js'
import { NoOp } from '../raft/log.js'
import type { From } from '../raft/messages.js'
import { type IllegalTransition, illegalTransitions, type Ledger, objectionToPreVote } from '../raft/observers.js'
import { Server } from '../raft/state.js'
import type { Config } from './configs.js'
import type { Message, Peer, RaftCombined } from './state.js'

/** The fields of an observation that these observers use. */
type Observation = {
  readonly node: NodeId
  readonly role: 'server'
  readonly event: {
    readonly type: string
    readonly message?: From<Message>
    readonly timer?: RaftCombined['timer']
    readonly operation?: { readonly id: OpId; readonly f: string; readonly value?: unknown }
  }
  readonly before: Peer
  readonly after: Peer
  readonly completed: readonly { readonly operation: OpId; readonly type: string }[]
  readonly sent: readonly { readonly to: NodeId; readonly message: Message }[]
}

/** The state as a Raft server, with placeholders for the entries up to `compacted`. */
function padded(state: Peer, compacted = state.compacted): Server {
  if (compacted.index === 0) return asRaft(state)
  const placeholders = Repeat(NoOp({ term: compacted.term }), compacted.index).toList()
  const log = placeholders.concat(state.log.skip(compacted.index - state.compacted.index))
  return asRaft(state).set('log', log)
}

/** The volatile fields of a server that is down are those of the initial state, and mean nothing. */
const isOutage = ({ event }: Observation): boolean => ['crash', 'wipe', 'restart'].includes(event.type)

/** Every entry ever applied. A snapshot has no entries, so installing one adds none. */
export const ledger = {
  init: ledgerSince.init,
  observe: (known: Ledger, observation: Observation): Ledger => {
    const { before, after } = observation
    const commitIndex = Math.max(before.commitIndex, after.compacted.index)
    if (isOutage(observation) || after.commitIndex <= commitIndex) return known
    return ledgerSince.observe(known, { ...observation, before: Server({ commitIndex }), after: padded(after) })
  },
}

/** Raft's illegal transitions, within one incarnation of a server. */
export const misdeeds = {
  init: illegalTransitions.init,
  observe: (known: Set<IllegalTransition>, observation: Observation): Set<IllegalTransition> => {
    const { before, after, event } = observation
    if (before === after || (event.type === 'invoke' && after.incarnation > before.incarnation)) return known
    const earlier = padded(before, after.compacted)
    return illegalTransitions.observe(known, {
      ...observation,
      event: isOutage(observation) ? { type: 'crash' } : event,
      // One step may remove a member and add it again.
      before: after.membership.index > before.membership.index ? earlier.set('matchIndex', Map()) : earlier,
      after: padded(after),
    })
  },
}

/** A step that defeats the purpose of a feature, with a one-sentence description. */
export const Lapse = Record({
  what: 'disruption' as 'disruption' | 'checkQuorum' | 'transfer' | 'durability' | 'request',
  told: '',
})
export type Lapse = ReturnType<typeof Lapse>

const Lapses = Record({
  preVote: false,
  checkQuorum: false,
  sync: 'before-sending' as Config['sync'],
  /** CheckQuorum only: for each leader, the servers that have replied since its last check. */
  replied: Map<NodeId, Set<NodeId>>(),
  found: Set<Lapse>(),
})
type Lapses = ReturnType<typeof Lapses>

export const lapses = {
  init: ({ preVote, checkQuorum, sync, elected, members }: Config): Lapses => {
    const followers = Set(Array.from({ length: members - 1 }, (_, i) => `server${i + 2}`))
    return Lapses({ preVote, checkQuorum, sync, replied: Map(checkQuorum && elected ? [['server1', followers]] : []) })
  },
  observe: (known: Lapses, observation: Observation): Lapses => {
    const descriptions: [Lapse['what'], string | undefined][] = [
      ['disruption', findDisruption(known, observation)],
      ['checkQuorum', findWrongCheck(known, observation)],
      ['transfer', findWrongTransfer(observation)],
      ['durability', findLostWrite(known, observation)],
      ['request', findDroppedRequest(observation)],
    ]
    const found = descriptions.flatMap(([what, told]) => (told === undefined ? [] : [Lapse({ what, told })]))
    const updated = found.length === 0 ? known : known.set('found', known.found.union(found))
    return known.checkQuorum ? updated.set('replied', repliesAfter(known.replied, observation)) : updated
  },
}

function findDisruption({ preVote, checkQuorum }: Lapses, observation: Observation): string | undefined {
  const { node, event, before, after, sent } = observation
  const { message } = event
  const hasNewTerm = after.currentTerm > before.currentTerm
  const hadLeader = before.role === 'leader' || before.hearsLeader
  if (checkQuorum && message?.type === 'requestVote' && !message.isTransfer && hasNewTerm && hadLeader)
    return `${node} adopted term ${message.term} from candidate ${message.from}, although it had an active leader.`
  const { members, outgoing } = before.membership
  if (preVote && event.timer === 'election' && hasNewTerm && members.union(outgoing).some((id) => id !== node))
    return `${node} started term ${after.currentTerm} without a pre-vote.`
  const isFromLeader = message?.type === 'appendEntries' || message?.type === 'installSnapshot'
  const isAccepted = isFromLeader && message.term === after.currentTerm && sent.length > 0
  if ((preVote || checkQuorum) && isAccepted && !after.hearsLeader)
    return `${node} has just heard from the leader, ${message.from}, but would vote to replace it.`
  if (message?.type !== 'preVote') return undefined
  const isGranted = sent.some((reply) => reply.message.type === 'preVoted' && reply.message.granted)
  const objection = isGranted ? objectionToPreVote(padded(before), message) : undefined
  return objection && `${node} granted a pre-vote to ${message.from}, although ${objection}.`
}

function repliesAfter(replied: Lapses['replied'], observation: Observation): Lapses['replied'] {
  const { node, event, before, after } = observation
  if (after.role !== 'leader' || isOutage(observation) || event.timer === 'checkQuorum') return replied.delete(node)
  const { message } = event
  const isReply =
    message?.type === 'appended' &&
    message.term === after.currentTerm &&
    before.matchIndex.has(message.from) &&
    (message.incarnation ?? 0) === before.membership.incarnations.get(message.from, 0)
  const known = replied.get(node, Set<NodeId>())
  const current = (isReply ? known.add(message.from) : known).filter((id) => after.matchIndex.has(id))
  return current.isEmpty() ? replied.delete(node) : replied.set(node, current)
}

function findWrongCheck({ replied }: Lapses, { node, event, before, after }: Observation): string | undefined {
  if (event.timer !== 'checkQuorum') return undefined
  const active = replied.get(node, Set<NodeId>()).add(node)
  const hasQuorum = [before.membership.members, before.membership.outgoing].every(
    (voters) => voters.isEmpty() || voters.count((id) => active.has(id)) > voters.size / 2,
  )
  if (hasQuorum === (after.role === 'leader')) return undefined
  return hasQuorum
    ? `${node} stepped down, although a quorum had replied since its last check.`
    : `${node} stayed leader, although no quorum had replied since its last check.`
}

function findWrongTransfer({ node, event, before, after, sent, completed }: Observation): string | undefined {
  const { id, f, value } = event.operation ?? {}
  const isAccepted = f === 'transfer' && completed.some(({ operation, type }) => operation === id && type === 'ok')
  if (isAccepted && value !== node && after.transferee !== value)
    return `${node} accepted a transfer to ${value}, and did not begin it.`
  const last = after.compacted.index + after.log.size
  const target = sent.find(({ message }) => message.type === 'timeoutNow')?.to
  if (target !== undefined && !after.membership.members.has(target))
    return `${node} told ${target} to campaign, which is not a voter.`
  if (target !== undefined && after.matchIndex.get(target) !== last)
    return `${node} told ${target} to campaign before it had acknowledged entry ${last}.`
  const isTransferring = before.transferee !== null && after.transferee === before.transferee
  // An abort may be followed at once by waiting requests, including another transfer.
  return isTransferring && after.requested.size >= before.requested.size && after.log.size > before.log.size
    ? `${node} appended entry ${last} while it was handing over to ${after.transferee}.`
    : undefined
}

const PROMISED = ['currentTerm', 'votedFor', 'compacted', 'saved', 'snapshotMembership', 'incarnation'] as const

/** Only a leader that syncs in parallel may lose anything: the entries whose own copies it has not counted. */
function findLostWrite({ sync }: Lapses, { node, event, before, after }: Observation): string | undefined {
  if (event.type !== 'crash' || sync === 'background') return undefined
  const kept = before.log.size - (sync === 'leader-in-parallel' ? before.unsyncedEntries : 0)
  const isLogKept = after.log.size >= kept && after.log.equals(before.log.take(after.log.size))
  const lost = isLogKept ? PROMISED.find((field) => !is(before[field], after[field])) : 'log'
  return lost && `${node} crashed and lost a change of ${lost} on which it had already acted.`
}

function findDroppedRequest({ node, event, after, completed }: Observation): string | undefined {
  const id = event.operation?.id
  const isKept =
    id === undefined ||
    completed.some(({ operation }) => operation === id) ||
    after.requested.some(({ op }) => op === id) ||
    after.log.some((entry) => entry.type !== 'no-op' && entry.op === id)
  return isKept ? undefined : `${node} neither answered, started nor queued ${id}.`
}
