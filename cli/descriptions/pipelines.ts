/** Descriptions of the models of sinks, streams and batch jobs, and of clocks, shards and caches. */
import type { Descriptions } from './description.js'

export const pipelinesDescriptions: Descriptions = {
  'idempotent-sink': {
    roles: {
      broker: "Serves a log of orders, and stores the group's `committed` offset.",
      consumer:
        'Fetches the record at its `offset`, writes it to the sink, and commits. After a crash it resumes from the ' +
        'committed offset, so it may write a record again.',
      run: 'A batch job that sends its report until the sink acknowledges it.',
      sink:
        'Ignores repeats in three ways: `orders` by their id, `dailyCount` by the offset stored with it, and ' +
        '`orderCount` by the run number in `writtenByRun`.',
    },
    rules: {
      steps: 'the order in which the consumer writes a record and commits its offset',
    },
    leftOut:
      'record batches, rebalancing and multiple partitions, how a run computes its result; connections (a response ' +
      'can reach a consumer that has restarted since the request); durations (a key may expire at any moment).',
  },
  'upsert-sink': {
    roles: {
      source: 'Appends upserts and deletes to its `log`, each with a version.',
      writer:
        'Fetches changes from its `position`, and writes the `pending` batches one at a time. After a crash it ' +
        'resumes from its `committed` offset, with a higher `epoch`.',
      table:
        'Merges each batch into `rows`. It can skip writes by a stored `epoch` or `offset`, and may report an error ' +
        'before or after a write.',
    },
    rules: {
      supersedes: 'whether a change replaces an earlier one for its key',
      reduce: 'which of the fetched changes are written',
      offsetToCommit: 'the offset that the writer commits',
      afterError: 'the batches that are left after a failed write',
      isApplied: 'whether a table that stores its offset skips a batch',
    },
    differs:
      "The first configuration, `tombstones`, passes because a deleted row keeps its version. Neither Debezium's " +
      'JDBC sink nor a copy-on-write table of Hudi does that. They are represented by `fenced` and ' +
      "`fenced-versions`, because they write in transactions or commits. A crashed writer's late write, as in " +
      '`overwrite` and `versions`, needs a sink whose statements commit by themselves.',
    leftOut:
      'the initial snapshot; partial updates, changes of a key or the schema, and repeated values or versions; ' +
      'transactions of the source; several partitions or writers; the removal of old tombstones; a batch that is ' +
      'applied in part; checkpoint barriers (see `stream-checkpoints`).',
  },
  'consumer-group': {
    leftOut:
      'batches (each record is processed and committed separately); heartbeats without information; the group ' +
      'leader (the coordinator computes the assignment); member ids (names and generations identify members); ' +
      'per-partition transaction markers; incremental rebalancing; broker replication.',
  },
  'kafka-retention': {
    leftOut:
      'rebalances, and a crash between processing a record and committing it (see `consumer-group`); compaction; ' +
      '`auto.offset.reset=by_duration`; replication.',
  },
  'kafka-transactions': {
    leftOut:
      'several producers with one id, transaction timeouts and offsets (see `consumer-group`); replication and ' +
      'failover; overflow of the epoch; consumers, whose view the properties compute from the logs.',
  },
  'stream-checkpoints': {
    roles: {
      coordinator: 'Starts checkpoints, and restarts the job from the last `complete` one.',
      source: 'Reads a partition from its `offset`, and emits barriers.',
      operator:
        'Keeps `counts`, aligns barriers, and commits its `pending` transactions when their checkpoint completes.',
      table: 'Holds the visible `counts` and the `open` transactions. It does not roll back with the job.',
    },
    rules: {
      behindBarrier: 'whether orders behind a barrier are held back',
      snapshotsGoTo: 'where snapshots are stored',
      commitsWhen: 'when a transaction is committed',
      afterFailedPrecommit: 'what follows a failed pre-commit',
      recovered: 'the transactions that are committed after a restart',
      restoreFrom: 'the checkpoint from which the job restarts',
    },
    leftOut:
      'chains of operators, unaligned checkpoints with channel state, incremental snapshots; concurrent ' +
      'checkpoints; transaction timeouts while the job runs, because the timeout exceeds the checkpoint interval; ' +
      'coordinator failures; errors of other writes. A failed commit of an expired transaction is ignored, as in ' +
      "Flink's sink.",
  },
  'output-committer': {
    leftOut:
      'multiple stages; multiple files per attempt; non-atomic renames, as on object stores; leftovers of a failed ' +
      'driver.',
  },
  'daily-revenue': {
    leftOut:
      'scale; batches; refunds; the group membership protocol (see `consumer-group`); pipelines that checkpoint ' +
      'their own state (see `stream-checkpoints`). Without heartbeats, an evicted worker that owns no partition ' +
      'never learns of its eviction.',
  },
  'micro-batches': {
    leftOut: 'executors, aggregation state, rate limits, retention, two drivers at once.',
  },
  'shuffle-recovery': {
    leftOut:
      'longer lineages, the limit on attempts, speculation (see `output-committer`), decommissioning, and any ' +
      'detection of changed output at run time.',
  },
  'polled-source': {
    leftOut: 'updates, deletes, id wraparound, failures of the poller (see `idempotent-sink`).',
  },
  watermarks: {
    leftOut: 'keys, sliding and session windows, side outputs, failures (see `stream-checkpoints`).',
  },
  'event-order': {
    leftOut: 'concurrent events, which only vector clocks recognise; retries and failures (see `kafka-replication`).',
  },
  resharding: {
    leftOut: 'other ranges, updates and deletes, aborted moves, cleaning up the old copy.',
  },
  'dns-cache': {
    leftOut: 'delegation, secondary servers, negative caching, serving stale data, eviction, open connections.',
  },
}
