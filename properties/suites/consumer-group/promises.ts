/**
 * Exactly-once properties of a consumer group under crashes and rebalances. Source: Kafka documentation, "Message
 * Delivery Semantics" and "Consumer Configs"; KIP-98 and KIP-447.
 */

import type { ViewOf } from '../../../kernel/index.js'
import { commitsFirst, isWrittenMeanwhile, orderOf } from '../../../models/consumer-group/configs.js'
import type { consumerGroup } from '../../../models/consumer-group/index.js'
import { always, finallyHolds, none } from '../../kinds/property.js'
import type { Remedy } from '../../kinds/remedy.js'
import type { ConsumerGroupConfig } from './conditions.js'
import {
  beginsAtEnd,
  combineReasons,
  droppedBecause,
  hasAmendedOrder,
  hasTable,
  mayStop,
  mayWriteLate,
  receivesRecords,
  repeatedBecause,
  skippedBecause,
  writesInTransactions,
} from './conditions.js'

export type ConsumerGroupView = ViewOf<typeof consumerGroup>

const avoidRepeats = ({ sink, isolationLevel }: ConsumerGroupConfig): Remedy<ConsumerGroupConfig> => {
  if (sink !== 'transaction') return { sink: 'fenced-upsert' }
  return isolationLevel === 'read_uncommitted' ? { isolationLevel: 'read_committed' } : {}
}

const avoidLosses = ({ autoOffsetReset, autoCommit }: ConsumerGroupConfig): Remedy<ConsumerGroupConfig> => ({
  ...(autoOffsetReset === 'latest' ? { autoOffsetReset: 'earliest' } : {}),
  ...(autoCommit ? { autoCommit: false } : {}),
})

/** All records of the source. */
const records = ({ config }: ConsumerGroupView) => config.partitions.flat()
const quoted = (changes: Iterable<string>) => [...changes].map((change) => `'${change}'`).join(' and ')
const effectsOf = ({ observers }: ConsumerGroupView, change: string) => observers.ledger.get(change)?.effects ?? 0
export const committedOffset = ({ nodes }: ConsumerGroupView, partition: number) =>
  nodes.broker[0]!.committed.get(partition, 0)

const repeatedRecords = (view: ConsumerGroupView) => records(view).filter((change) => effectsOf(view, change) > 1)
const missingRecords = (view: ConsumerGroupView) => records(view).filter((change) => effectsOf(view, change) === 0)

/** Missing records that the group will not read again, and that neither a consumer nor the network holds. */
const lostRecords = (view: ConsumerGroupView) => {
  const isBehind = (change: string) =>
    view.config.partitions.some((changes, partition) => {
      const offset = changes.indexOf(change)
      return offset >= 0 && offset < committedOffset(view, partition)
    })
  const behind = missingRecords(view).filter(isBehind)
  if (behind.length === 0) return behind
  const { nodes, inFlight } = view
  return behind.filter(
    (change) =>
      !nodes.consumer.some((consumer) => consumer.change === change) &&
      !inFlight.some(({ message }) => message.type === 'write' && message.change === change),
  )
}

export const noRecordTwice = always<ConsumerGroupView>('no record takes effect twice', none(repeatedRecords), {
  title: 'no record is applied twice',
  remedies: (config) => [avoidRepeats(config)],
  refuted: repeatedBecause({
    insert: 'after a crash the last record is redelivered, and without a key the table gets a duplicate row',
    increment: 'after a crash the last record is redelivered, and the counter is incremented again',
    upsert: 'a delayed write from an evicted consumer overwrites a newer write of its successor',
    transaction:
      'with isolation.level=read_uncommitted, readers see the output of an aborted transaction and then its retry',
  }),
  explain: (view) =>
    repeatedRecords(view).map((change) => {
      const aborted =
        writesInTransactions(view.config) && view.config.isolationLevel === 'read_uncommitted'
          ? ' With read_uncommitted, readers also see the copy from the uncommitted transaction.'
          : ''
      const { effects, by } = view.observers.ledger.get(change)!
      return `'${change}' took effect ${effects} times, written by ${[...by].sort().join(' and ')}.${aborted}`
    }),
})

export const noRecordLost = always<ConsumerGroupView>('no record is lost', none(lostRecords), {
  remedies: (config) => [avoidLosses(config)],
  // Until an offset is committed, even the last record may still be read.
  refuted: (config) =>
    (isWrittenMeanwhile(config) && config.partitions.some(({ length }) => length > 1)
      ? skippedBecause(config)
      : undefined) ?? droppedBecause(config),
  explain: (view) => [
    `${quoted(lostRecords(view))} was never processed, and is no longer held by a consumer or in flight.`,
    ...(beginsAtEnd(view.config) && lostRecords(view).some((change) => !view.observers.ledger.has(change))
      ? ['The group had no committed offset, so the consumer started at the end of the partition.']
      : []),
    ...view.config.partitions.flatMap((changes, partition) =>
      changes.some((change) => lostRecords(view).includes(change))
        ? [
            `The group has committed offset ${committedOffset(view, partition)} of partition ${partition}, ` +
              'so it will not be read again.',
          ]
        : [],
    ),
  ],
})

export const offsetsAdvance = always<ConsumerGroupView>(
  'committed offsets never go back',
  ({ observers }) => observers.regressed.isEmpty(),
  { title: 'committed offsets never decrease', explain: ({ observers }) => [...observers.regressed].sort() },
)

export const zombiesFenced = always<ConsumerGroupView>(
  'a consumer that was thrown out changes nothing once its successor writes',
  ({ observers }) => observers.late.changes.isEmpty(),
  {
    title: 'an evicted consumer is fenced once its successor writes',
    only: hasTable,
    remedies: (config) => [avoidRepeats(config)],
    refuted: (config) => {
      if (!mayWriteLate(config)) return undefined
      if (commitsFirst(config)) return null
      if (config.sink === 'insert') return 'the table accepts rows from any sender'
      if (config.sink === 'increment') return 'the counter is incremented for every request'
      if (config.sink !== 'upsert') return undefined
      return hasAmendedOrder(config)
        ? 'the last writer overwrites the row; a key does not help, because it is the same key'
        : null
    },
    explain: ({ observers }) => [...observers.late.changes].sort(),
  },
)

/** The last change of each order in the source. */
const lastChanges = (view: ConsumerGroupView) => new Map(records(view).map((change) => [orderOf(change), change]))

/** Describes how the result differs from a failure-free run, or returns `null` if it does not. */
const resultDifference = (view: ConsumerGroupView): string | null => {
  const expected = records(view)
  const { nodes, config } = view
  const rows = config.sink === 'transaction' ? nodes.broker[0]!.output : nodes.sink[0]!.rows
  switch (config.sink) {
    case 'insert':
    case 'transaction': {
      const isSame = rows.size === expected.length && expected.every((change) => rows.includes(change))
      return isSame ? null : `The output has ${rows.size} rows (${rows.join(', ')}) for ${expected.length} records.`
    }
    case 'increment': {
      const { count } = nodes.sink[0]!
      return count === expected.length ? null : `The counter is ${count}, but there are ${expected.length} records.`
    }
    default: {
      const { statuses } = nodes.sink[0]!
      const wrong = [...lastChanges(view)].filter(([order, change]) => statuses.get(order) !== change)
      const descriptions = wrong.map(
        ([order, change]) => `The last record is '${change}', but the table holds '${statuses.get(order)}'.`,
      )
      return wrong.length === 0 ? null : descriptions.join(' ')
    }
  }
}

export const sameRecordsAsFailureFree = finallyHolds<ConsumerGroupView>(
  'the result equals that of a run without failures',
  (view) => resultDifference(view) === null,
  {
    remedies: (config) => [{ ...avoidRepeats(config), ...avoidLosses(config) }],
    refuted: (config) =>
      combineReasons(
        skippedBecause(config),
        // Without evictions, the write of a crashed consumer is so rarely the last one that a bounded check may miss it.
        config.sink === 'upsert' && config.timeouts === 0 && mayWriteLate(config)
          ? null
          : repeatedBecause({
              insert: 'a redelivered record is stored twice',
              increment: 'a redelivered record is counted twice',
              upsert: 'a delayed write from an evicted consumer is never overwritten',
              transaction: 'the output of an aborted transaction stays visible',
            })(config),
        mayStop(config) ? null : droppedBecause(config),
      ),
    explain: (view) => resultDifference(view) ?? '',
  },
)

export const allRecordsApplied = finallyHolds<ConsumerGroupView>('every record takes effect', none(missingRecords), {
  title: 'every record is eventually applied',
  remedies: (config) => [avoidLosses(config)],
  refuted: (config) => skippedBecause(config) ?? (mayStop(config) ? null : droppedBecause(config)),
  explain: (view) => `The group has read everything, but ${quoted(missingRecords(view))} was never processed.`,
})

/** Records visible in the output topic although the transaction with their offset is uncommitted. */
const uncommittedOutput = (view: ConsumerGroupView) =>
  view.config.partitions.flatMap((changes, partition) =>
    changes.slice(committedOffset(view, partition)).filter((change) => view.nodes.broker[0]!.output.includes(change)),
  )

export const committedOnly = always<ConsumerGroupView>('readers see only committed output', none(uncommittedOutput), {
  only: writesInTransactions,
  remedies: [{ isolationLevel: 'read_committed' }],
  refuted: (config) =>
    config.isolationLevel === 'read_uncommitted' && receivesRecords(config)
      ? "with read_uncommitted, the default, readers see open and aborted transactions (Kafka's documentation of isolation.level)"
      : undefined,
  explain: (view) =>
    `${quoted(uncommittedOutput(view))} is visible, but the transaction that wrote it has not committed.`,
})
