/** Claims about delivery guarantees and idempotence. */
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

const NOT_TWICE = 'no record takes effect twice'
const NEVER_OLDER = 'the report is never older than an acknowledged run'
const COUNTED_ONCE = 'no order is counted twice in the table'

export const deliveryClaims: readonly Claim[] = [
  {
    id: 'n-23',
    topic: 'delivery',
    says: 'A Kafka consumer can see the same event twice.',
    origin: paraphrase('introduction'),
    systems: ['Kafka'],
    happens:
      'Processing a record and committing its offset are two steps. After a crash or a rebalance between them, the record is delivered again.',
    advice: 'Make the effect idempotent, or commit it in one transaction with the offset.',
    evidence: [
      supports('The consumer inserts a row, then commits', violated('consumer-group', NOT_TWICE, { config: 'insert' })),
    ],
  },
  {
    id: 'del-3',
    topic: 'delivery',
    says: 'At-least-once delivery and an idempotent consumer add up to exactly-once.',
    origin: paraphrase('scenarios'),
    systems: ['Kafka'],
    includes: [
      'consumer-group/commit-before-effect',
      'consumer-group/offset-outside-transaction',
      'consumer-group.autoOffsetReset',
    ],
    isPopular: true,
    happens:
      'Idempotence covers repeating a write, not repeating it late. A consumer that was dropped from its group can wake up and overwrite what its successor wrote.',
    advice: 'Have the sink reject writes from an older generation or offset, and commit offsets only after the write.',
    evidence: [
      supports(
        'Upserts, with old consumers fenced',
        holds('consumer-group', 'the result equals that of a run without failures', { config: 'fenced-upsert' }),
      ),
      requires(
        'fencing of old consumers',
        'Upserts without fencing',
        violated('consumer-group', 'a consumer that was thrown out changes nothing once its successor writes', {
          config: 'upsert',
        }),
      ),
      requires(
        'fencing of old consumers',
        'The sink ignores the generation of a write',
        violated('consumer-group/no-fencing', 'the result equals that of a run without failures', {
          config: 'fenced-upsert',
        }),
      ),
      explains('The offset is committed first', violated('consumer-group/commit-before-effect', 'no record is lost')),
      explains('The sink increments a counter', violated('consumer-group', NOT_TWICE, { config: 'increment' })),
    ],
  },
  {
    id: 'del-2',
    topic: 'delivery',
    says: 'An upsert that skips rows with the same `pipeline_run_id` takes effect exactly once.',
    origin: paraphrase('faults'),
    systems: ['PostgreSQL', 'Spark'],
    isPopular: true,
    happens:
      'The guard asks whether the run is different, not whether it is newer. A late retry of an old run passes it and overwrites the newer result.',
    advice: 'Number the runs, and update only where the stored number is lower.',
    evidence: [
      example(
        supports(
          'The same run is repeated',
          holds('idempotent-sink/guarded-by-run-id', 'nothing takes effect twice', { config: 'one-run' }),
        ),
      ),
      refutes(
        "An old run's retry arrives after a newer run",
        violated('idempotent-sink/guarded-by-run-id', NEVER_OLDER),
      ),
      repairs('The guard compares run numbers', holds('idempotent-sink', NEVER_OLDER, { config: 'two-runs' })),
    ],
  },
  {
    id: 'n-20',
    topic: 'delivery',
    says: 'Checkpoints are useful only if processing is idempotent.',
    origin: paraphrase('summary'),
    systems: ['stream processors'],
    happens:
      'A sink that commits together with the checkpoint works too. Output since the last checkpoint is rolled back, so even increments count once.',
    advice: 'Use an idempotent sink or a transactional one.',
    evidence: [
      example(
        supports(
          'Increments are written at once',
          violated('stream-checkpoints', COUNTED_ONCE, { config: 'increment' }),
        ),
      ),
      refutes(
        'Increments are committed with the checkpoint',
        holds('stream-checkpoints', COUNTED_ONCE, { config: 'transaction' }),
      ),
    ],
  },
  {
    id: 'del-4',
    topic: 'delivery',
    says: 'Checkpoints, at-least-once delivery, upserts by order id and a good partition key count every order once, even if nodes fail.',
    origin: paraphrase('scenarios'),
    systems: ['pipelines'],
    includes: [
      'daily-revenue/inserts-rows',
      'daily-revenue/keyed-by-offset',
      'daily-revenue/no-durable-offsets',
      'daily-revenue/commits-first',
      'daily-revenue/round-robin',
    ],
    happens:
      'Each of them is needed, but they are not enough. A worker that was presumed dead can still deliver its upsert, and reset an amended order to its older amount. The warehouse must also fence former owners of a partition.',
    advice:
      'Store offsets durably, upsert by the business key, and send all events of an order to one partition. Send a fencing token with each upsert, and refuse older ones.',
    evidence: [
      example(
        requires(
          'fencing of former workers at the warehouse',
          'With all of them, but without fencing',
          violated('daily-revenue/no-fence', 'the revenue equals the orders', { config: 'amended', exhaust: true }),
        ),
      ),
      supports(
        'With all of them and fencing, on two partitions',
        holds('daily-revenue', 'the revenue equals the orders', { config: 'two-partitions' }),
      ),
      explains('Inserts instead of upserts', violated('daily-revenue/inserts-rows', 'no order is counted twice')),
      explains('Upserts by offset', violated('daily-revenue/keyed-by-offset', 'no order is counted twice')),
      explains('Offsets are not durable', violated('daily-revenue/no-durable-offsets', 'no order is lost')),
      explains(
        'Events are partitioned round robin',
        violated('daily-revenue/round-robin', 'an amended order stays amended'),
      ),
    ],
  },
  {
    id: 'n-18',
    topic: 'delivery',
    says: 'A Kafka consumer that restarts from its saved offsets misses no events.',
    origin: FOLKLORE,
    systems: ['Kafka'],
    happens:
      'Kafka deletes old records whether or not anyone has read them, and forgets the offsets of a group that stays empty. After a long outage, `auto.offset.reset` moves the consumer past the gap without an error.',
    advice:
      'Keep `retention.ms` and `offsets.retention.minutes` above your longest outage. Set `auto.offset.reset=none`, so that a gap stops the job.',
    evidence: [
      supports(
        'The job is down for a day, with seven days of retention',
        holds('kafka-retention', 'every record is processed', { config: 'checkpoint' }),
      ),
      limits(
        'The job is down for longer than records are kept',
        violated('kafka-retention', 'every record is processed', { config: 'checkpoint-long-outage' }),
      ),
      limits(
        "The records are kept, but the group's offsets expire",
        violated('kafka-retention', 'every record is processed', { config: 'offset-expired' }),
      ),
      repairs(
        '`auto.offset.reset=none`',
        holds('kafka-retention', 'no record is skipped silently', { config: 'checkpoint-no-reset' }),
      ),
    ],
    documented: {
      assumes: 'a consumer whose offset no longer exists follows `auto.offset.reset`',
      source: 'Kafka documentation, consumer configuration',
      url: 'https://kafka.apache.org/documentation/#consumerconfigs_auto.offset.reset',
    },
  },
]
