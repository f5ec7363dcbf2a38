/** Safety of Raft and its databases under log compaction. Source: Raft, section 7; etcd's postmortem of 3.5. */
import { linearizable, register } from '../../../checkers/index.js'
import type { NodeId, ViewOf } from '../../../kernel/index.js'
import { at, write } from '../../../models/raft/index.js'
import {
  installsOldSnapshot,
  type Replica,
  raftSnapshots,
  votesWithoutSnapshot,
} from '../../../models/raft-snapshots/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, forEachNode, history, sometimes } from '../../kinds/property.js'
import { catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import { type Reader, WithWholeLog } from '../raft/reader.js'
import * as raft from '../raft/safety.js'

type View = ViewOf<typeof raftSnapshots>
type Config = View['config']

const restarts = ({ faults: { crash = 0, restart = 0 } }: Config): boolean => crash > 0 && restart > 0
const firstWrites = ({ clients }: Config): number =>
  clients.flat().filter(({ f, at }) => f === 'write' && at === 'server1').length
const compacts = (config: Config): boolean => firstWrites(config) >= config.snapshotCount

function serverWhere(
  { nodes, ids }: View,
  holds: (server: Replica) => boolean,
): { id: NodeId; server: Replica; i: number } {
  const i = nodes.server.findIndex(holds)
  return { id: ids.server[i]!, server: nodes.server[i]!, i }
}

const writtenUpTo = (index: number, { observers }: View) =>
  observers.committed.take(index).flatMap(({ entry }) => (entry.type === 'write' ? [entry.value] : []))
const isConsistent = ({ database, lastApplied }: Replica, view: View): boolean =>
  database.values.equals(writtenUpTo(lastApplied, view))

const databasesAgree = always<View>(
  'a database has every write that counts as applied',
  forEachNode<View, 'server'>('server', isConsistent),
  {
    title: 'the database contains every write up to the applied index',
    remedies: [{ consistentIndex: 'with-data' }],
    refuted: (config) => {
      if (config.consistentIndex === 'with-data') return undefined
      return restarts(config) && firstWrites(config) > 0
        ? 'the consistent index is saved before its entry is applied, and a restart skips that entry (etcd, "v3.5 data inconsistency postmortem")'
        : null
    },
    explain: (view, past) => {
      const { id, server, i } = serverWhere(view, (each) => !isConsistent(each, view))
      const { lastApplied, database, saved } = server
      const differs =
        `${id} considers the entries up to ${lastApplied} applied. They wrote [${writtenUpTo(lastApplied, view).join(', ')}], ` +
        `but its database has [${database.values.join(', ')}].`
      if (view.config.consistentIndex === 'with-data') return differs
      const step = past.since(({ nodes }) => nodes.server[i]!.saved.equals(saved))
      return [
        differs,
        `The database was saved ${past.at(step)} with consistent index ${saved.consistentIndex}, ` +
          'before that entry had been applied. The entry is skipped permanently.',
        'The index must advance in the same transaction as the data, as it does since etcd 3.5.3.',
      ]
    },
  },
)

const reader: Reader<View> = {
  server: (state, id, view) => new WithWholeLog(state, id, view, reader.committed),
  committed: ({ observers }) => observers.committed,
}
const leaderCompleteness = raft.leaderCompleteness(reader)
const onMajority = raft.onMajority(reader)

const progress = catchesUp<View>({
  role: 'server',
  describe: (state, id, view) => {
    const { currentTerm, role, log } = reader.server(state, id, view)
    return { epoch: currentTerm, leads: role === 'leader', log, committed: log.take(state.lastApplied) }
  },
  only: ({ faults }) => deliversEverything(faults),
})

const CRASHES = 'a server crashes with a write in its saved database'
const ONE_WRITE = [at('server1', write(1))]

export const raftSnapshotsSuite = catalogueSuite(
  raftSnapshots,
  [
    databasesAgree,
    raft.electionSafety,
    leaderCompleteness,
    onMajority,
    raft.logMatching(reader),
    raft.votesWereGranted(reader),
    raft.logTermsAreOrdered(reader),
    history('linearizable', linearizable(register()), {
      only: ({ clients }) => clients.flat().some(({ f }) => f === 'read'),
      refuted: ({ consistentIndex }) => (consistentIndex === 'with-data' ? undefined : null),
    }),
    progress,
    sometimes('a log is compacted', ({ nodes }) => nodes.server.some(({ compacted }) => compacted.index > 0), {
      only: compacts,
    }),
    sometimes(
      'a follower is sent a snapshot of entries that it lacks',
      ({ inFlight, nodes, ids }) =>
        inFlight.some(({ to, message }) => {
          if (message.type !== 'installSnapshot') return false
          const { compacted, log } = nodes.server[ids.server.indexOf(to)]!
          return compacted.index + log.size < message.lastIncludedIndex
        }),
      { only: (config) => compacts(config) && firstWrites(config) > 1 && config.servers > 2 },
    ),
    sometimes(
      CRASHES,
      ({ nodes, ids, isUp }) => nodes.server.some(({ saved }, i) => !saved.values.isEmpty() && !isUp(ids.server[i]!)),
      {
        title: 'a server is down after saving a write to its database',
        only: (config) => restarts(config) && firstWrites(config) > 0,
      },
    ),
  ],
  {
    summary:
      'log compaction and InstallSnapshot; the etcd 3.5.0 bug that saved the consistent index separately from the data',
    exhaustive: {
      'two-writes': { fields: { clients: [at('server1', write(1), write(2))] } },
      'one-write': { config: 'etcd-3-5-3', fields: { clients: ONE_WRITE } },
      'one-election': {
        config: 'new-leader',
        fields: { clients: ONE_WRITE },
        faults: { crash: 0, restart: 0 },
        without: [CRASHES],
      },
      'etcd-3-5-0': {},
    },
    variants: [
      {
        variant: votesWithoutSnapshot,
        caughtBy: leaderCompleteness.name,
        config: 'new-leader',
        about:
          'a server that has compacted its whole log treats it as empty, and votes for a candidate that lacks committed entries',
        fix: 'keep the index and term of the last compacted entry, and use them when comparing logs',
        exhaustive: { 'new-leader': {} },
      },
      {
        variant: installsOldSnapshot,
        caughtBy: onMajority.name,
        config: 'late-snapshot',
        about:
          'a snapshot arrives after newer entries, and the follower discards those entries although it has acknowledged them',
        fix: 'keep the log if it already has the last entry that the snapshot covers',
        exhaustive: { 'late-snapshot': {} },
      },
    ],
  },
)
