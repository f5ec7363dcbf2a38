/** Claims about what Spark jobs keep when a driver or an executor is lost. */
import {
  type Claim,
  example,
  explains,
  holds,
  paraphrase,
  refutes,
  repairs,
  requires,
  supports,
  violated,
} from '../claim.js'

const ONCE = 'no record is written twice'
const COMPLETE = 'every record reaches the table'
const KEPT = 'a finished stage is not computed again'
const EXACT = 'a successful job has every row once'

export const sparkRecoveryClaims: readonly Claim[] = [
  {
    id: 'del-1',
    topic: 'delivery',
    says: 'With its checkpoint on durable storage, a streaming query from Kafka into Delta neither repeats nor misses an event.',
    origin: paraphrase('faults'),
    systems: ['Spark', 'Delta Lake', 'Kafka'],
    includes: ['micro-batches', 'micro-batches.sink', 'micro-batches.checkpoint'],
    isPopular: true,
    happens:
      'After a crash, Spark runs the last unfinished batch again. The Delta sink recognises the batch id and skips it; a plain append in `foreachBatch` writes the rows twice. A query that has lost its checkpoint starts at the end of the topic by default. Records that Kafka deletes during an outage never reach the table.',
    advice:
      'Keep `checkpointLocation` on durable storage. In `foreachBatch`, set `txnAppId` and `txnVersion`, or MERGE on a key. Change `txnAppId` whenever you start a new checkpoint. Keep `retention.ms` above your longest outage.',
    evidence: [
      example(
        supports(
          'The Delta sink, and the driver crashes',
          holds('micro-batches', ONCE, { config: 'delta', exhaust: true }),
        ),
      ),
      supports(
        'The Delta sink, once the query has caught up',
        holds('micro-batches', COMPLETE, { config: 'delta', exhaust: true }),
      ),
      requires(
        'retention that outlasts every outage',
        'The job is down for longer than Kafka keeps records',
        violated('kafka-retention', 'every record is processed', { config: 'checkpoint-long-outage' }),
      ),
      explains(
        'foreachBatch appends to the table',
        violated('micro-batches', ONCE, { config: 'foreach-append', exhaust: true }),
      ),
      repairs(
        'foreachBatch sets txnAppId and txnVersion',
        holds('micro-batches', ONCE, { config: 'foreach-txn', exhaust: true }),
      ),
      explains(
        'The checkpoint is on a local disk',
        violated('micro-batches', COMPLETE, { config: 'local-checkpoint', exhaust: true }),
      ),
      explains(
        'A new checkpoint with the old txnAppId',
        violated('micro-batches', COMPLETE, { config: 'local-checkpoint-same-app-id', exhaust: true }),
      ),
    ],
  },
  {
    id: 'n-19',
    topic: 'delivery',
    says: 'Spark checkpoints a batch job automatically after each stage.',
    origin: paraphrase('faults'),
    systems: ['Spark'],
    isPopular: true,
    happens:
      'A stage leaves shuffle files on the local disks of its executors. When they are lost, Spark computes the tasks that wrote them again. If user code makes the second run distribute rows differently, the job can succeed with some rows doubled and others missing.',
    advice:
      'Take an eager `checkpoint()` or write a table after expensive or nondeterministic steps. Derive shuffle keys and salts from the row. The external shuffle service covers a lost executor, but not a lost machine.',
    evidence: [
      refutes(
        'An executor is lost after its map task',
        violated('shuffle-recovery', KEPT, { config: 'executor-lost', exhaust: true }),
      ),
      refutes(
        'A machine is lost, with the external shuffle service',
        violated('shuffle-recovery', KEPT, { config: 'machine-lost', exhaust: true }),
      ),
      explains(
        'The task that runs again draws random keys',
        violated('shuffle-recovery', EXACT, { config: 'random-key', exhaust: true }),
      ),
      repairs(
        'checkpoint() before the shuffle',
        holds('shuffle-recovery', KEPT, { config: 'checkpoint', exhaust: true }),
      ),
      repairs(
        'checkpoint() after drawing random keys',
        holds('shuffle-recovery', EXACT, { config: 'checkpoint', exhaust: true }),
      ),
    ],
    documented: {
      assumes: "a stage's output stays on its executor's local disk, and is computed again if it is lost",
      source: 'Spark documentation, Job Scheduling, Graceful Decommission of Executors',
      url: 'https://spark.apache.org/docs/latest/job-scheduling.html#graceful-decommission-of-executors',
    },
  },
]
