/** The guarantee of a checkpointed streaming query: every record reaches the table exactly once. */
import { Range } from 'immutable'
import type { ViewOf } from '../../../kernel/index.js'
import { microBatches, offsetLogAsProgress, replansBatch } from '../../../models/micro-batches/index.js'
import { progressOf } from '../../../models/micro-batches/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import type { Past } from '../../kinds/past.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'

type View = ViewOf<typeof microBatches>
type Config = View['config']

const driverOf = ({ nodes }: View) => nodes.driver[0]!
const tableOf = ({ nodes }: View) => nodes.table[0]!
const copies = (view: View, record: number): number => tableOf(view).rows.count((row) => row === record)
const findDuplicate = (view: View): number | undefined => tableOf(view).rows.find((row) => copies(view, row) > 1)
const missingBelow = (view: View, end: number): number | undefined =>
  Range(0, end).find((record) => copies(view, record) === 0)

function doubledBecause({ sink, checkpoint, startingOffsets, crashes }: Config): string | undefined {
  if (crashes === 0 || sink === 'foreach-merge' || sink === 'foreach-txn') return undefined
  if (checkpoint === 'local')
    return startingOffsets === 'earliest'
      ? 'without its checkpoint the query reads the topic again under a new id, so the table cannot recognise the batches'
      : undefined
  return sink === 'foreach-append'
    ? 'a batch that is written but not yet in the commit log runs again after a crash, and foreachBatch appends it again'
    : undefined
}

function skippedBecause({ sink, checkpoint, startingOffsets, crashes, records }: Config): string | undefined {
  if (crashes === 0 || checkpoint === 'durable') return undefined
  if (startingOffsets === 'latest')
    return 'without its checkpoint the query starts at the end of the topic (startingOffsets=latest), past records it never read'
  return sink === 'foreach-txn' && records > 1
    ? 'a new checkpoint counts batches from 0 again, and under the old txnAppId the table skips them as already written'
    : undefined
}

const explainRestart = (view: View, past: Past<View>): string =>
  `The driver restarted ${past.at(past.since((then) => driverOf(then).run === driverOf(view).run))} ` +
  (view.config.checkpoint === 'local'
    ? 'without its checkpoint.'
    : 'with a batch in the offset log that was not in the commit log.')

function explainMissing(view: View, past: Past<View>): string[] {
  const record = missingBelow(view, view.config.records)!
  const { skippedBatches } = tableOf(view)
  const skipped = past.since((then) => tableOf(then).skippedBatches === skippedBatches)
  return [
    explainRestart(view, past),
    ...(skippedBatches > 0
      ? [`The table skipped a batch ${past.at(skipped)} because it had seen that batch id before.`]
      : []),
    `The query moved past offset ${record} ${past.at(past.since((then) => progressOf(driverOf(then)) > record))}, but that record is not in the table.`,
  ]
}

const writtenOnce = always<View>('no record is written twice', none(findDuplicate), {
  remedies: [{ checkpoint: 'durable' }, { checkpoint: 'durable', sink: 'foreach-txn' }],
  refuted: doubledBecause,
  explain: (view, past) => {
    const record = findDuplicate(view)!
    const written = (times: number): string => past.at(past.since((then) => copies(then, record) >= times))
    return [
      explainRestart(view, past),
      `The record at offset ${record} was written ${written(1)} and again ${written(2)}.`,
    ]
  },
})

const noneSkipped = always<View>(
  'the query never moves past an unwritten record',
  (view) => missingBelow(view, progressOf(driverOf(view))) === undefined,
  {
    title: "the query's offset never passes an unwritten record",
    remedies: [{ checkpoint: 'durable' }],
    refuted: skippedBecause,
    explain: explainMissing,
  },
)

export const microBatchesSuite = catalogueSuite(
  microBatches,
  [
    writtenOnce,
    noneSkipped,
    finallyHolds('every record reaches the table', (view) => missingBelow(view, view.config.records) === undefined, {
      remedies: [{ checkpoint: 'durable' }],
      refuted: skippedBecause,
      explain: explainMissing,
    }),
    sometimes(
      'the driver is down between the write and the commit log',
      (view) => !view.isUp('driver') && copies(view, progressOf(driverOf(view))) > 0,
      {
        only: ({ crashes }) => crashes > 0,
      },
    ),
    sometimes('the table skips a repeated batch', (view) => tableOf(view).skippedBatches > 0, {
      only: ({ crashes, sink, checkpoint }) =>
        crashes > 0 && checkpoint === 'durable' && (sink === 'delta' || sink === 'foreach-txn'),
    }),
    sometimes('a batch is committed', (view) => driverOf(view).commitLog.size > 0),
  ],
  {
    summary:
      'Spark Structured Streaming into Delta: offset log, commit log and `txn`; duplicates from `foreachBatch`, gaps from a lost checkpoint',
    exhaustive: {
      delta: {},
      'foreach-append': {},
      'foreach-txn': {},
      'local-checkpoint': {},
      'local-checkpoint-earliest': {},
      'local-checkpoint-same-app-id': {},
      'local-checkpoint-merge': {},
    },
    variants: [
      {
        variant: offsetLogAsProgress,
        caughtBy: noneSkipped.name,
        about: 'a restart resumes after the last planned batch, whether or not the table has it',
        fix: 'run the last batch of the offset log again unless it is in the commit log',
        config: 'delta',
        exhaustive: { delta: {} },
      },
      {
        variant: replansBatch,
        caughtBy: noneSkipped.name,
        about: 'a replayed batch includes newer records under its old id, so the table skips all of them',
        fix: 'replay a batch with exactly the offsets recorded in the offset log',
        config: 'delta',
        exhaustive: { delta: {} },
      },
    ],
  },
)
