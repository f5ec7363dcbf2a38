/** Apache Flink promises, each mapped to a model question. */
import type { Config, Sink } from '../../../models/stream-checkpoints/index.js'
import type { Question, SystemPromise } from '../promise.js'
import { checkpointsOf, mayExpire, sinkOf, sinkSeenByReaders } from './job.js'
import type { FlinkValues, flinkSettings } from './settings.js'

function buildQuestion(
  property: string,
  values: FlinkValues,
  sink: Sink | undefined,
  other: Partial<Config>,
): Question | string {
  if (sink === undefined)
    return `the ${values.connector} sink is not modelled, only kafka, upsert-kafka, jdbc and filesystem`
  const mode = values['execution.checkpointing.mode'] === 'EXACTLY_ONCE' ? 'exactly-once' : 'at-least-once'
  return {
    protocol: 'stream-checkpoints',
    property,
    config: { sink, mode, checkpoints: checkpointsOf(values), ...other },
  }
}

/** Barriers need aligning only where there are two inputs. The timeouts allow a read and a checkpoint, twice. */
const TWO_INPUTS = { partitions: [['Delhi 1'], []], timeouts: 4 }
const TWO_ORDERS = { partitions: [['Delhi 1', 'Delhi 2']], timeouts: 5 }

/** Without checkpoints a transactional sink has no output, so a pass would be vacuous. */
const outputQuestion = (property: string, values: FlinkValues, other: Partial<Config>): Question | string =>
  sinkSeenByReaders(values) === 'transaction' && checkpointsOf(values) === 'off'
    ? 'the sink commits nothing without checkpoints'
    : buildQuestion(property, values, sinkSeenByReaders(values), other)

/** The model resumes without a lost checkpoint's state, whereas Flink fails to restore it. */
const lostCheckpoint = (values: FlinkValues): string | undefined =>
  checkpointsOf(values) === 'local'
    ? 'a checkpoint in a file: directory is lost with its TaskManager, and the job then cannot be restored (if all machines mount the directory: --assume job.shared-mount=true)'
    : undefined

const CHECKPOINTS = [
  'execution.checkpointing.interval',
  'execution.checkpointing.mode',
  'execution.checkpointing.storage',
  'execution.checkpointing.dir',
  'job.shared-mount',
] as const
const SINK = [...CHECKPOINTS, 'connector', 'sink.delivery-guarantee', 'sink.primary-key'] as const

const JOB = 'the job counts orders by city, from a source that can be read again, and writes to one sink'
const FAILURE =
  'one TaskManager is lost with its disk, and the job is restarted; the JobManager and the sink do not fail'
const CODE =
  "the job's code overrides none of these settings (in the DataStream API, KafkaSink's default guarantee is none)"
const TIMEOUT =
  "unless transaction.max.timeout.ms is given, the brokers allow the sink's timeout (their default is too short for its default)"

export const flinkPromises: readonly SystemPromise<typeof flinkSettings>[] = [
  {
    name: 'exact-state',
    text: "the job's state counts each record once",
    assumes: [JOB, FAILURE, CODE],
    settings: CHECKPOINTS,
    question: (values) => buildQuestion("the operator's state counts each order once", values, 'upsert', TWO_INPUTS),
  },
  {
    name: 'no-loss',
    text: 'every record reaches the sink',
    assumes: [JOB, FAILURE, CODE, TIMEOUT],
    settings: [
      'properties.transaction.timeout.ms',
      'transaction.max.timeout.ms',
      'job.downtime',
      'properties.acks',
      ...SINK,
    ],
    hazard: lostCheckpoint,
    caveat: (values) =>
      values['properties.acks'] === '1' ? 'no Kafka leader fails: with acks=1 that loses records' : undefined,
    question: (values) =>
      buildQuestion('every order reaches the table', values, sinkOf(values), {
        ...TWO_ORDERS,
        longOutage: mayExpire(values),
      }),
  },
  {
    name: 'no-duplicates',
    text: 'readers of the sink see no record twice',
    assumes: [JOB, FAILURE, CODE],
    settings: [...SINK, 'isolation.level'],
    hazard: lostCheckpoint,
    question: (values) => outputQuestion('the table never shows more orders than there are', values, TWO_INPUTS),
  },
  {
    name: 'never-back',
    text: 'a result in the sink never goes back to an older one',
    assumes: [JOB, FAILURE, CODE],
    settings: [...SINK, 'isolation.level'],
    hazard: lostCheckpoint,
    question: (values) => outputQuestion('what the table has shown is never taken back', values, TWO_ORDERS),
  },
]
