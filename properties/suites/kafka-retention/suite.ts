/** Guarantees for a Kafka consumer after an outage. Source: the documentation of the settings named in the reasons. */

import type { ViewOf } from '../../../kernel/index.js'
import { deletedBy, offsetExpires } from '../../../models/kafka-retention/configs.js'
import * as model from '../../../models/kafka-retention/index.js'
import { type Config, kafkaRetention } from '../../../models/kafka-retention/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import type { Past } from '../../kinds/past.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import type { Remedy } from '../../kinds/remedy.js'

type View = ViewOf<typeof kafkaRetention>
type Reason = string | undefined

/** Keeps records and offsets for twice the outage, and starts from the earliest record where there never was an offset. */
function remedies(config: View['config']): Remedy<View['config']>[] {
  const { downtimeMinutes, retentionMs, offsets, offsetsRetentionMinutes, hasOffset } = config
  const downtimeMs = downtimeMinutes * 60_000
  return [
    {
      retentionBytes: -1,
      ...(retentionMs !== -1 && retentionMs <= downtimeMs ? { retentionMs: 2 * downtimeMs } : {}),
      ...(offsets === 'group' && offsetsRetentionMinutes <= downtimeMinutes
        ? { offsetsRetentionMinutes: 2 * downtimeMinutes }
        : {}),
      ...(hasOffset ? {} : { autoOffsetReset: 'earliest' }),
    },
  ]
}

const restarts = ({ faults: { crash = 0, restart = 0 } }: Config): boolean => crash > 0 && restart > 0
const neverStarts = ({ hasOffset, autoOffsetReset }: Config): boolean => !hasOffset && autoOffsetReset === 'none'

function recordsDeletedBecause(config: Config): Reason {
  const setting = restarts(config) ? deletedBy(config, config.downtimeMinutes) : undefined
  return setting && `records are deleted while the consumer is down, read or not (Kafka's documentation of ${setting})`
}
const offsetExpiredBecause = (config: Config): Reason =>
  restarts(config) && offsetExpires(config, config.downtimeMinutes)
    ? "the group's offset expires while the consumer is down (Kafka's documentation of offsets.retention.minutes)"
    : undefined
const offsetMissingBecause = (config: Config): Reason =>
  config.hasOffset
    ? offsetExpiredBecause(config)
    : "a partition that was just added has no offset yet (Kafka's documentation of auto.offset.reset)"
const skippedBecause = (config: Config): Reason =>
  (config.autoOffsetReset === 'earliest' ? undefined : offsetMissingBecause(config)) ?? recordsDeletedBecause(config)

const brokerIn = ({ nodes }: View) => nodes.broker[0]!
const consumerIn = ({ nodes }: View) => nodes.consumer[0]!

/** The first offset below `end` that was not processed. */
const unprocessed = (view: View, end: number): number | undefined =>
  Array.from({ length: end }, (_, offset) => offset).find((offset) => !consumerIn(view).processed.includes(offset))
const skipped = (view: View) => unprocessed(view, consumerIn(view).position ?? 0)
const repeated = (view: View) => consumerIn(view).processed.find((offset, i, all) => all.indexOf(offset) < i)

/** Why the consumer could not resume where it had stopped. */
function causes(view: View, past: Past<View>): string[] {
  const { config } = view
  const { logStart } = brokerIn(view)
  const deleted = past.since((then) => brokerIn(then).logStart === logStart)
  const expired = past.since((then) => brokerIn(then).committed === null)
  const setting = deletedBy(config, config.downtimeMinutes)
  return [
    !config.hasOffset && 'The consumer had no offset for this partition when it started.',
    expired > 0 &&
      `The consumer was down for longer than offsets.retention.minutes: its offset expired ${past.at(expired)}.`,
    deleted > 0 &&
      `While the consumer was down, ${setting} deleted everything before offset ${logStart} ${past.at(deleted)}.`,
  ].filter((sentence) => sentence !== false)
}

const noneSkipped = always<View>('no record is skipped silently', none(skipped), {
  remedies,
  refuted: (config) => (config.autoOffsetReset === 'none' ? undefined : skippedBecause(config)),
  explain: (view, past) => [
    ...causes(view, past),
    `It continues at offset ${consumerIn(view).position} without an error, and has not processed offset ${skipped(view)}.`,
  ],
})

const allProcessed = finallyHolds<View>(
  'every record is processed',
  (view) => unprocessed(view, view.config.records) === undefined,
  {
    remedies,
    refuted: (config) =>
      skippedBecause(config) ?? ((config.faults.crash ?? 0) > (config.faults.restart ?? 0) ? null : undefined),
    explain: (view, past) => [
      ...causes(view, past),
      ...(consumerIn(view).status === 'failed' ? ['With auto.offset.reset=none it stops with an error.'] : []),
      ...(skipped(view) === undefined
        ? []
        : [`With auto.offset.reset=${view.config.autoOffsetReset} it skips ahead, without an error.`]),
      `The record at offset ${unprocessed(view, view.config.records)} is never processed.`,
    ],
  },
)

const noReplay = always<View>('a committed record is not processed again', none(repeated), {
  remedies,
  refuted: (config) => (config.autoOffsetReset === 'earliest' ? offsetExpiredBecause(config) : undefined),
  explain: (view, past) => [
    ...causes(view, past),
    `It starts from the beginning of the log, and processes offset ${repeated(view)} a second time.`,
  ],
})

export const kafkaRetentionSuite = catalogueSuite(
  kafkaRetention,
  [
    noneSkipped,
    allProcessed,
    noReplay,
    sometimes('a record is processed', (view) => !consumerIn(view).processed.isEmpty(), {
      only: (config) => !neverStarts(config),
    }),
    sometimes(
      'the consumer resumes after a restart',
      (view) => consumerIn(view).session > 1 && consumerIn(view).position !== null,
      { only: (config) => restarts(config) && !neverStarts(config) },
    ),
    sometimes('the consumer stops with an error', (view) => consumerIn(view).status === 'failed', {
      only: (config) => config.autoOffsetReset === 'none' && skippedBecause(config) !== undefined,
    }),
  ],
  {
    summary:
      'a Kafka consumer that restarts after its records or its offset have expired: `retention.ms`, `offsets.retention.minutes`, `auto.offset.reset`',
    exhaustive: { 'short-outage': {}, 'long-outage': {}, 'offset-expired-earliest': {}, checkpoint: {} },
    variants: [
      {
        variant: model.randomGroupId,
        caughtBy: noneSkipped.name,
        about: 'the application generates a new group.id at each start, so it never finds its offset',
        fix: 'use the same group.id after every restart',
        exhaustive: { 'short-outage': {} },
      },
      {
        variant: model.swallowsOutOfRange,
        caughtBy: noneSkipped.name,
        config: 'checkpoint-no-reset',
        about: 'the application swallows the offset-out-of-range error, and continues with the oldest record',
        fix: 'let the job fail, and backfill the missing records from their source',
        exhaustive: { 'checkpoint-no-reset': {} },
      },
    ],
  },
)
