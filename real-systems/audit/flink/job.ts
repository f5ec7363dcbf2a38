/** Maps Flink settings to the model's checkpoint storage and sink. */
import type { Config, Sink } from '../../../models/stream-checkpoints/index.js'
import { isVersionAtLeast, schemeOf } from '../setting.js'
import { type FlinkValues, millisecondsOf } from './settings.js'

const intervalOf = (values: FlinkValues): number => millisecondsOf(values['execution.checkpointing.interval'])

/** The JobManager's memory outlives a TaskManager, just as shared storage does. */
export function checkpointsOf(values: FlinkValues): NonNullable<Config['checkpoints']> {
  if (intervalOf(values) === 0) return 'off'
  const isLocal = schemeOf(values['execution.checkpointing.dir']) === 'file' && !values['job.shared-mount']
  return isLocal && values['execution.checkpointing.storage'] !== 'jobmanager' ? 'local' : 'shared'
}

const isKafka = ({ connector }: FlinkValues): boolean => connector === 'kafka' || connector === 'upsert-kafka'
const hasKafkaTransactions = (values: FlinkValues): boolean =>
  isKafka(values) && values['sink.delivery-guarantee'] === 'exactly-once'

/** Returns the effect of a non-transactional write. */
const plainWrite = (values: FlinkValues): Sink =>
  values.connector === 'upsert-kafka' || (values.connector === 'jdbc' && values['sink.primary-key'])
    ? 'upsert'
    : 'increment'

/** How records become durable. The file sink commits its pending files with the checkpoint. */
export function sinkOf(values: FlinkValues): Sink | undefined {
  if (values.connector === 'filesystem' || hasKafkaTransactions(values)) return 'transaction'
  // With acks=0 the flush at a checkpoint returns before the broker has the records.
  if (isKafka(values) && (values['sink.delivery-guarantee'] === 'none' || values['properties.acks'] === '0'))
    return 'unflushed'
  return isKafka(values) || values.connector === 'jdbc' ? plainWrite(values) : undefined
}

/** How records appear to readers: with `read_uncommitted`, as if there were no transactions. */
export function sinkSeenByReaders(values: FlinkValues): Sink | undefined {
  const isHidden = hasKafkaTransactions(values) && values['isolation.level'] === 'read_committed'
  return isKafka(values) && !isHidden ? plainWrite(values) : sinkOf(values)
}

/** A transaction is already one interval old when its checkpoint completes. */
export const mayExpire = (values: FlinkValues): boolean =>
  hasKafkaTransactions(values) &&
  intervalOf(values) + millisecondsOf(values['job.downtime']) >= values['properties.transaction.timeout.ms']

export function flinkConflict(
  values: FlinkValues,
  isSet: (name: keyof FlinkValues) => boolean,
  version: string,
): string | undefined {
  if (values.connector === 'upsert-kafka' && isSet('sink.delivery-guarantee') && !isVersionAtLeast(version, '1.17'))
    return `upsert-kafka has no sink.delivery-guarantee in ${version}, where it is always at-least-once: the job would not start`
  if (values['execution.checkpointing.storage'] === 'filesystem' && values['execution.checkpointing.dir'] === '')
    return 'checkpoint storage filesystem needs execution.checkpointing.dir (before 1.20: state.checkpoints.dir), got none: the job would not start'
  if (!hasKafkaTransactions(values)) return undefined
  if (values['properties.acks'] !== 'all')
    return `exactly-once needs acks=all, got acks=${values['properties.acks']}: the sink's producer would not start`
  const [timeout, most] = [values['properties.transaction.timeout.ms'], values['transaction.max.timeout.ms']]
  if (isSet('transaction.max.timeout.ms') && timeout > most)
    return `transaction.timeout.ms=${timeout} exceeds transaction.max.timeout.ms=${most}: the brokers would refuse the sink's producer`
  return intervalOf(values) >= timeout
    ? `transaction.timeout.ms=${timeout} needs a shorter execution.checkpointing.interval, got ${values['execution.checkpointing.interval']}: transactions would expire before their checkpoint`
    : undefined
}
