/** Claims about consistency models and isolation. */
import {
  type Claim,
  example,
  explains,
  FOLKLORE,
  holds,
  limits,
  paraphrase,
  refutes,
  repairs,
  requires,
  supports,
  violated,
} from '../claim.js'
import { CASSANDRA_ONE, writeRequest } from '../workloads.js'

const RESTART = { crash: 1, restart: 1 }
const ONCE = 'nobody tops up twice'

export const consistencyClaims: readonly Claim[] = [
  {
    id: 'con-1',
    topic: 'consistency',
    says: 'With eventually consistent reads, a user sees the old balance, retries, and tops up twice.',
    origin: paraphrase('consistency'),
    systems: ['wallets'],
    happens:
      'The top-up succeeds on one replica and the balance is read from another. The user concludes that it failed.',
    advice: 'Read the balance from the leader, and reuse one idempotency key for all attempts.',
    evidence: [
      example(supports('Any replica answers', violated('wallet', ONCE, { config: 'any-replica' }))),
      repairs('The leader answers', holds('wallet', ONCE, { config: 'linearizable' })),
    ],
  },
  {
    id: 'n-4',
    topic: 'consistency',
    says: 'Strongly consistent reads are enough to prevent a double top-up.',
    origin: FOLKLORE,
    systems: ['wallets'],
    isPopular: true,
    happens:
      'The top-up is slow, so the app stops waiting and reads the balance. The old balance is the correct answer, because the top-up has not arrived yet. The user tries again, and both attempts succeed.',
    advice: 'Create an idempotency key when the user decides to pay, and send the same key with every attempt.',
    evidence: [
      refutes(
        'Linearizable reads, and a slow request',
        violated('wallet', ONCE, { config: 'linearizable-slow-answer' }),
      ),
      repairs('All attempts share an idempotency key', holds('wallet', ONCE, { config: 'linearizable-with-key' })),
    ],
  },
  {
    id: 'con-2',
    topic: 'consistency',
    says: 'Synchronous PostgreSQL, ZooKeeper and etcd return the latest write, whichever node you ask.',
    origin: paraphrase('consistency'),
    systems: ['PostgreSQL', 'ZooKeeper', 'etcd'],
    isPopular: true,
    happens:
      'Of the three, only etcd does by default, because each read is confirmed by a quorum. A ZooKeeper server answers from its own copy. A synchronous standby confirms a write before replaying it, so it can return the old value; with `remote_apply`, one standby can show the new value before another.',
    advice:
      'Send reads that must be linearizable to a fenced primary, and fail over instead of restarting it. In etcd, keep the default read mode.',
    evidence: [
      refutes(
        'Reads from a synchronous standby',
        violated('standby-reads', 'linearizable', { config: 'synchronous-reads' }),
      ),
      refutes('The same with `remote_apply`', violated('standby-reads', 'linearizable', { config: 'remote-apply' })),
      refutes('Reads from a ZooKeeper follower', violated('zookeeper', 'linearizable', { config: 'follower-reads' })),
      supports('Default reads from any etcd member', holds('etcd', 'linearizable', { config: 'failover' })),
      explains('Serializable reads from etcd', violated('etcd', 'linearizable', { config: 'serializable' })),
    ],
  },
  {
    id: 'con-3',
    topic: 'consistency',
    says: 'Serializable transactions cannot interfere with each other.',
    origin: paraphrase('consistency'),
    systems: ['serializable snapshot isolation', 'Delta Lake'],
    includes: [
      'snapshot-isolation',
      'snapshot-isolation.isolation',
      'optimistic-commit',
      'optimistic-commit.isolation',
      'optimistic-commit.listing',
      'optimistic-commit.puts',
    ],
    happens:
      'Serializable snapshot isolation aborts transactions that could form a cycle. Plain snapshot isolation, which PostgreSQL calls REPEATABLE READ, allows write skew.',
    advice: 'Ask for SERIALIZABLE explicitly, and retry transactions that fail with a serialization error.',
    evidence: [
      supports(
        'Serializable snapshot isolation',
        holds('snapshot-isolation', 'strict-serializable', { config: 'serializable-busy' }),
      ),
      explains('Plain snapshot isolation', violated('snapshot-isolation', 'serializable', { config: 'write-skew' })),
      supports(
        'Delta Lake at the level `Serializable`',
        holds('optimistic-commit', 'strict-serializable', { config: 'updates' }),
      ),
    ],
    open: "For PostgreSQL, the check covers the published algorithm, serializable snapshot isolation, and not PostgreSQL's implementation of it.",
  },
  {
    id: 'con-4',
    topic: 'consistency',
    says: 'Routing a session to the node that took its write gives read-your-writes.',
    origin: paraphrase('consistency'),
    systems: ['PostgreSQL', 'Cassandra'],
    includes: ['cassandra-store', 'standby-reads'],
    happens:
      'It does until that node fails. The session then moves to a replica that may never have received the write.',
    advice:
      'Carry the position of the last write in the session, including its timeline, and refuse replicas that lack it.',
    evidence: [
      example(
        supports(
          'A Cassandra session stays on one replica, at level ONE',
          holds('cassandra-store', 'read-your-writes', { config: 'one-split' }),
        ),
      ),
      supports(
        'The session stays on the primary',
        holds('standby-reads', 'read-your-writes', { config: 'sticky-primary' }),
      ),
      limits('The primary fails over', violated('standby-reads', 'read-your-writes', { config: 'sticky-failover' })),
      explains(
        'The session carries only an LSN',
        violated('standby-reads', 'read-your-writes', { config: 'lsn-token-failover' }),
      ),
      repairs(
        'The session carries timeline and LSN',
        holds('standby-reads', 'read-your-writes', { config: 'timeline-token-failover' }),
      ),
    ],
  },
  {
    id: 'con-5',
    topic: 'consistency',
    says: 'A session that stays on one replica never reads older data than it read before.',
    origin: FOLKLORE,
    systems: ['PostgreSQL'],
    happens:
      'A running replica only moves forward. After a crash, a PostgreSQL standby accepts queries as soon as its data files are consistent, which can be before it has replayed what it had already shown. A load balancer can also send the next read to a replica that is further behind.',
    advice: 'Let each session carry the position of its last read, and wait until the replica has replayed it.',
    evidence: [
      supports('Each session stays on one standby', holds('standby-reads', 'monotonic-reads', { config: 'sticky' })),
      limits(
        'The standby crashes and restarts',
        violated('standby-reads', 'monotonic-reads', { config: 'sticky', faults: RESTART, exhaust: true }),
      ),
      repairs(
        'The session carries an LSN, and a server restarts',
        holds('standby-reads', 'monotonic-reads', { config: 'lsn-token', faults: RESTART }),
      ),
      explains('Reads go round robin', violated('standby-reads', 'monotonic-reads', { config: 'round-robin' })),
    ],
  },
  {
    id: 'con-6',
    topic: 'consistency',
    says: 'If writes stop, all replicas eventually hold the same value.',
    origin: paraphrase('consistency'),
    systems: ['Cassandra'],
    happens:
      'Hints and repair deliver the writes that a replica missed, and every replica picks the same winner, also between equal timestamps. Without them, a replica that misses a write stays stale.',
    advice: 'Run anti-entropy repair regularly.',
    evidence: [
      supports(
        'Level ONE with repair, after a partition',
        holds('cassandra-store', 'all replicas hold the same', { config: 'one-healed' }),
      ),
      requires(
        'hints or anti-entropy repair',
        'A write is lost on its way to a replica, and nothing repairs it',
        violated('cassandra-store', 'all replicas hold the same', {
          config: { ...CASSANDRA_ONE, clients: [[writeRequest('replica1', 1)]] },
          faults: { loss: 1 },
        }),
      ),
      requires(
        'a tie-break between equal timestamps',
        'Equal timestamps have no tie-break',
        violated('cassandra-store/no-tie-break', 'all replicas hold the same'),
      ),
    ],
  },
  {
    id: 'con-7',
    topic: 'consistency',
    says: 'Consistency is one scale: linearizable, serializable, read-your-writes, monotonic reads, eventual.',
    origin: paraphrase('summary'),
    systems: ['quorum stores', 'PostgreSQL', 'Delta Lake'],
    isPopular: true,
    happens:
      'The models form a partial order. One system gives read-your-writes without monotonic reads, another the reverse. A serializable store may serve an old snapshot.',
    advice: 'List the guarantees that you need and check each one, instead of picking a point on a scale.',
    evidence: [
      explains(
        'A quorum store in which a write times out',
        holds('quorum-store', 'read-your-writes', { config: 'majority-timed-out-write' }),
      ),
      refutes(
        'A quorum store that gives read-your-writes',
        violated('quorum-store', 'monotonic-reads', { config: 'majority-timed-out-write' }),
      ),
      explains('Each session reads from one standby', holds('standby-reads', 'monotonic-reads', { config: 'sticky' })),
      explains('The same sessions', violated('standby-reads', 'read-your-writes', { config: 'sticky' })),
      explains(
        'A table whose log listing lags',
        holds('optimistic-commit', 'serializable', { config: 'eventual-listing' }),
      ),
      explains('The same table', violated('optimistic-commit', 'strict-serializable', { config: 'eventual-listing' })),
    ],
    open: 'Models of single objects and of transactions are compared separately, not in one order.',
  },
]
