/** Predicates on consumer group configurations, and the reasons for expected violations. */
import type { ViewOf } from '../../../kernel/index.js'
import { commitsFirst, isWrittenMeanwhile, orderOf } from '../../../models/consumer-group/configs.js'
import type { consumerGroup } from '../../../models/consumer-group/index.js'

export type ConsumerGroupConfig = ViewOf<typeof consumerGroup>['config']
type Reason = string | null | undefined

export const writesInTransactions = ({ sink }: ConsumerGroupConfig): boolean => sink === 'transaction'
export const hasTable = (config: ConsumerGroupConfig): boolean => !writesInTransactions(config)
/** Whether a live consumer may be evicted and replaced by another. */
export const mayEvictConsumer = ({ consumers, timeouts }: ConsumerGroupConfig): boolean => consumers > 1 && timeouts > 0
/** Whether uncommitted records are re-read, by a successor or by the same consumer after rejoining. */
export const rereadsRecords = ({ timeouts, faults: { crash = 0, restart = 0 } }: ConsumerGroupConfig): boolean =>
  timeouts > 0 || (crash > 0 && restart > 0)
/** With `latest`, records tend to be skipped rather than read twice. */
export const beginsAtEnd = ({ autoOffsetReset }: ConsumerGroupConfig): boolean => autoOffsetReset === 'latest'
/** A group that starts at the end of a finished topic never receives a record. */
export const receivesRecords = (config: ConsumerGroupConfig): boolean =>
  !beginsAtEnd(config) || isWrittenMeanwhile(config)
/** Whether a write can still be in flight when its partition moves to another consumer: after an eviction, or a restart. */
export const mayWriteLate = (config: ConsumerGroupConfig): boolean =>
  config.consumers > 1 && rereadsRecords(config) && receivesRecords(config)
export const skippedBecause = (config: ConsumerGroupConfig): Reason =>
  beginsAtEnd(config)
    ? 'with auto.offset.reset=latest, a group without a committed offset skips all existing records (KIP-1327)'
    : undefined
/** Why a record may be dropped after its offset was committed. */
export function droppedBecause(config: ConsumerGroupConfig): Reason {
  if (!commitsFirst(config)) return undefined
  return (config.faults.crash ?? 0) > 0
    ? 'with enable.auto.commit=true the next poll commits a record that another thread has not yet processed (KafkaConsumer documentation)'
    : null
}
/** Whether an order has at least two records, so that a late write can replace a newer status. */
export const hasAmendedOrder = ({ partitions }: ConsumerGroupConfig): boolean => {
  const orders = partitions.flat().map(orderOf)
  return new Set(orders).size < orders.length
}

/** Explains the wrong final result of sinks that neither fence writers nor deduplicate. */
export const repeatedBecause =
  (reasons: Readonly<Record<'insert' | 'increment' | 'upsert' | 'transaction', string>>) =>
  (config: ConsumerGroupConfig): Reason => {
    const { sink, isolationLevel } = config
    if (commitsFirst(config)) return config.timeouts > 0 ? null : undefined
    if (
      sink === 'insert' ||
      sink === 'increment' ||
      (sink === 'transaction' && isolationLevel === 'read_uncommitted')
    ) {
      if (!rereadsRecords(config)) return undefined
      return beginsAtEnd(config) ? null : reasons[sink]
    }
    if (sink !== 'upsert' || !mayWriteLate(config)) return undefined
    return hasAmendedOrder(config) && !beginsAtEnd(config) ? reasons.upsert : null
  }
/** Whether all consumers may stop before every record is read. */
export const mayStop = ({ consumers, timeouts, faults: { crash = 0, restart = 0 } }: ConsumerGroupConfig): boolean =>
  crash > restart && (crash - restart >= consumers || timeouts < crash)

/** Returns the first definite reason. Unlike `??`, it keeps `null` (unknown) when the other causes are absent. */
export const combineReasons = (...reasons: readonly Reason[]): Reason =>
  reasons.find((reason) => typeof reason === 'string') ?? (reasons.includes(null) ? null : undefined)
