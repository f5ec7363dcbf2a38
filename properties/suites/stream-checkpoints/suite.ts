/**
 * The guarantee of checkpoints: after a failure, the job continues as if none had occurred. Source: Carbone et al.
 * (2015), sections 3 and 4; Flink documentation, "Fault Tolerance Guarantees of Data Sources and Sinks".
 * The contract judges the counts that readers see in the table. Snapshots, transactions and the operator's state are
 * the subject of lemmas.
 */

import * as model from '../../../models/stream-checkpoints/index.js'
import { streamCheckpoints } from '../../../models/stream-checkpoints/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, none, sometimes } from '../../kinds/property.js'
import { lemma } from '../../oracles/lemma.js'
import {
  type CheckpointsView,
  givenEnoughTimeouts,
  hasTransactionalSink,
  mayFailPrecommit,
  mayMissCheckpoint,
  orderLostBecause,
  overcountedBecause,
  recountedBecause,
  recovers,
  replayedTwiceBecause,
  sinkAddsCounts,
  stateLostBecause,
  takesCheckpoints,
} from './conditions.js'
import { alignCheckpoints, exactlyOnceAdvice } from './remedies.js'
import { allArrive, countsOf, countsText, exactState, noSurplus, sameCountsAsFailureFree } from './results.js'

const duplicatedOrders = ({ observers }: CheckpointsView) => [...observers.added.filter((times) => times > 1)].sort()

const atMostOnce = always<CheckpointsView>('no order is counted twice in the table', none(duplicatedOrders), {
  only: sinkAddsCounts,
  ...exactlyOnceAdvice,
  refuted: givenEnoughTimeouts(recountedBecause),
  explain: (view) => duplicatedOrders(view).map(([order, times]) => `${order} was counted ${times} times.`),
})

const neverRetracted = always<CheckpointsView>(
  'what the table has shown is never taken back',
  ({ observers }) => observers.takenBack.isEmpty(),
  {
    title: 'output that was visible in the table is never retracted',
    ...exactlyOnceAdvice,
    refuted: givenEnoughTimeouts((config) =>
      config.sink === 'upsert' && recovers(config)
        ? 'after a restart the operator recounts from the checkpoint, and overwrites higher counts with lower ones'
        : undefined,
    ),
    explain: ({ observers }) => [...observers.takenBack].sort(),
  },
)

/** The orders before the offsets of the last completed checkpoint. */
const checkpointedOrders = ({ nodes, ids, config }: CheckpointsView) => {
  const { offsets } = nodes.coordinator[0]!.complete
  return config.partitions.flatMap((orders, i) => orders.slice(0, offsets.get(ids.source[i]!, 0)))
}

const checkpointedCounts = (view: CheckpointsView) => countsOf(checkpointedOrders(view))

const consistent = always<CheckpointsView>(
  'a complete checkpoint is a consistent cut',
  (view) => {
    const { snapshot } = view.nodes.coordinator[0]!.complete
    return snapshot === null || countsText(snapshot.counts) === countsText(checkpointedCounts(view))
  },
  {
    only: ({ checkpoints = 'shared' }) => checkpoints === 'shared',
    ...exactlyOnceAdvice,
    refuted: givenEnoughTimeouts(overcountedBecause),
    explain: (view) => {
      const { number, snapshot } = view.nodes.coordinator[0]!.complete
      return (
        `Up to the offsets of checkpoint ${number} the sources have read ${countsText(checkpointedCounts(view))}; ` +
        `the operator's state in that checkpoint counts ${countsText(snapshot!.counts)}.`
      )
    },
  },
)

const restored = always<CheckpointsView>(
  'a restored operator matches the restored offsets',
  (view) => {
    const { attempt, isRunning } = view.nodes.coordinator[0]!
    const { counts, attempt: restored } = view.nodes.operator[0]!
    return isRunning || restored !== attempt || countsText(counts) === countsText(checkpointedCounts(view))
  },
  {
    only: takesCheckpoints,
    ...exactlyOnceAdvice,
    refuted: givenEnoughTimeouts((config) => stateLostBecause(config) ?? replayedTwiceBecause(config)),
    explain: (view) => {
      const { number } = view.nodes.coordinator[0]!.complete
      return (
        `Up to the offsets of checkpoint ${number} the sources have read ${countsText(checkpointedCounts(view))}, ` +
        `which they will not replay; the operator resumes with ${countsText(view.nodes.operator[0]!.counts)}.`
      )
    },
  },
)

/** Checkpointed orders that are invisible to readers because their transactions are orphaned. */
const lostOrders = (view: CheckpointsView): string[] => {
  const { nodes, observers, inFlight } = view
  const operator = nodes.operator[0]!
  if (operator.attempt !== nodes.coordinator[0]!.attempt) return []
  const unseen = checkpointedOrders(view).filter((order) => !observers.added.has(order))
  if (unseen.length === 0) return unseen
  const isKnown = (transaction: string) =>
    operator.pending.includes(transaction) ||
    inFlight.some(({ message }) => message.type === 'commit' && message.transaction === transaction)
  const known = nodes.table[0]!.open.filter((_, transaction) => isKnown(transaction))
  return unseen.filter((order) => !known.some((orders) => orders.includes(order)))
}

const nothingLost = always<CheckpointsView>('no order of a complete checkpoint is lost', none(lostOrders), {
  title: 'no order covered by a completed checkpoint is lost',
  only: (config) => hasTransactionalSink(config) && takesCheckpoints(config),
  ...exactlyOnceAdvice,
  remedies: (config) => [alignCheckpoints(config)],
  refuted: givenEnoughTimeouts(orderLostBecause),
  explain: (view) =>
    `${lostOrders(view).join(' and ')} will not be read again, and the transaction that counts them will never be committed.`,
})

const onlyCheckpointedVisible = always<CheckpointsView>(
  'readers see only what belongs to a complete checkpoint',
  (view) => view.observers.added.every((_, order) => checkpointedOrders(view).includes(order)),
  {
    title: 'readers see only output covered by a completed checkpoint',
    only: hasTransactionalSink,
    ...exactlyOnceAdvice,
    refuted: givenEnoughTimeouts(overcountedBecause),
    explain: (view) => {
      const early = [...view.observers.added.keys()].filter((order) => !checkpointedOrders(view).includes(order)).sort()
      return `${early.join(' and ')} is visible in the table, but would be replayed after a failure.`
    },
  },
)

/** A variant that replaces the barrier's or the table's handler may lose the errors. These then cannot be reached. */
const errorsOccur = (['before', 'after'] as const).map((when) =>
  sometimes<CheckpointsView>(
    `a pre-commit reports an error ${when} its flush`,
    ({ nodes }) => nodes.table[0]!.errors.includes(`error ${when} the flush`),
    { only: (config) => mayFailPrecommit(config) && config.timeouts > 0 },
  ),
)

/** The same for a variant that replaces the coordinator's handlers. */
const missesOccur = [
  sometimes<CheckpointsView>(
    'a checkpoint expires',
    ({ nodes }) => nodes.coordinator[0]!.misses?.includes('the checkpoint has expired') ?? false,
    { only: mayMissCheckpoint },
  ),
  sometimes<CheckpointsView>(
    'the notification of a checkpoint is lost',
    ({ nodes }) => nodes.coordinator[0]!.misses?.includes('the notification is lost') ?? false,
    { only: mayMissCheckpoint },
  ),
]

export const streamCheckpointsSuite = catalogueSuite(
  streamCheckpoints,
  [
    lemma(atMostOnce),
    lemma(consistent),
    lemma(restored),
    lemma(nothingLost),
    lemma(onlyCheckpointedVisible),
    neverRetracted,
    sameCountsAsFailureFree,
    allArrive,
    noSurplus,
    lemma(exactState),
    lemma(
      sometimes<CheckpointsView>(
        'a checkpoint in the middle of the stream completes',
        (view) => {
          const { number, offsets } = view.nodes.coordinator[0]!.complete
          const read = offsets.reduce((sum, offset) => sum + offset, 0)
          return number > 0 && read > 0 && read < view.config.partitions.flat().length
        },
        { only: (config) => takesCheckpoints(config) && config.timeouts > 1 && config.partitions.flat().length > 1 },
      ),
    ),
    lemma(
      sometimes<CheckpointsView>(
        'an order is held back until the barriers are aligned',
        ({ nodes }) => nodes.operator[0]!.heldBack.size > 0,
        {
          title: 'an order is buffered during barrier alignment',
          only: (config) =>
            config.mode !== 'at-least-once' &&
            config.partitions.length > 1 &&
            takesCheckpoints(config) &&
            config.timeouts > 1,
        },
      ),
    ),
    sometimes('the job goes on from a checkpoint', ({ observers }) => observers.recovery.from.some((n) => n > 0), {
      title: 'the job recovers from a checkpoint',
      only: (config) => recovers(config) && takesCheckpoints(config) && config.timeouts > 0,
    }),
    lemma(
      sometimes<CheckpointsView>('the job starts all over again', ({ observers }) => observers.recovery.from.has(0), {
        title: 'the job restarts from the beginning of the stream',
        only: recovers,
      }),
    ),
    lemma(
      sometimes<CheckpointsView>(
        'a transaction is committed after a restart',
        ({ observers }) => observers.recovery.commits > 0,
        {
          only: (config) =>
            hasTransactionalSink(config) && recovers(config) && !stateLostBecause(config) && config.timeouts > 0,
        },
      ),
    ),
    ...errorsOccur,
    ...missesOccur,
  ],
  {
    summary:
      'a streaming job with aligned checkpoints, like Flink: state and output guarantees after a failure, and after an outage longer than `transaction.timeout.ms`',
    exhaustive: {
      'one-order': {
        fields: { partitions: [['Delhi 1'], []] },
        faults: { timeout: 3 },
        without: ['a checkpoint in the middle of the stream completes'],
      },
      'two-orders-no-crash': {
        fields: { partitions: [['Delhi 1'], ['Delhi 2']] },
        faults: { crash: 0, restart: 0, timeout: 4 },
        without: [
          'the job goes on from a checkpoint',
          'the job starts all over again',
          'a transaction is committed after a restart',
        ],
      },
      'two-orders-upsert': {
        config: 'upsert',
        fields: { partitions: [['Delhi 1', 'Delhi 2'], []] },
        faults: { timeout: 5 },
      },
      increment: {},
      'long-outage-one-order': {
        config: 'long-outage',
        fields: { partitions: [['Delhi 1'], []] },
        faults: { timeout: 3 },
      },
      'at-least-once': {},
      'failed-precommit-no-crash': {
        config: 'failed-precommit',
        faults: { crash: 0, restart: 0, timeout: 5 },
      },
      'missed-checkpoints-no-crash': {
        config: 'missed-checkpoints',
        faults: { crash: 0, restart: 0, timeout: 6 },
        without: [
          'the job goes on from a checkpoint',
          'the job starts all over again',
          'a transaction is committed after a restart',
        ],
      },
    },
    variants: [
      {
        variant: model.noAlignment,
        exhaustive: { 'no-crash': { faults: { crash: 0, restart: 0 } } },
        caughtBy: consistent.name,
        about:
          "the operator includes orders that follow a barrier in that barrier's checkpoint, so they are counted again on replay",
        fix: 'hold back an input after its barrier until all barriers have arrived: execution.checkpointing.mode=EXACTLY_ONCE',
      },
      {
        variant: model.localDisk,
        caughtBy: restored.name,
        exhaustive: { 'one-order': { fields: { partitions: [['Delhi 1'], []] }, faults: { timeout: 3 } } },
        about: "the operator's snapshot is on the disk of its own machine, and lost together with it",
        fix: 'point execution.checkpointing.dir at storage that every machine can read, such as S3 or HDFS',
      },
      {
        variant: model.commitsAtBarrier,
        exhaustive: { 'no-crash': { faults: { crash: 0, restart: 0 } } },
        caughtBy: onlyCheckpointedVisible.name,
        about: 'the transaction is committed before the checkpoint is complete, and its orders are read again',
        fix: 'only pre-commit at the barrier, and commit when the checkpoint is complete',
      },
      {
        variant: model.forgetsPending,
        caughtBy: nothingLost.name,
        exhaustive: { 'one-order': { fields: { partitions: [['Delhi 1'], []] }, faults: { timeout: 3 } } },
        about: 'a pre-committed transaction is not committed after a restart, although its orders are not read again',
        fix: 'keep pending transactions in the snapshot, and commit them on restore',
      },
      {
        variant: model.mixesCheckpoints,
        caughtBy: consistent.name,
        exhaustive: { 'one-order': { fields: { partitions: [['Delhi 1'], []] }, faults: { timeout: 3 } } },
        about: 'sources resume from the offsets of a checkpoint that the operator never completed',
        fix: 'restore every task from the same complete checkpoint',
      },
      {
        variant: model.ignoresFailedPrecommit,
        caughtBy: allArrive.name,
        config: 'failed-precommit',
        exhaustive: { 'no-crash': { config: 'failed-precommit', faults: { crash: 0, restart: 0, timeout: 5 } } },
        about:
          'the checkpoint is acknowledged although the flush failed, so its orders are neither written nor read again',
        fix: 'check for errors of the flush before acknowledging the checkpoint, and fail the task if there is one',
      },
    ],
  },
)
