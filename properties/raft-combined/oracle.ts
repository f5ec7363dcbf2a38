/** What the properties know about a cluster, computed from logs and history and never by the model's own functions. */
import { Set } from 'immutable'
import type { NodeId, ViewOf } from '../../kernel/index.js'
import { asRaft, type Entry, type Log, type Server, threeNodes } from '../../models/raft/index.js'
import { type Peer, Roster, type raftCombined } from '../../models/raft-combined/index.js'
import type { Past } from '../past.js'
import { always, type Property, type PropertyOptions } from '../property.js'
import { nodeList, type RaftView } from '../raft/safety.js'

export type CombinedView = ViewOf<typeof raftCombined>
export type Config = CombinedView['config']

export const isMembership = (entry: Entry): entry is Entry & Roster => entry.type === 'membership'

/** The whole log, with the committed entries in place of the snapshot. Another property checks the snapshot. */
export const fullLog = ({ compacted, log }: Peer, view: CombinedView): Log =>
  compacted.index === 0
    ? log
    : view.observers.ledger.committed
        .take(compacted.index)
        .map(({ entry }) => entry)
        .concat(log)

/** The latest membership in a whole log. */
export const membershipIn = (log: Log, { ids, config }: CombinedView): Roster =>
  log.toArray().findLast(isMembership) ?? Roster({ members: Set(ids.server.slice(0, config.members)) })

export const votersOf = ({ members, outgoing }: Roster): Set<NodeId> => members.union(outgoing)

export const hasQuorum = ({ members, outgoing }: Roster, counts: (id: NodeId) => boolean): boolean =>
  [members, outgoing].every((voters) => voters.isEmpty() || voters.count(counts) > voters.size / 2)

/** Whether the server is the incarnation that a membership names. */
export const isSameIncarnation = (id: NodeId, { incarnations }: Roster, view: CombinedView): boolean =>
  view.stateOf(id).incarnation === incarnations.get(id, 0)

/** `voters server1 and server2, learners server3`. */
export function membershipText({ members, outgoing, learners }: Roster): string {
  const joint = outgoing.isEmpty() ? '' : `, jointly with ${nodeList(outgoing)}`
  return `voters ${nodeList(members)}${joint}${learners.isEmpty() ? '' : `, learners ${nodeList(learners)}`}`
}

/** The first result of `find` over the servers. */
export function findAtServers(
  view: CombinedView,
  find: (server: Peer, view: CombinedView, id: NodeId) => string | undefined,
): string | undefined {
  for (const id of view.ids.server) {
    const found = find(view.stateOf(id), view, id)
    if (found !== undefined) return found
  }
  return undefined
}

/** The server as one of plain Raft: with its whole log, and without beliefs about servers that were erased since. */
function asRaftServer(id: NodeId, view: CombinedView): Server {
  const state = view.stateOf(id)
  const server = asRaft(state).set('log', fullLog(state, view))
  if (!view.isUp(id)) return server.set('role', 'follower')
  if (state.role === 'follower' || !hasResets(view.config)) return server
  const isIntact = (other: NodeId) => isSameIncarnation(other, state.membership, view)
  const matchIndex = state.matchIndex.filter((_, other) => isIntact(other))
  return server.merge({ matchIndex, votes: state.votes.filter(isIntact) })
}

const hasResets = ({ clients }: Config): boolean => clients.some((each) => each.some(({ f }) => f === 'reset'))

/** Getters keep the reads lazy, so that a result is cached on only what the property read. */
const asRaftView = (view: CombinedView): RaftView => ({
  get nodes() {
    return { server: view.ids.server.map((id) => asRaftServer(id, view)), clerk: [] }
  },
  get history() {
    return view.history
  },
  ids: { server: view.ids.server, clerk: [] },
  config: threeNodes,
  observers: view.observers,
  inFlight: [],
  time: 0,
  isUp: view.isUp,
  stateOf: (id) => asRaftServer(id, view),
})

/** Checks an invariant of plain Raft on the whole logs. `explainMore` adds to its explanation. */
export function onFullLogs(
  property: Property<RaftView>,
  options: PropertyOptions<CombinedView>,
  explainMore: (view: CombinedView, past: Past<CombinedView>) => readonly string[] = () => [],
): Property<CombinedView> {
  if (property.kind !== 'always') throw new Error(`expected an invariant, got ${property.kind} '${property.name}'`)
  const { name, holds, explain } = property
  const adapt = (part: (view: RaftView) => boolean) => (view: CombinedView) => part(asRaftView(view))
  const { parts = () => [holds] } = holds
  const adapted = Object.assign(adapt(holds), {
    parts: (ids: Readonly<Record<string, readonly NodeId[]>>) => parts(ids).map(adapt),
  })
  return always<CombinedView>(name, adapted, {
    ...options,
    explain: (view, past) => {
      const raftPast: Past<RaftView> = {
        naming: past.naming,
        at: (step) => past.at(step),
        since: (test) => past.since(adapt(test)),
        view: (step) => asRaftView(past.view(step)),
      }
      return [...[explain?.(asRaftView(view), raftPast) ?? []].flat(), ...explainMore(view, past)]
    },
  })
}

export const committedMemberships = ({ observers }: CombinedView): Roster[] =>
  observers.ledger.committed.toArray().flatMap(({ entry }) => (isMembership(entry) ? [entry] : []))
