/** What the sink's tables must hold, and that the writers finish. Expected values come from the input alone. */
import { pairOperations } from '../../../checkers/history/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import type { idempotentSink } from '../../../models/idempotent-sink/index.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { isAnyDown } from '../../oracles/client-responses.js'

type View = ViewOf<typeof idempotentSink>

export const hasOrders = ({ orders }: View['config']): boolean => orders.length > 0
export const hasRuns = ({ runs }: View['config']): boolean => runs.length > 0
export const hasExpiringKeys = (config: View['config']): boolean => hasOrders(config) && (config.expiries ?? 0) > 0

const rowsText = (rows: readonly string[]): string => (rows.length === 0 ? 'no rows' : `rows ${rows.join(', ')}`)

/** One sentence for each table that differs from the result of applying every order once. */
function wrongTables({ nodes, config }: View): string[] {
  const { orders, dailyCount } = nodes.sink[0]!
  const rows = [...orders].sort()
  const expectedRows = config.table === 'orders' ? [...config.orders].sort() : []
  const expectedCount = config.table === 'daily' ? config.orders.length : 0
  const hasRows = rows.length === expectedRows.length && rows.every((row, i) => row === expectedRows[i])
  return [
    ...(hasRows ? [] : [`The orders table has ${rowsText(rows)}, and should have ${rowsText(expectedRows)}.`]),
    ...(dailyCount === expectedCount ? [] : [`The daily count is ${dailyCount}, and should be ${expectedCount}.`]),
  ]
}

export const tablesMatchInput = finallyHolds<View>(
  'the tables end with every order exactly once',
  (view) => wrongTables(view).length === 0 || isAnyDown(view, view.ids.consumer),
  {
    only: hasOrders,
    explain: (view) => [`The partition holds ${view.config.orders.join(', ')}.`, ...wrongTables(view)],
  },
)

export const consumerFinishes = finallyHolds<View>(
  'the consumer reaches the end of the partition',
  (view) => view.nodes.consumer.every(({ isDone }) => isDone) || isAnyDown(view, view.ids.consumer),
  {
    only: hasOrders,
    explain: ({ nodes, config }) =>
      `The consumer gets no further than offset ${nodes.consumer[0]!.offset ?? nodes.broker[0]!.committed}, ` +
      `and never learns that the partition ends at offset ${config.orders.length}.`,
  },
)

/** The number of the latest run that the scheduler has started, or 0. */
const lastStarted = ({ history }: View): number =>
  Math.max(0, ...history.filter(({ type, f }) => type === 'invoke' && f === 'report').map(({ value }) => Number(value)))

const countOfRun = ({ config }: View, run: number): number | undefined => (run === 0 ? 0 : config.runs[run - 1])

const reportEndsWithSomeCount = finallyHolds<View>(
  'the report ends with the count of some run',
  (view) => view.config.runs.includes(view.nodes.sink[0]!.orderCount) || view.nodes.sink[0]!.writtenByRun === 0,
  {
    only: hasRuns,
    explain: ({ nodes }) => `The report has an order count of ${nodes.sink[0]!.orderCount}, which no run has counted.`,
  },
)

export const reportMatchesRun = always<View>(
  'the report has the count of the run that wrote it',
  (view) => view.nodes.sink.every(({ orderCount, writtenByRun }) => orderCount === countOfRun(view, writtenByRun)),
  {
    only: hasRuns,
    weaker: [reportEndsWithSomeCount],
    explain: (view) => {
      const { orderCount, writtenByRun } = view.nodes.sink[0]!
      const counted = countOfRun(view, writtenByRun)
      const report = `The report has an order count of ${orderCount}`
      if (writtenByRun === 0) return `${report}, but names no run as its writer.`
      return `${report} from run ${writtenByRun}, ${counted === undefined ? 'which does not exist' : `which counted ${counted}`}.`
    },
  },
)

const isReportOfFailedRun = ({ history, nodes }: View): boolean =>
  pairOperations(history).some(
    ({ f, status, input }) => f === 'report' && status === 'fail' && input === nodes.sink[0]!.writtenByRun,
  )

const runSucceeds = sometimes<View>(
  'the scheduler is told that a run has succeeded',
  ({ history }) => history.some(({ f, type }) => f === 'report' && type === 'ok'),
  { only: hasRuns },
)

/** A timeout leaves the outcome open, so a run that gives up must respond with `abandon`, and not with `fail`. */
export const failedRunHasNoEffect = always<View>(
  'a run that has failed never writes the report',
  (view) => !isReportOfFailedRun(view),
  {
    only: hasRuns,
    weaker: [runSucceeds],
    explain: ({ nodes }) =>
      `The scheduler was told that run ${nodes.sink[0]!.writtenByRun} failed, but that run wrote the report.`,
  },
)

export const lastRunIsReported = finallyHolds<View>(
  'the report ends with the result of the last run',
  (view) => view.nodes.sink[0]!.writtenByRun === lastStarted(view) || isAnyDown(view, view.ids.run),
  {
    only: hasRuns,
    explain: (view) => {
      const { writtenByRun } = view.nodes.sink[0]!
      const report = writtenByRun === 0 ? 'no report is ever written' : `the report stays that of run ${writtenByRun}`
      return `Run ${lastStarted(view)} was started, but ${report}.`
    },
  },
)

const unfinishedRuns = (view: View) =>
  view.ids.run.filter((id, i) => view.nodes.run[i]!.op !== null && !view.nodes.run[i]!.isDone && view.isUp(id))

export const runsFinish = finallyHolds<View>('every run finishes', none(unfinishedRuns), {
  only: hasRuns,
  explain: (view) => unfinishedRuns(view).map((id) => `${id} has started, and never finishes.`),
})
