/** The guarantee of an incremental load: it copies every committed row, in commit order. */
import type { ViewOf } from '../../../kernel/index.js'
import { cursorFromMaxId, polledSource, waitsForGaps } from '../../../models/polled-source/index.js'
import { rowsAfter } from '../../../models/polled-source/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import type { Past } from '../../kinds/past.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'

type View = ViewOf<typeof polledSource>

const databaseOf = ({ nodes }: View) => nodes.database[0]!
const pollerOf = ({ nodes }: View) => nodes.poller[0]!
const missing = (view: View) => databaseOf(view).committed.filter((id) => !pollerOf(view).copied.includes(id))
const skipped = (view: View): number | undefined =>
  missing(view).find((id) => !rowsAfter(databaseOf(view), pollerOf(view).cursor, view.config).includes(id))

const explainTransaction = (id: number, past: Past<View>): string =>
  `Transaction ${id} got its id ${past.at(past.since((then) => databaseOf(then).nextId > id))} and committed ` +
  `${past.at(past.since((then) => databaseOf(then).committed.includes(id)))}.`

function skippedBecause({ reads, lookback, transactions }: View['config']): string | undefined {
  if (reads !== 'by-id' || transactions <= lookback) return undefined
  return lookback === 0
    ? 'ids are assigned before the commit, so a slow transaction can commit behind a cursor that has already passed its id'
    : 'a lookback only narrows the gap: a transaction that stays open for longer still commits behind it'
}

const noneSkipped = always<View>('the cursor skips no committed row', none(skipped), {
  remedies: [{ reads: 'below-xmin' }],
  refuted: skippedBecause,
  explain: (view, past) => {
    const [id, { cursor }] = [skipped(view)!, pollerOf(view)]
    const polled = past.since(({ inFlight }) =>
      inFlight.some(({ message }) => message.type === 'rows' && message.cursor === cursor),
    )
    return [
      explainTransaction(id, past),
      `The poll ${past.at(polled)} did not return its row, but moved the cursor to ${cursor}.`,
      `Later polls ask for ids above ${cursor - view.config.lookback}, so row ${id} is never copied.`,
    ]
  },
})

const allCopied = finallyHolds<View>('every committed row is copied', (view) => missing(view).isEmpty(), {
  remedies: [{ reads: 'below-xmin' }],
  refuted: skippedBecause,
  explain: (view, past) => [
    explainTransaction(missing(view).first()!, past),
    `No transaction is open, the cursor stays at ${pollerOf(view).cursor}, and the row is not copied.`,
  ],
})

/** Two consecutively copied rows that were committed in the opposite order. */
function findReorderedRows(view: View): [number, number] | undefined {
  const [{ copied }, { committed }] = [pollerOf(view), databaseOf(view)]
  return copied.zip(copied.rest()).find(([a, b]) => committed.indexOf(a) > committed.indexOf(b))
}

const inOrder = always<View>('rows are copied in commit order', none(findReorderedRows), {
  only: ({ lookback }) => lookback === 0,
  remedies: [{ reads: 'commit-log' }],
  refuted: ({ reads }) =>
    reads === 'commit-log'
      ? undefined
      : 'transaction ids tell which transaction wrote first, not which committed first',
  explain: (view, past) => [
    ...findReorderedRows(view)!.map((id) => explainTransaction(id, past)),
    `They were copied in the order ${findReorderedRows(view)!.join(', ')}.`,
  ],
})

export const polledSourceSuite = catalogueSuite(
  polledSource,
  [
    noneSkipped,
    allCopied,
    inOrder,
    sometimes('a transaction commits while an older one is open', (view) => {
      const { open, committed } = databaseOf(view)
      return open.some((older) => committed.some((id) => id > older))
    }),
    sometimes(
      'the rows of all transactions are copied',
      (view) => pollerOf(view).copied.size === view.config.transactions,
    ),
  ],
  {
    summary:
      'an incremental load by transaction id skips rows that commit late; reading below the oldest open transaction does not',
    exhaustive: {
      'by-id': {},
      lookback: {},
      'below-xmin': {},
      'below-xmin-any-order': { config: 'below-xmin', without: [inOrder.name] },
      'commit-log': {},
    },
    variants: [
      {
        variant: cursorFromMaxId,
        caughtBy: noneSkipped.name,
        about: 'the cursor is set to max(id) of the source table, past rows that the poll held back',
        fix: 'advance the cursor only to the highest id that the poll returned',
        config: 'below-xmin',
        exhaustive: { 'below-xmin': {} },
      },
      {
        variant: waitsForGaps,
        caughtBy: allCopied.name,
        about: 'the poller waits for every missing id, and the id of a rolled-back transaction never appears',
        fix: 'wait only for transactions that are still open: read below pg_snapshot_xmin(pg_current_snapshot())',
        config: 'below-xmin',
        exhaustive: { 'below-xmin': {} },
      },
    ],
  },
)
