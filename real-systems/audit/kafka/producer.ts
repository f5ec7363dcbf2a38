/** Implications and conflicts between the Java producer's settings. Source: `ProducerConfig`. */
import { defaultForVersion, isVersionAtLeast } from '../setting.js'
import { type KafkaValues, kafkaSettings } from './settings.js'

const IN_FLIGHT = 'max.in.flight.requests.per.connection'

export const hasTransactionalId = (values: KafkaValues): boolean => values['transactional.id'] !== ''

/** The settings that rule out idempotence, each with the value that it requires. */
const idempotenceConflicts = (values: KafkaValues) =>
  (
    [
      ['acks', 'acks=all', values.acks !== 'all'],
      ['retries', 'retries above 0', values.retries === 0],
      [IN_FLIGHT, 'at most 5 requests in flight', values[IN_FLIGHT] > 5],
      ['enable.idempotence', 'idempotence', !values['enable.idempotence']],
    ] as const
  ).filter(([, , conflicts]) => conflicts)

export function producerConflict(
  values: KafkaValues,
  isSet: (name: keyof KafkaValues) => boolean,
  version: string,
): string | undefined {
  // Since 4.0 too many requests in flight are an error even where idempotence is only the default.
  const isRequired =
    values['enable.idempotence'] &&
    (isSet('enable.idempotence') || (isVersionAtLeast(version, '4.0') && values[IN_FLIGHT] > 5))
  const obstacle = idempotenceConflicts(values).findLast(([name]) => isSet(name))
  if (obstacle === undefined || !(isRequired || hasTransactionalId(values))) return undefined
  const [name, needed] = obstacle
  return `${isRequired ? 'enable.idempotence=true' : 'transactional.id'} needs ${needed}, got ${name}=${values[name]}: the producer would not start`
}

/** Explicit idempotence overrides the defaults of `acks` and `retries`. Default idempotence is disabled by conflicting values. */
export function producerOf(values: KafkaValues, version: string) {
  const isExplicit =
    hasTransactionalId(values) ||
    (values['enable.idempotence'] && !defaultForVersion(kafkaSettings['enable.idempotence'], version))
  const idempotent = isExplicit || idempotenceConflicts(values).length === 0
  // With acks=0 the producer gets no errors, so it never retries.
  const resends = idempotent || (values.retries > 0 && values.acks !== '0')
  return { idempotent, acks: idempotent ? 'all' : values.acks, ...(resends ? {} : { retries: 0 }) } as const
}
