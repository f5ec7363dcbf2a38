/**
 * A Kafka consumer that restarts after an outage, during which records, or the offset of its group, may have expired.
 *
 * Source: Apache Kafka documentation of `retention.ms`, `retention.bytes`, `offsets.retention.minutes` and
 * `auto.offset.reset`.
 * Faithful: retention deletes the oldest records whether they were read or not, and may do so late; the offset of a
 * group expires once the group has been empty for long enough; a missing offset and one that is out of range both lead
 * to the reset policy, which reports an error only if it is `none`; offsets kept outside Kafka do not expire.
 * For omissions and differences from the source, see `faultline list kafka-retention --verbose`.
 * Assumes: a running consumer keeps up, so only outages count towards retention, each by itself; producers may write
 * more than `retention.bytes` during an outage; connections keep order and lose nothing.
 */

import { withOneLess } from '../shared/simpler.js'
import { broker } from './broker.js'
import { configs, fields } from './configs.js'
import { consumer } from './consumer.js'
import { next, Producer, protocol, role, send } from './state.js'

const producer = role({
  reliable: true,
  init: ({ config }) =>
    next(Producer(), ...Array.from({ length: config.records }, () => send('broker', { type: 'produce' }))),
})

export const kafkaRetention = protocol({
  name: 'kafka-retention',
  source: 'Apache Kafka documentation of retention.ms, offsets.retention.minutes and auto.offset.reset',
  roles: { producer, broker, consumer },
  rules: { resumeAt: (stored) => stored, resetPolicy: ({ autoOffsetReset }) => autoOffsetReset },
  cluster: () => ({ producer: 1, broker: 1, consumer: 1 }),
  configs,
  fields,
  workload: () => [],
  // The consumer processes a record and commits its offset in one step, so that only retention makes it skip or repeat
  // one. `consumer-group` checks a crash between the two.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  network: { order: 'fifo' },
  simpler: { configs: withOneLess({ records: 1 }), listedOnly: true },
})
