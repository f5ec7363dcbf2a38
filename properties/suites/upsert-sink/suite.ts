/**
 * What a copy of a table promises: it ends like its source, has one row per key, and never goes back in time. The
 * contract reads only the source's log and the rows that a query returns.
 */
import * as model from '../../../models/upsert-sink/index.js'
import { type Change, upsertSink, visibleRows } from '../../../models/upsert-sink/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { lemma } from '../../oracles/lemma.js'
import { endsStaleBecause, goesBackBecause, type SinkView, writerRestarts } from './conditions.js'

type Value = string | null

const logOf = ({ nodes }: SinkView): Change[] => nodes.source[0]!.log.toArray()
const rowsOf = ({ nodes }: SinkView): Change[] => visibleRows(nodes.table[0]!).toArray()
const keysOf = (view: SinkView): string[] =>
  [...new Set([...logOf(view), ...rowsOf(view)].map(({ key }) => key))].sort()

/** The values that a key had at the source, oldest first. */
const historyOf = (view: SinkView, key: string): Value[] =>
  logOf(view)
    .filter((change) => change.key === key)
    .sort((a, b) => a.version - b.version)
    .map(({ value }) => value)
const latestOf = (view: SinkView, key: string): Value => historyOf(view, key).at(-1) ?? null
const valuesInTable = (view: SinkView, key: string): Value[] =>
  rowsOf(view)
    .filter((row) => row.key === key)
    .map(({ value }) => value)
const shownOf = ({ observers }: SinkView, key: string): Value[] => observers.shown.get(key)?.toArray() ?? []

const describe = (values: readonly Value[], separator: string): string =>
  values.map((value) => value ?? 'no row').join(separator) || 'no row'

function differsFromSource(view: SinkView, key: string): boolean {
  const values = valuesInTable(view, key)
  return values.length > 1 || (values[0] ?? null) !== latestOf(view, key)
}

/** A writer that never restarts owes nothing. */
const differingKeys = (view: SinkView): string[] =>
  view.isUp('writer') ? keysOf(view).filter((key) => differsFromSource(view, key)) : []

const explainDifference = (view: SinkView, key: string): string =>
  `For key ${key}, the source had ${describe(historyOf(view, key), ', then ')}; the table has ${describe(valuesInTable(view, key), ' and ')}.`

const converges = finallyHolds<SinkView>('the table ends like the source', none(differingKeys), {
  refuted: endsStaleBecause,
  remedies: [{ merge: 'tombstones' }],
  explain: (view) => differingKeys(view).map((key) => explainDifference(view, key)),
})

const keysNeverUpToDate = (view: SinkView): string[] =>
  differingKeys(view).filter((key) => latestOf(view, key) !== null && !shownOf(view, key).includes(latestOf(view, key)))

/** What remains of convergence where a late write can undo a newer one. */
const latestArrives = finallyHolds<SinkView>(
  'the latest value of every row reaches the table',
  none(keysNeverUpToDate),
  {
    only: ({ outOfOrder, merge }) => !outOfOrder || merge !== 'overwrite',
    explain: (view) => keysNeverUpToDate(view).map((key) => explainDifference(view, key)),
  },
)

const repeatedKeys = (view: SinkView): string[] => keysOf(view).filter((key) => valuesInTable(view, key).length > 1)

const uniqueKeys = always<SinkView>('no key has two rows', none(repeatedKeys), {
  explain: (view) => repeatedKeys(view).map((key) => explainDifference(view, key)),
})

const keysWithInventedValues = (view: SinkView): string[] =>
  keysOf(view).filter((key) => valuesInTable(view, key).some((value) => !historyOf(view, key).includes(value)))

const nothingInvented = always<SinkView>('every row has a value that the source had', none(keysWithInventedValues), {
  explain: (view) => keysWithInventedValues(view).map((key) => explainDifference(view, key)),
})

/** The table may skip values of a key, but must show the others in the order of the source. */
function followsSource(view: SinkView, key: string): boolean {
  const shown = shownOf(view, key)
  const matched = historyOf(view, key).reduce((count, value) => (shown[count] === value ? count + 1 : count), 0)
  return matched === shown.length
}
const keysThatWentBack = (view: SinkView): string[] => keysOf(view).filter((key) => !followsSource(view, key))

const monotonic = always<SinkView>('a row never goes back to an earlier state', none(keysThatWentBack), {
  refuted: goesBackBecause,
  remedies: [{ merge: 'tombstones' }],
  explain: (view) =>
    keysThatWentBack(view).map(
      (key) =>
        `For key ${key}, the source had ${describe(historyOf(view, key), ', then ')}; the table showed ${describe(shownOf(view, key), ', then ')}.`,
    ),
})

/** Keys that are wrong in the table, although a restart would read none of their changes again. */
function abandonedKeys(view: SinkView): string[] {
  const replayed = logOf(view).slice(view.nodes.writer[0]!.committed)
  return keysOf(view).filter((key) => !replayed.some((change) => change.key === key) && differsFromSource(view, key))
}

const offsetIsSafe = always<SinkView>('the table has every change before the committed offset', none(abandonedKeys), {
  only: (config) => endsStaleBecause(config) === undefined,
  explain: (view) => [
    `The writer has committed offset ${view.nodes.writer[0]!.committed}.`,
    ...abandonedKeys(view).map((key) => explainDifference(view, key)),
  ],
})

/** A variant that replaces the table's handler may lose the errors. These properties then cannot be reached. */
const errorsOccur = (['before', 'after'] as const).map((when) =>
  sometimes<SinkView>(
    `a write reports an error ${when} its effect`,
    ({ nodes }) => nodes.table[0]!.errors.includes(`error ${when} the write`),
    { only: ({ errors }) => errors > 0 },
  ),
)

export const upsertSinkSuite = catalogueSuite(
  upsertSink,
  [
    converges,
    latestArrives,
    uniqueKeys,
    nothingInvented,
    monotonic,
    lemma(offsetIsSafe),
    sometimes(
      'a row is shown, deleted and created again',
      ({ observers }) => observers.shown.some((values) => values.butLast().includes(null)),
      { only: ({ changes }) => changes > 2 },
    ),
    ...errorsOccur,
    lemma(
      sometimes<SinkView>(
        'a restarted writer has changes to write',
        ({ nodes }) => nodes.writer[0]!.epoch > 0 && !nodes.writer[0]!.pending.isEmpty(),
        { only: writerRestarts },
      ),
    ),
  ],
  {
    summary:
      'a sink for change data capture (CDC) that merges upserts and deletes in batches: replays, late writes and write errors, with versions, tombstones or a stored offset',
    exhaustive: {
      tombstones: {},
      'stored-offset': {},
      'out-of-order': {},
      overwrite: {},
      fenced: {},
      versions: {},
      'fenced-versions': {},
    },
    variants: [
      {
        variant: model.unversionedDeletes,
        caughtBy: converges.name,
        config: 'out-of-order',
        about: 'a delete is merged without regard to its version, so an old one removes a newer row',
        fix: 'give a delete the version of its change, and compare it like that of an upsert',
        exhaustive: { 'out-of-order': {} },
      },
      {
        variant: model.deletesLast,
        caughtBy: converges.name,
        config: 'stored-offset',
        about: 'a batch runs its deletes after its upserts, and removes a row that was created again',
        fix: 'reduce a batch to the last change of each key before separating upserts from deletes',
        exhaustive: { 'stored-offset': {} },
      },
      {
        variant: model.joinsFailedBatch,
        caughtBy: uniqueKeys.name,
        config: 'stored-offset',
        about: 'a failed batch shares a commit with the next one, whose changes cannot replace rows of the same commit',
        fix: 'commit each batch by itself, or reduce the joined batches to one change per key',
        exhaustive: { 'stored-offset': {} },
      },
      {
        variant: model.dropsFailedBatch,
        caughtBy: converges.name,
        about: 'the writer goes on with the next batch after an error',
        fix: 'write the batch again, or restart from the committed offset',
        exhaustive: { tombstones: {} },
      },
      {
        variant: model.commitsReadPosition,
        caughtBy: converges.name,
        about: 'the offset is committed before the write, so a crash loses the batches in memory',
        fix: 'commit an offset only when the table has acknowledged everything before it',
        exhaustive: { tombstones: {} },
      },
      {
        variant: model.skipsOverlap,
        caughtBy: converges.name,
        config: 'stored-offset',
        about: 'a replayed batch is skipped because its beginning was applied, although it also has new changes',
        fix: 'skip a batch only if it ends at or before the stored offset',
        exhaustive: { 'stored-offset': {} },
      },
    ],
  },
)
