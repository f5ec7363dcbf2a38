/** Records the steps that defeat the purpose of a feature. Nothing here calls the logic that it observes. */
import { is, Map, Record, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import type { Config } from './configs.js'
import {
  findCarriedVote,
  findDisruption,
  findIgnoredTerm,
  findStalledPreVote,
  findUnsentEntry,
  findWrongCheck,
  findWrongHandover,
  findWrongTakeover,
  repliesAfter,
} from './leadership-lapses.js'
import { isOutage, type Observation } from './observers.js'
import { findMishandledRequest, findUnstartedTransfer, findWrongRefusal } from './request-lapses.js'
import { Peer } from './state.js'

/** `told` is a one-sentence description. */
export const Lapse = Record({
  what: 'disruption' as
    | 'disruption'
    | 'preVote'
    | 'term'
    | 'vote'
    | 'replication'
    | 'checkQuorum'
    | 'transfer'
    | 'durability'
    | 'erasure'
    | 'request'
    | 'refusal',
  told: '',
})
export type Lapse = ReturnType<typeof Lapse>

const Lapses = Record({
  preVote: false,
  checkQuorum: false,
  heartbeats: false,
  sync: 'before-sending' as Config['sync'],
  terms: 0,
  /** CheckQuorum only: for each leader, the servers that have replied since its last check. */
  replied: Map<NodeId, Set<NodeId>>(),
  found: Set<Lapse>(),
})
type Lapses = ReturnType<typeof Lapses>

export const lapses = {
  init: ({ preVote, checkQuorum, heartbeats, sync, terms, elected, members }: Config): Lapses => {
    const followers = Set(Array.from({ length: members - 1 }, (_, i) => `server${i + 2}`))
    const replied = Map<NodeId, Set<NodeId>>(checkQuorum && elected ? [['server1', followers]] : [])
    return Lapses({ preVote, checkQuorum, heartbeats, sync, terms, replied })
  },
  observe: (known: Lapses, observation: Observation): Lapses => {
    const descriptions: [Lapse['what'], string | undefined][] = [
      ['disruption', findDisruption(known, observation)],
      ['preVote', findStalledPreVote(observation)],
      ['term', findIgnoredTerm(known, observation)],
      ['vote', findCarriedVote(observation)],
      ['replication', known.heartbeats ? undefined : findUnsentEntry(observation)],
      ['checkQuorum', findWrongCheck(known.replied, observation)],
      ['transfer', findUnstartedTransfer(observation) ?? findWrongHandover(observation)],
      ['transfer', findWrongTakeover(known.terms, observation)],
      ['durability', findLostWrite(known, observation) ?? findUnscheduledSync(known, observation)],
      ['erasure', findRemnant(observation)],
      ['request', findMishandledRequest(observation)],
      ['refusal', findWrongRefusal(observation)],
    ]
    const found = descriptions.flatMap(([what, told]) => (told === undefined ? [] : [Lapse({ what, told })]))
    const updated = found.length === 0 ? known : known.set('found', known.found.union(found))
    return known.checkQuorum ? updated.set('replied', repliesAfter(known.replied, observation)) : updated
  },
}

const PROMISED = ['currentTerm', 'votedFor', 'compacted', 'saved', 'snapshotMembership', 'incarnation'] as const

/** A leader that syncs in parallel may lose the entries that it has not counted, and a background sync what it awaits. */
function findLostWrite({ sync }: Lapses, { node, event, before, after }: Observation): string | undefined {
  if (event.type !== 'crash' || (sync === 'background' && before.isDirty)) return undefined
  const kept = before.log.size - (sync === 'leader-in-parallel' ? before.unsyncedEntries : 0)
  const isLogKept = after.log.size >= kept && after.log.equals(before.log.take(after.log.size))
  const lost = isLogKept ? PROMISED.find((field) => !is(before[field], after[field])) : 'log'
  return lost && `${node} crashed and lost a change of ${lost} that it treated as durable.`
}

function findUnscheduledSync({ sync }: Lapses, observation: Observation): string | undefined {
  const { node, before, after } = observation
  if (sync !== 'background' || after.isDirty || isOutage(observation)) return undefined
  const changed = (['log', ...PROMISED] as const).find((field) => !is(before[field], after[field]))
  return changed && `${node} changed ${changed}, and left nothing for its background sync to do.`
}

/** A reply to an earlier incarnation may grant a vote or acknowledge entries for a log that no longer exists. */
function findRemnant({ node, event: { message, operation }, before, after }: Observation): string | undefined {
  const isReply = message?.type === 'vote' || message?.type === 'preVoted' || message?.type === 'appended'
  if (isReply && (message.requester ?? 0) !== before.incarnation && !after.equals(before))
    return `${node} acted on a reply to a request that it sent before it was erased.`
  if (operation?.f !== 'reset') return undefined
  if (after.incarnation <= before.incarnation) return `${node} was erased, and kept its identity.`
  if (after.membership.index > 0 || after.snapshotMembership.index > 0)
    return `${node} was erased, and kept its membership.`
  const { incarnation, membership, snapshotMembership, isDirty } = after
  const empty = Peer({ incarnation, membership, snapshotMembership, isDirty })
  const kept = empty.toSeq().findKey((value, field) => !is(value, after[field]))
  return kept && `${node} was erased, and kept ${kept}.`
}
