/**
 * Raft's safety properties. Source: Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended
 * Version)" (2014), figure 3 ("each of these properties is true at all times"), and the per-variable rules of figure 2.
 */
import type { NodeId, ViewOf } from '../../kernel/index.js'
import type { Committed, Elections, Entry, IllegalTransition, Log, raft, Server } from '../../models/raft/index.js'
import type { Past } from '../past.js'
import { stepReferences } from '../phrases.js'
import { always, forEachNode, forEachPair, none, type Property, type PropertyOptions } from '../property.js'

export type RaftView = ViewOf<typeof raft>

/** Reuses a Raft property in a protocol whose servers and observers have all the fields that it reads. */
export const embedded = <Other>(property: Property<RaftView>): Property<Other> => property as unknown as Property<Other>

export function nodeList(ids: Iterable<NodeId>): string {
  const sorted = [...ids].sort()
  return sorted.length < 3 ? sorted.join(' and ') : `${sorted.slice(0, -1).join(', ')} and ${sorted.at(-1)}`
}
const entryText = (entry: Entry): string =>
  `${entry.type === 'write' ? `write ${entry.value}` : entry.type} of term ${entry.term}`
/** `entry 2 (write 1 of term 1)`. */
export const indexedEntryText = (index: number, entry: Entry): string => `entry ${index} (${entryText(entry)})`

export const electionSafety = always<RaftView>(
  'election safety',
  ({ observers }) => observers.elected.every((leaders) => leaders.size === 1),
  {
    explain: ({ observers }, past) =>
      [...observers.elected]
        .filter(([, leaders]) => leaders.size > 1)
        .flatMap(([term, leaders]) => {
          const elections = [...leaders.keys()].map((leader) => electedAt(leader, term, past))
          return [
            `${nodeList(leaders.keys())} were both elected leader of term ${term} (${stepReferences(past, elections)}).`,
            explainVoters(leaders),
          ]
        }),
  },
)

const electedAt = (leader: NodeId, term: number, past: Past<RaftView>): number =>
  past.since(({ observers }) => observers.elected.get(term)?.has(leader) === true)

/** Names the voters that both leaders counted, or else each leader's voters. A counted vote may be from an earlier term. */
function explainVoters(leaders: Elections): string {
  const [first, ...others] = [...leaders.values()]
  const twice = others.reduce((common, voters) => common.intersect(voters), first!)
  if (!twice.isEmpty()) return `Both counted a vote from ${nodeList(twice)}.`
  const each = [...leaders].map(([leader, voters]) => `${leader} had the votes of ${nodeList(voters)}`)
  return `No server voted for both: ${each.sort().join(', ')}.`
}

/** The last index at which two logs have the same term, if their prefixes up to it differ. */
function falseMatch(a: Log, b: Log): number | undefined {
  let index = Math.min(a.size, b.size)
  while (index > 0 && a.get(index - 1)!.term !== b.get(index - 1)!.term) index--
  for (let i = 0; i < index; i++) if (!a.get(i)!.equals(b.get(i))) return index
  return undefined
}

/** Two servers whose logs violate Log Matching. */
function findMismatchedLogs({ nodes: { server }, ids }: RaftView) {
  for (let i = 0; i < server.length; i++)
    for (let j = i + 1; j < server.length; j++) {
      const index = server[i]!.log === server[j]!.log ? undefined : falseMatch(server[i]!.log, server[j]!.log)
      if (index !== undefined) return { index, servers: [ids.server[i]!, ids.server[j]!] }
    }
  return undefined
}

const logsMatch = forEachPair<RaftView, 'server'>(
  'server',
  (a, b) => a.log === b.log || falseMatch(a.log, b.log) === undefined,
)

export const logMatching = always<RaftView>('log matching', logsMatch, {
  explain: (view) => {
    const { index, servers } = findMismatchedLogs(view)!
    return `${nodeList(servers)} have the same term at index ${index}, but their logs differ up to that index.`
  },
})

/** The position of the first entry committed in an earlier term that a leader lacks, or -1. */
const firstMissingEntry = ({ role, currentTerm, log }: Server, { observers: { ledger } }: RaftView): number =>
  role === 'leader' ? ledger.committed.findIndex(isMissingIn(log, currentTerm)) : -1

/** A leader without an entry that was committed in an earlier term. */
function findIncompleteLeader(view: RaftView) {
  const { nodes, ids } = view
  for (const [i, server] of nodes.server.entries()) {
    const at = firstMissingEntry(server, view)
    if (at < 0) continue
    const missing = view.observers.ledger.committed.get(at)!
    return { leader: ids.server[i]!, term: server.currentTerm, index: at + 1, missing }
  }
  return undefined
}

const isMissingIn = (log: Log, currentTerm: number) => (item: Committed, at: number) =>
  item.term < currentTerm && !item.entry.equals(log.get(at))

const leadersAreComplete = forEachNode<RaftView, 'server'>(
  'server',
  (server, view) => firstMissingEntry(server, view) < 0,
)

export const leaderCompleteness = always<RaftView>('leader completeness', leadersAreComplete, {
  explain: (view, past) => {
    const { leader, term, index, missing } = findIncompleteLeader(view)!
    const lacks = `${leader} became leader of term ${term} ${past.at(electedAt(leader, term, past))} without it.`
    if (!wasCommittedByCounting(missing, view)) return [explainCommit(missing, index, past), lacks]
    const other = view.nodes.server[view.ids.server.indexOf(leader)]!.log.get(index - 1)
    const fate =
      other === undefined
        ? `${leader} can overwrite it with another entry.`
        : `${leader} will overwrite it with its own ${indexedEntryText(index, other)}: the situation of figure 8 (d).`
    return [explainCommit(missing, index, past), explainEarlierTermEntry(missing), lacks, fate]
  },
})

type Commitment = Pick<Committed, 'entry' | 'by' | 'term'>

/** Describes who committed an entry, when, and which servers had it then. */
function explainCommit({ entry, by, term }: Commitment, index: number, past: Past<RaftView>): string {
  const step = past.since(({ observers: { ledger } }) => ledger.committed.get(index - 1)?.entry.equals(entry) === true)
  const holdersAtCommit = holdersOf(entry, index, past.view(step))
  const where = `${holdersAtCommit.length === 1 ? 'log' : 'logs'} of ${nodeList(holdersAtCommit)}, ${holdersAtCommit.length} of ${past.view(step).ids.server.length}`
  return `${by}, leader of term ${term}, committed ${indexedEntryText(index, entry)} ${past.at(step)}: it was in the ${where}.`
}

/** The servers whose logs have the entry at this index. */
const holdersOf = (entry: Entry, index: number, { ids, nodes }: RaftView): readonly NodeId[] =>
  ids.server.filter((_, i) => entry.equals(nodes.server[i]!.log.get(index - 1)))

/** Whether an earlier-term entry was committed directly, without an entry of the leader's own term. */
function wasCommittedByCounting({ entry, term }: Commitment, { observers: { ledger } }: RaftView): boolean {
  return entry.term < term && !ledger.committed.some((other) => other.term === term && other.entry.term === term)
}

/** Explains why an earlier-term entry may be lost regardless of its replica count (section 5.4.2). */
const explainEarlierTermEntry = ({ entry, by, term }: Commitment): string =>
  `${by} must not commit it by counting replicas: the entry is from term ${entry.term}, ` +
  `not from its own term ${term}. A server whose last entry has a later term can still ` +
  'be elected without it.'

/** A committed entry that is not on a majority of the servers. */
function findUnderReplicated({ observers: { ledger }, nodes, ids }: RaftView) {
  const { committed } = ledger
  if (committed.isEmpty()) return undefined
  const logs = nodes.server.map(({ log }) => log)
  const holders = (entry: Entry, at: number) => ids.server.filter((_, i) => entry.equals(logs[i]!.get(at)))
  const at = committed.findIndex(({ entry }, i) => holders(entry, i).length * 2 <= logs.length)
  return at < 0
    ? undefined
    : { ...committed.get(at)!.toObject(), index: at + 1, on: holders(committed.get(at)!.entry, at) }
}

export const onMajority = always<RaftView>('committed entries are on a majority', none(findUnderReplicated), {
  explain: (view, past) => {
    const { index, entry, by, on, term } = findUnderReplicated(view)!
    const committed = { entry, by, term }
    const where = on.length === 0 ? 'no longer in any log' : `only in the log of ${nodeList(on)}`
    return [
      `Lost: ${indexedEntryText(index, entry)}. It was committed, and is ${where}, ${on.length} of ${view.ids.server.length}.`,
      explainCommit(committed, index, past),
      ...(wasCommittedByCounting(committed, view) ? [explainEarlierTermEntry(committed)] : []),
      ...explainLosses(entry, index, view, past),
    ]
  },
})

/** Describes each server that overwrote or dropped the entry. */
function explainLosses(entry: Entry, index: number, { ids, nodes }: RaftView, past: Past<RaftView>): string[] {
  const hadAt = (i: number) => (view: RaftView) => entry.equals(view.nodes.server[i]!.log.get(index - 1))
  return ids.server.flatMap((server, i) => {
    const { log, currentTerm } = nodes.server[i]!
    const step = past.since((view) => !hadAt(i)(view))
    if (hadAt(i)({ nodes } as RaftView) || step === 0) return []
    const leader = ids.server.find(
      (_, at) => nodes.server[at]!.role === 'leader' && nodes.server[at]!.currentTerm === currentTerm,
    )
    const whose =
      leader === undefined
        ? ''
        : ` of ${leader}, leader of term ${currentTerm} since ${past.at(electedAt(leader, currentTerm, past))}`
    const other = log.get(index - 1)
    const instead = other === undefined ? '' : `: entry ${index} is now ${entryText(other)}${whose}`
    return [`${server} dropped it ${past.at(step)}${instead}.`]
  })
}

export const stateMachineSafety = always<RaftView>(
  'state machine safety',
  ({ observers }) => observers.ledger.clash === null,
  {
    explain: ({ observers }, past) => {
      const { index, by, entry } = observers.ledger.clash!
      const first = observers.ledger.committed.get(index - 1)
      const step = past.since(({ observers: { ledger } }) => ledger.clash !== null)
      const clash =
        `${by} applied ${entry === null ? `nothing at ${index}` : indexedEntryText(index, entry)} ${past.at(step)}, ` +
        `where ${first?.by ?? 'no server'} had applied ${first === undefined ? 'anything' : entryText(first.entry)}.`
      return first === undefined
        ? clash
        : [
            explainCommit(first, index, past),
            ...(wasCommittedByCounting(first, { observers } as RaftView) ? [explainEarlierTermEntry(first)] : []),
            clash,
          ]
    },
  },
)

/** The transitions that the observer recognises by a message. */
const MESSAGE_TYPES: { readonly [What in IllegalTransition['what']]?: string } = {
  sender: 'appendEntries',
  preVote: 'preVoted',
  tally: 'vote',
  read: 'appended',
}

/** Builds an invariant that no server performs the given action. */
export const forbidTransition = (
  name: string,
  what: IllegalTransition['what'],
  options: PropertyOptions<RaftView> = {},
) => {
  const found = ({ observers }: RaftView) => observers.misdeeds.filter((transition) => transition.what === what)
  const property = always<RaftView>(name, (view) => found(view).isEmpty(), {
    ...options,
    explain: (view) =>
      found(view)
        .toArray()
        .map(({ told }) => told),
  })
  const messageType = MESSAGE_TYPES[what]
  return messageType === undefined ? property : Object.assign(property, { messageType })
}

export const appendOnly = forbidTransition('leader append-only', 'log')
/** A server that returns to an earlier term can vote in it again, so this holds only if no term is lost either. */
export const oneVote = always<RaftView>(
  'one vote per term',
  ({ observers }) => !observers.misdeeds.some(({ what }) => what === 'vote' || what === 'term'),
  {
    explain: ({ observers }) =>
      observers.misdeeds.toArray().flatMap(({ what, told }) => {
        if (what === 'term') return `${told} It can vote again in a term that it had already reached.`
        return what === 'vote' ? told : []
      }),
  },
)
export const termMonotonic = forbidTransition('currentTerm never decreases', 'term')
export const commitIndexMonotonic = forbidTransition('commitIndex never decreases', 'commitIndex')
export const matchIndexMonotonic = forbidTransition('matchIndex never decreases', 'matchIndex')

/** All safety invariants. They hold in every configuration. */
export const safety = [
  electionSafety,
  appendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
  oneVote,
  onMajority,
  termMonotonic,
  commitIndexMonotonic,
  matchIndexMonotonic,
]
