/** Claims about replication with one leader or several. */
import {
  type Claim,
  example,
  FOLKLORE,
  holds,
  limits,
  paraphrase,
  repairs,
  requires,
  supports,
  violated,
} from '../claim.js'
import { FENCED_FAILOVER, readRequest, writeRequest } from '../workloads.js'

const NO_LOSS = 'no acknowledged write is lost'
const NO_SILENT_LOSS = 'no acknowledged write is lost silently'
const ALL_SHOWN = 'every replica shows every accepted update in the end'
const REMOTE_APPLY = {
  servers: 2,
  sessions: null,
  synchronousCommit: 'remote_apply',
  synchronousStandbys: { method: 'FIRST', count: 1, names: ['server2'] },
  clients: [[writeRequest('server1', 1, { key: 'x' }), readRequest('server2', { key: 'x' })]],
}

export const replicationClaims: readonly Claim[] = [
  {
    id: 'rep-1',
    topic: 'replication',
    says: 'Follower reads can be stale; sending a read to the leader avoids that.',
    origin: paraphrase('replication'),
    systems: ['PostgreSQL'],
    happens:
      'A leader that has been replaced does not know it yet. It keeps answering from its old data while the new leader takes writes.',
    advice:
      'Fence the old leader before promoting a new one. A primary that restarts can still show a commit that the failover then discards.',
    evidence: [
      example(
        supports(
          'A write on the primary, then a read on a standby',
          violated('standby-reads', 'read-your-writes', { config: 'sticky' }),
        ),
      ),
      supports('The primary never changes', holds('standby-reads', 'linearizable', { config: 'sticky-primary' })),
      requires(
        'fencing of the old primary',
        'Failover leaves the old primary running',
        violated('streaming-replication', 'linearizable', { config: 'synchronous' }),
      ),
      requires(
        'a primary that does not restart before the failover',
        'The primary restarts, answers a read, and is then fenced',
        violated('streaming-replication', 'linearizable', {
          config: FENCED_FAILOVER,
          faults: { crash: 1, restart: 1 },
          exhaust: true,
        }),
      ),
      repairs('The old primary is fenced first', holds('streaming-replication', 'linearizable', { config: 'fenced' })),
    ],
  },
  {
    id: 'n-10',
    topic: 'replication',
    says: 'Synchronous replication is a remedy for stale reads from followers.',
    origin: paraphrase('replication'),
    systems: ['PostgreSQL'],
    isPopular: true,
    happens:
      'With `synchronous_commit=on`, a commit waits until the standby has stored the WAL record, not until it has replayed it. A query on the standby can miss a write that was just acknowledged.',
    advice:
      'Set `synchronous_commit=remote_apply` and read only from standbys that the commit waits for, or read from the primary.',
    evidence: [
      requires(
        '`synchronous_commit=remote_apply`',
        '`synchronous_commit=on`',
        violated('standby-reads', 'read-your-writes', { config: 'synchronous-reads' }),
      ),
      supports(
        '`synchronous_commit=remote_apply`',
        holds('standby-reads', 'read-your-writes', { config: 'remote-apply' }),
      ),
      requires(
        'a wait that is never cancelled',
        '`remote_apply`, and the wait is cancelled',
        violated('standby-reads', 'read-your-writes', { config: { ...REMOTE_APPLY, cancels: true } }),
      ),
      limits(
        '`remote_apply`, and the standby restarts',
        violated('standby-reads', 'read-your-writes', { config: REMOTE_APPLY, faults: { crash: 1, restart: 1 } }),
      ),
    ],
  },
  {
    id: 'rep-2',
    topic: 'replication',
    says: 'Failover can lose acknowledged writes with asynchronous replication, but not with synchronous.',
    origin: FOLKLORE,
    systems: ['PostgreSQL', 'MySQL', 'Redis Sentinel'],
    includes: [
      'streaming-replication',
      'semi-synchronous',
      'streaming-replication.synchronousCommit',
      'semi-synchronous.semiSync',
    ],
    happens:
      'Synchronous replication protects a write only if the commit keeps waiting. PostgreSQL reports success when the wait is cancelled, and MySQL falls back to asynchronous replication after a timeout. A standby that did not confirm the commit may lack it.',
    advice:
      'Treat a commit with a cancellation warning as unconfirmed, and promote the standby that is furthest ahead. In MySQL, set the semi-synchronous timeout so high that it never expires.',
    evidence: [
      supports('PostgreSQL, asynchronous', violated('streaming-replication', NO_LOSS, { config: 'asynchronous' })),
      supports('Redis Sentinel', violated('sentinel-failover', NO_LOSS, { config: 'asynchronous' })),
      supports('PostgreSQL, synchronous', holds('streaming-replication', NO_LOSS, { config: 'synchronous' })),
      supports('MySQL, semi-synchronous', holds('semi-synchronous', NO_LOSS, { config: 'after-sync' })),
      requires(
        'a wait that is never cancelled',
        'PostgreSQL, and the wait is cancelled',
        violated('streaming-replication', NO_LOSS, { config: 'cancelled-wait' }),
      ),
      requires(
        'a wait that never times out',
        'MySQL, and the wait times out',
        violated('semi-synchronous', NO_LOSS, { config: 'timed-out' }),
      ),
      requires(
        'promotion of the standby that confirmed the commit',
        'PostgreSQL, and another standby is promoted',
        violated('streaming-replication', NO_LOSS, { config: 'other-standby' }),
      ),
    ],
  },
  {
    id: 'rep-3',
    topic: 'replication',
    says: 'With several leaders, last-write-wins silently discards acknowledged writes.',
    origin: paraphrase('replication'),
    systems: ['multi-leader stores'],
    happens:
      'Two leaders each acknowledge a write to the same key, and only the higher timestamp survives. With skewed clocks, that can be the earlier write.',
    advice: 'Give each key one leader, or keep conflicting versions and merge them.',
    evidence: [
      example(
        supports(
          'Two leaders accept concurrent writes',
          violated('multi-leader', NO_SILENT_LOSS, { config: 'last-write-wins' }),
        ),
      ),
      supports(
        'Their clocks differ',
        violated('multi-leader', 'a write prevails over what its client had read', {
          config: 'last-write-wins-skewed',
        }),
      ),
    ],
  },
  {
    id: 'rep-3b',
    topic: 'replication',
    says: 'Last-write-wins is safe if each key has a single writer.',
    origin: paraphrase('replication'),
    systems: ['multi-leader stores'],
    happens:
      'Only while its timestamps increase. After the clock steps back, a newer write loses against an older one.',
    advice: 'Use a version counter, or never issue a timestamp below the previous one.',
    evidence: [
      supports('One writer, a steady clock', holds('multi-leader', NO_SILENT_LOSS, { config: 'one-writer' })),
      requires(
        'timestamps that only increase',
        'The clock steps back',
        violated('multi-leader', NO_SILENT_LOSS, { config: 'one-writer-clock-back' }),
      ),
    ],
  },
  {
    id: 'rep-4',
    topic: 'replication',
    says: 'CRDTs resolve concurrent writes without losing any.',
    origin: FOLKLORE,
    systems: ['CRDTs'],
    includes: ['crdt-state'],
    happens:
      'CRDTs guarantee convergence, and some converge by dropping updates. An LWW register keeps one of two concurrent writes; a 2P-set ignores an element that is added again after its removal.',
    advice: 'Choose a type whose merge rule fits the data: a counter, an OR-set, or a multi-value register.',
    evidence: [
      supports('An OR-set', holds('crdt-state', ALL_SHOWN, { config: 'or-set' })),
      supports('A PN-counter', holds('crdt-state', ALL_SHOWN, { config: 'pn-counter' })),
      requires(
        'a type whose merge keeps every update',
        'An LWW register',
        violated('crdt-state', 'no-lost-updates in the end', { config: 'lww-register' }),
      ),
      requires(
        'a type whose merge keeps every update',
        'A 2P-set',
        violated('crdt-state', 'no-lost-updates in the end', { config: '2p-set' }),
      ),
    ],
  },
]
