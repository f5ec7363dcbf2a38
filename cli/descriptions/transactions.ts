/** Descriptions of the models of commit protocols, isolation and sagas. */
import type { Descriptions } from './description.js'

export const transactionsDescriptions: Descriptions = {
  'two-phase-commit': {
    roles: {
      coordinator:
        'Asks every participant to prepare, collects the votes in `yes`, and announces its `decision`: commit only ' +
        'if all voted yes. Until then, it may abort.',
      participant:
        'Stores its `vote` before it answers. After a yes it is prepared, and polls the coordinator until it learns ' +
        'the `decision`.',
    },
    leftOut:
      "presumed abort, log truncation, more than one transaction per run; each participant's willingness to commit " +
      'is fixed by the configuration.',
  },
  'xa-commit': {
    roles: {
      coordinator:
        'Prepares all branches, writes the commit record to its `log`, and calls the `unfinished` branches until ' +
        'they reply. Its `report` is what an operator sees.',
      participant:
        'Holds one branch, whose `status` says what became of the data. It only answers calls, and any of them may ' +
        'fail.',
    },
    rules: {
      isVeto: 'whether a vote forces an abort',
      needsDecision: 'whether a branch with this vote is sent the decision',
      afterLogError: 'what follows a failed write of the commit record',
      afterReply: 'whether a reply in phase two ends the branch, is retried, or needs an operator',
      isOrphan: 'whether a scan rolls back a prepared branch',
      codeFor: 'the code by which a driver reports a problem',
      rollsBackUnprepared: 'whether a rollback that overtakes the prepare ends the branch',
    },
    differs:
      "No configuration that passes is Narayana's design. After a failed write of the commit record, the " +
      'coordinator reads its log, where Narayana aborts, as the planted bug `aborts-after-log-error` does (see ' +
      'dotnet/orleans#10123). An unknown branch always counts as finished, which Narayana allows for a commit only ' +
      'in recovery. A branch that voted no is sent a rollback, which Narayana omits after an XA_RB* code. Branches ' +
      "are called in parallel, and the client waits for all of phase two. With `recovery: 'log'`, as in most " +
      "configurations, a begin record replaces Narayana's scans.",
    leftOut:
      'more than one transaction per run, one-phase commit, heuristic decisions of participants, subordinate ' +
      'coordinators, a standby that takes over the log, and the timeout that ends a branch which is never prepared.',
  },
  'snapshot-isolation': {
    roles: {
      session:
        'Executes the transaction in `running`. It reads from a snapshot, and buffers its writes until the commit.',
      database: 'Keeps all `versions` of each key, and checks a commit against the `committed` transactions.',
    },
    rules: {
      readTime: 'the timestamp at which a read executes',
      commits: "how a transaction's writes are divided into commits",
      clashes: 'the keys on which two concurrent transactions conflict',
      trackedKeys: 'the keys that a range read adds to the read set',
      remembered: 'the read set that is kept after a commit',
      watched: 'the transactions that are checked for dangerous conflicts',
    },
    differs: 'Conflicts are checked at commit time, not at each step, so some are detected later.',
    leftOut:
      'locks (a write-write conflict is detected at the second commit), predicates on values, updates and deletes ' +
      'of rows, garbage collection of versions and read sets, idle transactions (the first request takes the ' +
      'snapshot, as in PostgreSQL).',
  },
  'optimistic-commit': {
    leftOut:
      'data files (those of a failed commit are garbage), log checkpoints, schema and metadata changes, predicates ' +
      "finer than a partition, reading a transaction's own writes (it reads first). Listing and fetching the log " +
      'are one request.',
  },
  spanner: {
    leftOut:
      'Paxos, leader leases and reads at followers (a group is one node); shared locks; wound-wait and aborts (a ' +
      'transaction visits the groups in a fixed order, and reads as it prepares); LastTS(); schema changes.',
  },
  cockroachdb: {
    leftOut:
      'Raft, lease transfers and follower reads (a range is one node); read refreshes (a pushed transaction that ' +
      'has read fails); observed timestamps of other nodes; transaction records, pushes by readers and deadlock ' +
      'detection (transactions that wait for each other stay pending); parallel commits; the shutdown of a node ' +
      'that detects its offset.',
  },
  citus: {
    roles: {
      coordinator:
        'Runs each transaction on the workers. If it writes to several, it prepares them, adds to its commit ' +
        '`records`, and commits on each. Recovery commits the prepared transactions that have a record, and rolls ' +
        'back the others.',
      worker:
        'Holds the committed `rows` of its shard, and its `prepared` transactions. A read does not wait for those.',
    },
    rules: {
      recoverySkipsActive: 'whether recovery leaves transactions that are still in progress alone',
    },
    leftOut:
      'reference tables, shard moves, standbys, queries from any node, the deletion of commit records, statement ' +
      'timeouts, and deadlock detection (workers are prepared in a fixed order). A transaction is one SELECT ' +
      'followed by its updates, which travel with PREPARE TRANSACTION.',
  },
  'iceberg-catalog': {
    leftOut:
      'manifests, snapshot expiry, compaction, schema changes, catalog locks, the limit on retries, and predicates ' +
      'finer than a partition (a key). A transaction that reads a partition and appends to it rewrites it; other ' +
      "appends add rows. Spark's cache of tables. The object store is part of the catalog node, and a rejected swap " +
      'returns the current metadata.',
  },
  snowflake: {
    leftOut:
      'UPDATE, DELETE and MERGE with their table locks (an append is an INSERT), hybrid tables, Time Travel, ' +
      'replication, and sessions that start later (both are open from the start).',
  },
  bigquery: {
    leftOut:
      'the queueing of DML outside transactions, streaming inserts, external tables, cached results, replication.',
  },
  'order-saga': {
    roles: {
      order:
        'Stores `orders`, follows them through the events of the other services, and confirms or cancels them. Like ' +
        'the next three, it can publish through an `outbox`.',
      payment: "Charges and refunds the customer's `wallet`, and records `payments`.",
      inventory: 'Reserves and releases items of its `stock`, and records `reservations`.',
      logistics: 'Looks for a delivery partner, and records `deliveries`. It is the last step that can fail.',
      notification: 'Records in `told` what the customer has heard.',
      kafka: 'Receives the events to which no service subscribes.',
      topic:
        'With `topics`, each publisher has one. It passes every event on to its subscribers, and acknowledges it to ' +
        'the relay, which only then deletes the row.',
    },
    leftOut: "Kafka's log internals; per-item amounts; cancellation by customers; failed notifications.",
  },
  'orchestrated-saga': {
    roles: {
      orchestrator:
        'Writes each step to its `log`, and then commands a service until it replies. After a failure or a crash, ' +
        'it continues or compensates, from the log alone.',
      payment:
        "Charges and refunds the customer's `wallet`, and records `charges`. Like the other services, it ignores a " +
        'repeated command, and rejects a step whose compensation came first.',
      restaurant: 'Keeps the `tickets` of orders.',
      logistics: 'Keeps the `assignments` of delivery partners.',
    },
    rules: {
      firstOf: 'which of the outstanding compensations runs next',
    },
    leftOut:
      'several sagas in one orchestrator process (each has its own node and log); save-points other than after each ' +
      'step; backoff between attempts; a compensation that fails permanently.',
  },
  wallet: {
    leftOut: 'the bank, except in the ledger; spending; leader failure (see the replicated stores).',
  },
  'wallet-balance': {
    leftOut:
      'the payment, which needs an idempotency key however the balance is written (see `wallet`); spending; ' +
      'failures.',
  },
}
