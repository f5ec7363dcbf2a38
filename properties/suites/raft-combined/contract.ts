/** The safety that clients and operators rely on. As in `raft`, it includes the guarantees about logs in the paper's figure 3. */
import { List } from 'immutable'
import { linearizable, register } from '../../../checkers/index.js'
import type { NodeId } from '../../../kernel/index.js'
import type { Peer, Roster } from '../../../models/raft-combined/index.js'
import { always, history } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import * as raft from '../raft/safety.js'
import {
  asks,
  type CombinedView,
  changesMembership,
  committedMemberships,
  explainStaleMembership,
  findWrongMembership,
  ifDataIsKept,
  membershipIn,
  ofEachServer,
  reader,
  unlessDataIsLost,
  writtenUpTo,
} from './safety.js'

/** Designs differ in when an entry takes effect, but they agree once a server has applied its whole log. */
const findUncommittedMembership = (server: Peer, view: CombinedView, id: NodeId): string | undefined =>
  server.lastApplied === server.compacted.index + server.log.size ? findWrongMembership(server, view, id) : undefined

function findWrongValues({ database, lastApplied }: Peer, view: CombinedView, id: NodeId): string | undefined {
  const written = writtenUpTo(lastApplied, view)
  return !view.isUp(id) || database.values.equals(written)
    ? undefined
    : `${id} has applied ${lastApplied} entries, which wrote [${written.join(', ')}], but has [${database.values.join(', ')}].`
}

/** Whether `after` differs from `before` in exactly what the operation asks for. */
function fulfils(before: Roster, after: Roster, f: string, value: unknown, ids: readonly NodeId[]): boolean {
  const standing = ({ members, learners }: Roster, id: NodeId) =>
    `${members.has(id) ? 'voter' : ''}${learners.has(id) ? 'learner' : ''}`
  return ids.every((id) => {
    const [was, is] = [standing(before, id), standing(after, id)]
    const isNamed = [value].flat().includes(id)
    const rejoins = isNamed && f === 'rejoin' ? 1 : 0
    if (after.incarnations.get(id, 0) !== before.incarnations.get(id, 0) + rejoins) return false
    if (!isNamed) return is === (f === 'reconfigure' && was === 'voter' ? '' : was)
    if (f === 'add' || f === 'reconfigure') return is === 'voter'
    return f === 'remove' ? is === '' : was === '' && is === 'learner'
  })
}

function findUnfulfilledChange(view: CombinedView) {
  const results = committedMemberships(view).filter(({ outgoing }) => outgoing.isEmpty())
  const initial = membershipIn(List(), view)
  return view.history.find(
    ({ type, f, value }) =>
      type === 'ok' &&
      !['read', 'write', 'transfer', 'reset'].includes(f) &&
      !results.some((after, i) => fulfils(results[i - 1] ?? initial, after, f, value, view.ids.server)),
  )
}

const changesAreCommitted = always<CombinedView>(
  'an acknowledged membership change is committed',
  (view) => findUnfulfilledChange(view) === undefined,
  {
    ...ifDataIsKept,
    only: changesMembership,
    explain: (view) => {
      const { f, value } = findUnfulfilledChange(view)!
      return `The operation ${f} ${value} succeeded, but no committed change has exactly that effect.`
    },
  },
)

/** A register on which the operator's requests have no effect. */
function registerWithOperators() {
  const specification = register()
  const noEffect = { kind: 'write', step: (state: unknown) => state } as const
  const names = ['add', 'addLearner', 'remove', 'reconfigure', 'rejoin', 'transfer', 'reset']
  const operations = { ...Object.fromEntries(names.map((name) => [name, noEffect])), ...specification.operations }
  return { ...specification, operations }
}

export const safetyContract: readonly Property<CombinedView>[] = [
  ...[
    raft.electionSafety,
    raft.logMatching(reader),
    raft.leaderCompleteness(reader),
    raft.stateMachineSafety(reader),
  ].map(unlessDataIsLost),
  ofEachServer(
    'a server that has applied its whole log uses the committed membership',
    findUncommittedMembership,
    { only: changesMembership },
    explainStaleMembership,
  ),
  changesAreCommitted,
  ofEachServer('a database holds the writes that its server has applied', findWrongValues, {
    only: (config) => asks(config, 'write'),
  }),
  history<CombinedView>('linearizable', linearizable(registerWithOperators()), {
    ...ifDataIsKept,
    only: (config) => asks(config, 'read'),
  }),
]
