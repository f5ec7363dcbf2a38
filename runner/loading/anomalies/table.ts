/**
 * The anomalies that people ask for by name, each with the checks that show it.
 *
 * Searching the suites' prose cannot replace this table. "Split brain" occurs in no suite, and a sentence that mentions an
 * anomaly may say that it is prevented. A check belongs here only if its counterexample is an instance of the anomaly.
 */

/** A planted bug as `model/bug`, or a model with a configuration and the title of a property that it violates. */
export type AnomalyCheck = string | readonly [model: string, config: string, property: string]

export interface ListedAnomaly {
  readonly name: string
  /** Word order, separators, case and plurals need no alias. */
  readonly aliases: readonly string[]
  readonly definition: string
  /** The clearest is first. */
  readonly checks: readonly AnomalyCheck[]
}

const WRITE_LOST = 'no acknowledged write is lost'

export const LISTED_ANOMALIES: readonly ListedAnomaly[] = [
  {
    name: 'stale-read',
    aliases: ['stale', 'staleness', 'stale-data', 'stale-value', 'outdated-read', 'read-after-write'],
    definition: 'A read misses a write that was acknowledged before the read began.',
    checks: [
      ['standby-reads', 'sticky', 'read-your-writes'],
      ['quorum-store', 'weak', 'read-your-writes'],
      ['etcd', 'serializable', 'linearizable'],
      ['zookeeper', 'follower-reads', 'linearizable'],
      'raft/reads-without-asking',
    ],
  },
  {
    name: 'non-monotonic-read',
    aliases: ['time-travel', 'read-inversion', 'new-old-inversion'],
    definition: 'A read returns an older value than an earlier read did.',
    checks: [
      ['standby-reads', 'round-robin', 'monotonic-reads'],
      ['quorum-store', 'majority', 'monotonic-reads'],
    ],
  },
  {
    name: 'dirty-read',
    aliases: ['aborted-read', 'G1a', 'P1'],
    definition: 'A read returns a write that is not committed, or is later undone.',
    checks: [
      ['kafka-transactions', 'read-uncommitted', 'no record of an aborted transaction is read'],
      ['consumer-group', 'read-uncommitted', 'readers see only committed output'],
      ['replica-set', 'w1', 'no value that a client has read is rolled back'],
    ],
  },
  {
    name: 'split-brain',
    aliases: ['two-leaders', 'two-masters', 'two-primaries', 'dual-leader', 'dual-master', 'dual-primary'],
    definition: 'Two nodes act as the leader at the same time.',
    checks: [
      ['sentinel-failover', 'asynchronous', 'at most one master accepts writes'],
      ['streaming-replication', 'asynchronous', 'at most one server accepts writes'],
      ['scheduler-lock', 'kubernetes-paused', 'at most one scheduler is in the critical section'],
      'raft/half-is-enough',
    ],
  },
  {
    name: 'zombie-writer',
    aliases: ['zombie', 'zombie-write', 'zombie-consumer', 'unfenced-write'],
    definition: 'A node that has been replaced still writes.',
    checks: [
      ['consumer-group', 'upsert', 'an evicted consumer is fenced once its successor writes'],
      ['sentinel-failover', 'unfenced-storage', 'storage rejects writes from a deposed master'],
    ],
  },
  {
    name: 'data-loss',
    aliases: ['loss', 'lost-data', 'lost-write', 'write-loss', 'lost-record', 'lost-message', 'message-loss'],
    definition: 'An acknowledged write disappears, or a record is never processed.',
    checks: [
      ['kafka-replication', 'acks-1', 'no acknowledged record is lost'],
      ['streaming-replication', 'asynchronous', WRITE_LOST],
      ['semi-synchronous', 'asynchronous', WRITE_LOST],
      ['sentinel-failover', 'asynchronous', WRITE_LOST],
      ['consumer-group', 'auto-commit', 'no record is lost'],
    ],
  },
  {
    name: 'duplicate',
    aliases: [
      'duplication',
      'duplicated',
      'duplicate-message',
      'duplicate-record',
      'duplicate-delivery',
      'duplicate-write',
      'double-processing',
      'double-counting',
      'double-charge',
      'exactly-once',
    ],
    definition: 'One request or record takes effect twice.',
    checks: [
      ['kafka-replication', 'retries', 'no record is stored twice'],
      ['consumer-group', 'insert', 'no record is applied twice'],
      ['micro-batches', 'foreach-append', 'no record is written twice'],
      'order-saga/charge-without-key',
    ],
  },
  {
    name: 'reordering',
    aliases: ['reorder', 'reordered', 'out-of-order', 'message-reordering', 'out-of-order-message'],
    definition: 'Records are stored or sorted in another order than the one in which they happened.',
    checks: [
      ['kafka-replication', 'several-in-flight', "a producer's records are stored in the order sent"],
      ['event-order', 'timestamp', 'an event is ordered after the event that caused it'],
    ],
  },
  {
    name: 'dual-write',
    aliases: [],
    definition: 'A service writes to two systems without a common transaction, and only one write takes effect.',
    checks: [['order-saga', 'dual-write', 'no order is stuck'], 'order-saga/no-outbox'],
  },
  {
    name: 'partial-broadcast',
    aliases: ['incomplete-broadcast', 'partial-send'],
    definition: 'A node crashes when its message has reached only some of its peers.',
    checks: [['multi-leader', 'all-to-all-broken', 'all live leaders eventually converge']],
  },
  {
    name: 'lost-update',
    aliases: ['P4'],
    definition: 'Two clients update the same value, and one overwrites the update of the other without having seen it.',
    checks: [
      'snapshot-isolation/last-committer-wins',
      ['wallet-balance', 'two-top-ups', 'no confirmed top-up is lost'],
      ['zookeeper-lock', 'session-expiry', 'no update is lost'],
    ],
  },
  {
    name: 'write-skew',
    aliases: ['A5B', 'G2-item'],
    definition: 'Each of two transactions reads what the other writes, and both commit.',
    checks: [
      ['snapshot-isolation', 'write-skew', 'serializable'],
      ['bigquery', 'write-skew', 'serializable'],
      ['iceberg-catalog', 'snapshot', 'serializable'],
    ],
  },
  {
    name: 'read-skew',
    aliases: ['A5A', 'fractured-read', 'torn-read', 'non-repeatable-read'],
    definition: 'A transaction sees some writes of another, but not all.',
    checks: [
      ['citus', 'concurrent-reader', 'read-atomic'],
      ['snowflake', 'two-statements', 'read-atomic'],
    ],
  },
  {
    name: 'phantom',
    aliases: ['phantom-read', 'P3', 'double-booking'],
    definition: 'A transaction reads a range of rows, and misses a row that another inserts into it.',
    checks: [['snapshot-isolation', 'double-booking', 'serializable'], 'snapshot-isolation/tracks-only-existing-rows'],
  },
  {
    name: 'long-fork',
    aliases: [],
    definition: 'Two readers see two commits in opposite orders.',
    checks: [['commit-visibility', 'long-fork', 'prefix']],
  },
  {
    name: 'resurrection',
    aliases: ['resurrected', 'data-resurrection', 'resurrected-data', 'resurrected-delete', 'zombie-data'],
    definition: 'A deleted value comes back.',
    checks: [
      ['cassandra-store', 'deletion-outage', 'a deleted value never reappears'],
      ['dynamo-store', 'cart-removal', 'a removed item never reappears'],
    ],
  },
  {
    name: 'divergence',
    aliases: ['diverge', 'diverged', 'replica-divergence', 'divergent-replicas'],
    definition: 'Replicas end with different values.',
    checks: [['quorum-store', 'lost-store', 'all live replicas eventually converge'], 'multi-leader/no-tie-break'],
  },
  {
    name: 'stuck-transaction',
    aliases: ['blocking', 'blocked-transaction', 'hanging-transaction', 'in-doubt', 'in-doubt-transaction'],
    definition: 'A transaction is neither committed nor aborted.',
    checks: [
      ['two-phase-commit', 'coordinator-lost', 'every participant that voted yes learns the decision'],
      ['kafka-transactions', 'hanging', 'no transaction hangs'],
    ],
  },
  {
    name: 'deadlock',
    aliases: [],
    definition: 'A node waits for something that its own waiting prevents.',
    checks: ['zookeeper-lock/creates-again'],
  },
  {
    name: 'livelock',
    aliases: ['split-vote'],
    definition: 'Nodes keep taking steps, but make no progress.',
    checks: [['raft', 'duel', 'a leader is eventually elected, for any timing of timeouts']],
  },
]
