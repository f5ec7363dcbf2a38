/** PostgreSQL promises, each mapped to a model question. */
import type { SystemPromise } from '../promise.js'
import { oneCommitOrder, readsNeverGoBack, readsOwnWrites, survivesFailover, survivesRestart } from './questions.js'
import type { postgresqlSettings } from './settings.js'

const REPLICATION = [
  'synchronous_commit',
  'synchronous_standby_names',
  'standbys',
  'wal_level',
  'max_wal_senders',
] as const
const READS = ['target_session_attrs', 'hot_standby'] as const

const FENCING = 'the cluster manager stops the old primary first, then promotes the candidate that has received most'
const SESSIONS =
  'drivers do not cancel a commit that waits for a standby, and no role or session sets its own synchronous_commit'
const ROUTING = 'each read may go to any server that target_session_attrs allows, and no server fails between reads'

export const postgresqlPromises: readonly SystemPromise<typeof postgresqlSettings>[] = [
  {
    name: 'survives-restart',
    text: 'no acknowledged write is lost when the server crashes and restarts',
    assumes: [SESSIONS, 'the disk survives the power loss, and honours flushes'],
    settings: ['synchronous_commit', 'fsync', 'full_page_writes'],
    question: survivesRestart,
  },
  {
    name: 'survives-failover',
    text: 'no acknowledged write is lost when a standby takes over',
    assumes: [FENCING, SESSIONS],
    settings: [...REPLICATION, 'fsync', 'standby.fsync', 'failover.candidates'],
    caveat: (values) =>
      values['failover.candidates'] === 'all'
        ? 'no standby is promoted while one that may be further ahead is unreachable (otherwise: --assume failover.candidates=reachable)'
        : undefined,
    inapplicable: ({ max_wal_senders }) =>
      max_wal_senders === 0 ? 'with max_wal_senders=0 no standby can stream the WAL' : undefined,
    question: survivesFailover,
  },
  {
    name: 'reads-own-writes',
    text: 'a client reads what it has written, while no server restarts',
    assumes: [SESSIONS, ROUTING],
    settings: [...REPLICATION, ...READS],
    question: readsOwnWrites,
  },
  {
    name: 'monotonic-reads',
    text: 'a read never goes back, while no server restarts',
    assumes: [ROUTING],
    settings: [...READS, ...REPLICATION],
    question: readsNeverGoBack,
  },
  {
    name: 'no-long-fork',
    text: 'all readers see commits in the same order, while no server restarts',
    assumes: [ROUTING],
    settings: [...READS, ...REPLICATION],
    question: oneCommitOrder,
  },
]
