/**
 * The properties that all Raft models share. Source: Ongaro & Ousterhout, "In Search of an Understandable Consensus
 * Algorithm (Extended Version)" (2014), figure 3, and the meaning of each variable in figure 2; the lemmas on terms in
 * appendix B of Ongaro's thesis (2014).
 *
 * They read no in-flight messages, because that would turn off the reduction of obsolete messages.
 */
import type { Set } from 'immutable'
import type { NodeId } from '../../../kernel/index.js'
import type { IllegalTransition } from '../../../models/raft/core/observers.js'
import type { Elections, Entry, Ledger, Log } from '../../../models/raft/index.js'
import type { Past } from '../../kinds/past.js'
import { always, forEachNode, forEachPair, none } from '../../kinds/property.js'
import type { Property, PropertyOptions } from '../../kinds/property-types.js'
import { type ClusterView, type Observing, type PaperServer, type Reader, serversOf } from './reader.js'

/** The same invariant with other options. `explainMore` adds to its explanation. */
export function amend<View>(
  property: Property<View>,
  options: PropertyOptions<View>,
  explainMore: (view: View, past: Past<View>) => readonly string[] = () => [],
): Property<View> {
  if (property.kind !== 'always') throw new Error(`expected an invariant, got ${property.kind} '${property.name}'`)
  const explain = (view: View, past: Past<View>) =>
    [property.explain?.(view, past) ?? [], explainMore(view, past)].flat()
  return always<View>(property.name, property.holds, { ...options, explain })
}

export function nodeList(ids: Iterable<NodeId>): string {
  const sorted = [...ids].sort()
  return sorted.length < 3 ? sorted.join(' and ') : `${sorted.slice(0, -1).join(', ')} and ${sorted.at(-1)}`
}
const entryText = (entry: Entry): string =>
  `${entry.type === 'write' ? `write ${entry.value}` : entry.type} of term ${entry.term}`
/** `entry 2 (write 1 of term 1)`. */
export const indexedEntryText = (index: number, entry: Entry): string => `entry ${index} (${entryText(entry)})`

export const electionSafety = always<ClusterView>(
  'election safety',
  ({ observers }) => observers.elected.every((leaders) => leaders.size === 1),
  {
    explain: ({ observers }, past) =>
      [...observers.elected]
        .filter(([, leaders]) => leaders.size > 1)
        .flatMap(([term, leaders]) => {
          const steps = [...leaders.keys()].map((leader) => electedAt(leader, term, past)).sort((a, b) => a - b)
          return [
            `${nodeList(leaders.keys())} were both elected leader of term ${term} (${steps.map((step) => past.at(step)).join(' and ')}).`,
            explainVoters(leaders),
          ]
        }),
  },
)

const electedAt = (leader: NodeId, term: number, past: Past<ClusterView>): number =>
  past.since(({ observers }) => observers.elected.get(term)?.has(leader) === true)

/** Names the voters that both leaders counted, or else each leader's voters. A counted vote may be from an earlier term. */
function explainVoters(leaders: Elections): string {
  const [first, ...others] = [...leaders.values()]
  const twice = others.reduce((common, voters) => common.intersect(voters), first!)
  if (!twice.isEmpty()) return `Both counted a vote from ${nodeList(twice)}.`
  const each = [...leaders].map(
    ([leader, voters]) =>
      `${leader} had ${voters.isEmpty() ? 'only its own vote' : `the votes of ${nodeList(voters)}`}`,
  )
  return `No server voted for both: ${each.sort().join(', ')}.`
}

/** The last index at which two logs have the same term, if their prefixes up to it differ. */
function falseMatch(a: Log, b: Log): number | undefined {
  let index = a === b ? 0 : Math.min(a.size, b.size)
  while (index > 0 && a.get(index - 1)!.term !== b.get(index - 1)!.term) index--
  for (let i = 0; i < index; i++) if (!a.get(i)!.equals(b.get(i))) return index
  return undefined
}

/** False only for a sole server. A protocol that reuses these properties may count its servers in another field. */
const hasPairs = (config: unknown): boolean => (config as { readonly servers?: unknown }).servers !== 1

/** An invariant of each ordered pair of servers, from a function that describes its violation. */
export function ofEachPair<View extends ClusterView>(
  name: string,
  read: Reader<View>,
  find: (server: PaperServer, other: PaperServer, id: NodeId, otherId: NodeId, view: View) => string | undefined,
): Property<View> {
  const holds = forEachPair<View, 'server'>('server', (first, second, view, [i, j]) => {
    const [a, b] = [read.server(first, i, view), read.server(second, j, view)]
    return find(a, b, i, j, view) === undefined && find(b, a, j, i, view) === undefined
  })
  const explain = (view: View) =>
    serversOf(view, read).flatMap((a, _, all) =>
      all.flatMap((b) => (a === b ? [] : (find(a.server, b.server, a.id, b.id, view) ?? []))),
    )
  return always<View>(name, holds, { only: hasPairs, explain })
}

export function logMatching<View extends ClusterView>(read: Reader<View>): Property<View> {
  const holds = forEachPair<View, 'server'>(
    'server',
    (a, b, view, [i, j]) => falseMatch(read.server(a, i, view).log, read.server(b, j, view).log) === undefined,
  )
  const describe = (ids: readonly NodeId[], index: number | undefined) =>
    index === undefined
      ? []
      : `${nodeList(ids)} have the same term at index ${index}, but their logs differ up to that index.`
  const explain = (view: View) =>
    serversOf(view, read).flatMap((a, i, all) =>
      all.slice(i + 1).flatMap((b) => describe([a.id, b.id], falseMatch(a.server.log, b.server.log))),
    )[0]!
  return always<View>('log matching', holds, { only: hasPairs, explain })
}

export function leaderCompleteness<View extends ClusterView>(read: Reader<View>): Property<View> {
  /** The position of the first entry committed in an earlier term that a leader lacks, or -1. */
  function firstMissing(server: PaperServer, view: View): number {
    const { role, currentTerm } = server
    const log = role === 'leader' ? server.log : undefined
    return log ? read.committed(view).findIndex((it, at) => it.term < currentTerm && !it.entry.equals(log.get(at))) : -1
  }
  const holds = forEachNode<View, 'server'>(
    'server',
    (state, view, id) => firstMissing(read.server(state, id, view), view) < 0,
  )
  return always<View>('leader completeness', holds, {
    explain: (view, past) => {
      const { id, server } = serversOf(view, read).find((each) => firstMissing(each.server, view) >= 0)!
      const index = firstMissing(server, view) + 1
      const lacks = `${id} became leader of term ${server.currentTerm} ${past.at(electedAt(id, server.currentTerm, past))} without it.`
      const commit = explainCommit(index, view, past, read)
      if (commit.length === 1) return [...commit, lacks]
      const other = server.log.get(index - 1)
      const fate =
        other === undefined
          ? `${id} can overwrite it with another entry.`
          : `${id} will overwrite it with its own ${indexedEntryText(index, other)}: the situation of figure 8 (d).`
      return [...commit, lacks, fate]
    },
  })
}

/** Describes who committed an entry and when. A second sentence follows if that was against section 5.4.2. */
function explainCommit<View extends ClusterView>(
  index: number,
  view: View,
  past: Past<View>,
  read: Reader<View>,
): string[] {
  const committed = read.committed(view)
  const { entry, by, term } = committed.get(index - 1)!
  const step = past.since((then) => entry.equals(read.committed(then).get(index - 1)?.entry))
  const holders = holdersOf(entry, index, past.view(step), read)
  const where = `${holders.length === 1 ? 'log' : 'logs'} of ${nodeList(holders)}, ${holders.length} of ${view.ids.server.length}`
  const commit = `${by}, leader of term ${term}, committed ${indexedEntryText(index, entry)} ${past.at(step)}: it was in the ${where}.`
  if (entry.term >= term || committed.some((other) => other.term === term && other.entry.term === term)) return [commit]
  return [
    commit,
    `${by} must not commit it by counting replicas: the entry is from term ${entry.term}, not from its own term ${term}. ` +
      'A server whose last entry has a later term can still be elected without it.',
  ]
}

/** The servers whose logs have the entry at this index. */
const holdersOf = <View extends ClusterView>(entry: Entry, index: number, view: View, read: Reader<View>): NodeId[] =>
  serversOf(view, read).flatMap(({ id, server }) => (entry.equals(server.log.get(index - 1)) ? [id] : []))

/** Applies to a fixed membership. */
export function onMajority<View extends ClusterView>(read: Reader<View>): Property<View> {
  function findMinorityIndex(view: View): number | undefined {
    const committed = read.committed(view)
    if (committed.isEmpty()) return undefined
    const logs = serversOf(view, read).map(({ server }) => server.log)
    const at = committed.findIndex(
      ({ entry }, i) => logs.filter((log) => entry.equals(log.get(i))).length * 2 <= logs.length,
    )
    return at < 0 ? undefined : at + 1
  }
  return always<View>('committed entries are on a majority', none(findMinorityIndex), {
    explain: (view, past) => {
      const index = findMinorityIndex(view)!
      const { entry } = read.committed(view).get(index - 1)!
      const holders = holdersOf(entry, index, view, read)
      const where =
        holders.length === 0
          ? 'no longer in any log'
          : `only in the ${holders.length === 1 ? 'log' : 'logs'} of ${nodeList(holders)}`
      const losses = serversOf(view, read).flatMap(({ id, server: { log, currentTerm } }, _, all) => {
        const step = past.since((then) => !holdersOf(entry, index, then, read).includes(id))
        if (holders.includes(id) || step === 0) return []
        const leader = all.find(({ server }) => server.role === 'leader' && server.currentTerm === currentTerm)?.id
        const whose =
          leader &&
          ` of ${leader}, leader of term ${currentTerm} since ${past.at(electedAt(leader, currentTerm, past))}`
        const other = log.get(index - 1)
        return `${id} dropped it ${past.at(step)}${other ? `: entry ${index} is now ${entryText(other)}${whose ?? ''}` : ''}.`
      })
      return [
        `The committed ${indexedEntryText(index, entry)} is ${where}, ${holders.length} of ${view.ids.server.length}.`,
        ...explainCommit(index, view, past, read),
        ...losses,
      ]
    },
  })
}

export const stateMachineSafety = <View extends Observing<{ ledger: Ledger }>>(read: Reader<View>): Property<View> =>
  always<View>('state machine safety', ({ observers }) => observers.ledger.clash === null, {
    explain: (view, past) => {
      const { index, by, entry } = view.observers.ledger.clash!
      const first = read.committed(view).get(index - 1)
      const step = past.since(({ observers: { ledger } }) => ledger.clash !== null)
      const clash =
        `${by} applied ${entry === null ? `nothing at ${index}` : indexedEntryText(index, entry)} ${past.at(step)}, ` +
        `where ${first?.by ?? 'no server'} had applied ${first === undefined ? 'anything' : entryText(first.entry)}.`
      return first === undefined ? clash : [...explainCommit(index, view, past, read), clash]
    },
  })

/** Whether `log` is at least as up to date as `other` (section 5.4.1). Independent of the model's own comparison. */
export const isAtLeastAsRecent = (log: Log, other: Log): boolean =>
  ((log.last()?.term ?? 0) - (other.last()?.term ?? 0) || log.size - other.size) >= 0

/** Whether `voter` has voted for `candidate` in `term`, as far as its state can tell: a later term erases the vote. */
export const mayHaveVoted = (
  voter: Pick<PaperServer, 'currentTerm' | 'votedFor'>,
  candidate: NodeId,
  term: number,
): boolean => voter.currentTerm > term || (voter.currentTerm === term && voter.votedFor === candidate)

// What a server believes about the others is true. A wrong handler violates that many steps before an entry is lost.

export const matchIndexIsTrue = <View extends ClusterView>(read: Reader<View>): Property<View> =>
  ofEachPair('matchIndex is true of the follower', read, (leader, follower, id, followerId) => {
    const index = leader.role === 'leader' ? leader.matchIndex.get(followerId, 0) : 0
    // A later leader may have replaced the follower's entries.
    if (index === 0 || follower.currentTerm > leader.currentTerm) return undefined
    const { currentTerm: term, log } = leader
    const entry = log.get(index - 1)
    const isStored = entry?.equals(follower.log.get(index - 1)) === true
    if (isStored && follower.currentTerm === term) return undefined
    const belief = `${id}, leader of term ${term}, counts ${followerId} as having its log up to index ${index}`
    if (entry === undefined) return `${belief}, but its own log ends at ${log.size}.`
    return isStored
      ? `${belief}. ${followerId} is still in term ${follower.currentTerm}, so it has acknowledged nothing to this leader, and another one may replace its entries.`
      : `${belief}, but ${followerId} does not have ${indexedEntryText(index, entry)}.`
  })

export const votesWereGranted = <View extends ClusterView>(read: Reader<View>): Property<View> =>
  ofEachPair('a counted vote was granted in that term', read, (server, voter, id, voterId) => {
    if (server.role !== 'candidate' || !server.votes.has(voterId) || mayHaveVoted(voter, id, server.currentTerm))
      return undefined
    return `${id}, candidate in term ${server.currentTerm}, counts a vote from ${voterId}, which is in term ${voter.currentTerm} and has voted for ${voter.votedFor ?? 'nobody'}.`
  })

const hasOrderedTerms = ({ log, currentTerm }: PaperServer): boolean =>
  log.every(({ term }, i) => term >= 1 && term <= (log.get(i + 1)?.term ?? currentTerm))

export const logTermsAreOrdered = <View extends ClusterView>(read: Reader<View>): Property<View> =>
  always<View>(
    'terms in a log rise up to currentTerm',
    forEachNode<View, 'server'>('server', (state, view, id) => hasOrderedTerms(read.server(state, id, view))),
    {
      explain: (view) => {
        const { id, server } = serversOf(view, read).find((each) => !hasOrderedTerms(each.server))!
        return `${id} is in term ${server.currentTerm}, and its entries have the terms ${server.log.map(({ term }) => term).join(', ')}.`
      },
    },
  )

type TransitionView = Observing<{ misdeeds: Set<IllegalTransition> }>

/** Builds an invariant that no server performs the given action. */
export function forbidTransition<View extends TransitionView = TransitionView>(
  name: string,
  what: IllegalTransition['what'],
  options: PropertyOptions<View> = {},
): Property<View> {
  const found = ({ observers }: View) => observers.misdeeds.filter((transition) => transition.what === what)
  return always<View>(name, (view) => found(view).isEmpty(), {
    ...options,
    explain: (view) =>
      found(view)
        .toArray()
        .map(({ told }) => told),
  })
}

export const appendOnly = forbidTransition('leader append-only', 'log')
/** A server that returns to an earlier term can vote in it again, so this holds only if no term is lost either. */
export const oneVote = always<TransitionView>(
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
