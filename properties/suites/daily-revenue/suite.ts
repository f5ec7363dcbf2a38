/** The revenue pipeline counts each order once under any failure, and needs every one of its mechanisms to do so. */
import { deliveryCheckers } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { AMOUNT } from '../../../models/daily-revenue/configs.js'
import * as model from '../../../models/daily-revenue/index.js'
import { dailyRevenue } from '../../../models/daily-revenue/index.js'
import { revenueOf } from '../../../models/daily-revenue/state.js'
import { permanentCrashes } from '../../../models/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, history, none, sometimes } from '../../kinds/property.js'

type View = ViewOf<typeof dailyRevenue>

type Config = View['config']

const hasRequest = ({ customers }: Config, f: 'publish' | 'amend'): boolean =>
  customers.flat().some((request) => request.f === f)
const amends = (config: Config): boolean => hasRequest(config, 'amend')
/** Only new rows are billed, not amendments. */
const bills = (config: Config): boolean => config.asks > 0 && hasRequest(config, 'publish') && !amends(config)
const recovers = ({ faults: { crash = 0, restart = 0 } }: Config): boolean => crash > 0 && restart > 0
/** Whether a worker may lose a partition during processing. */
const mayReassign = (config: Config): boolean => hasRequest(config, 'publish') && recovers(config)

const partitions = ({ nodes }: View) => nodes.broker[0]!.partitions
const warehouse = ({ nodes }: View) => nodes.warehouse[0]!

/** Orders that have more than one row. */
const duplicatedOrders = (view: View) => {
  const rows = [...warehouse(view).rows.values()]
  return [...new Set(rows.map(({ order }) => order))].filter(
    (order) => rows.filter((row) => row.order === order).length > 1,
  )
}

const countedOnce = always<View>('no order is counted twice', none(duplicatedOrders), {
  explain: (view) => {
    const rows = [...warehouse(view).rows.values()].map(({ order, amount }) => `${order} ${amount}`).sort()
    return `Order ${duplicatedOrders(view).join(' and ')} has more than one row: ${rows.join(', ')}.`
  },
})

/** Orders behind the committed offsets without a row, which neither a worker nor the network holds. */
const lostOrders = (view: View): string[] => {
  const known = new Set([...warehouse(view).rows.values()].map(({ order }) => order))
  const behind = partitions(view)
    .toArray()
    .flatMap(({ log, committed }) => log.take(committed).toArray())
    .map(({ order }) => order)
    .filter((order) => !known.has(order))
  if (behind.length === 0) return behind
  const { nodes, inFlight } = view
  const held = new Set([
    ...nodes.worker.flatMap(({ tasks }) => [...tasks.values()].map(({ record }) => record?.order)),
    ...inFlight.map(({ message }) => (message.type === 'upsert' ? message.order : undefined)),
  ])
  return [...new Set(behind)].filter((order) => !held.has(order))
}

const nothingLost = always<View>('no order is lost', none(lostOrders), {
  explain: (view) => [
    `Order ${lostOrders(view).join(' and ')} has no row, and is no longer held by a worker or in flight.`,
    `The committed offsets are past it (${partitions(view)
      .map(({ committed }, i) => `partition ${i}: ${committed}`)
      .join(', ')}), so it will not be read again.`,
  ],
})

const amendmentsKept = always<View>('an amended order stays amended', ({ observers }) => observers.wentBack.isEmpty(), {
  title: 'an amended order never reverts to an older version',
  only: amends,
  explain: ({ observers }) => [...observers.wentBack].sort(),
})

/** The total value of the orders after amendments. */
const expectedRevenue = ({ config }: View): number => {
  const amounts = new Map<string, number>()
  for (const request of config.customers.flat())
    if (request.f !== 'receive') amounts.set(request.value, AMOUNT[request.f])
  return [...amounts.values()].reduce((sum, amount) => sum + amount, 0)
}

function unreadBecause({ faults, workers, partitions, timeouts }: Config): string | null | undefined {
  const crashed = permanentCrashes(faults)
  if (crashed >= workers) return 'no worker is left to read the orders'
  // Only the evictions of live workers count towards the bound: a check of progress grants the later timeouts.
  if (crashed === 0 || crashed + timeouts < workers) return undefined
  return partitions === 1
    ? 'the model has no heartbeats, so an evicted idle worker never rejoins to replace one that has crashed'
    : null
}

const revenueMatches = finallyHolds<View>(
  'the revenue equals the orders',
  (view) => revenueOf(warehouse(view)) === expectedRevenue(view),
  {
    title: 'the reported revenue eventually equals the sum of the orders',
    refuted: unreadBecause,
    explain: (view) => `The orders total ${expectedRevenue(view)}, but the report shows ${revenueOf(warehouse(view))}.`,
  },
)

/** Billing receives the rows that are new in the warehouse. */
const billedOnce = history<View>('no order is billed twice', deliveryCheckers['at-most-once']!(), { only: bills })

const isReportComplete = (view: View) => revenueOf(warehouse(view)) === expectedRevenue(view)

const PLACED = { f: 'publish', value: 'A' } as const
const AMENDED_LATER = { f: 'amend', value: 'A' } as const

export const dailyRevenueSuite = catalogueSuite(
  dailyRevenue,
  [
    countedOnce,
    nothingLost,
    amendmentsKept,
    billedOnce,
    revenueMatches,
    sometimes('the report is complete', isReportComplete),
    sometimes(
      'an order is in the log twice',
      (view) => partitions(view).some(({ log }) => log.toSet().size < log.size),
      { only: (config) => config.timeouts > 0 && hasRequest(config, 'publish') },
    ),
    sometimes(
      'an order is handed to the warehouse twice',
      ({ observers }) => observers.handedIn.some((times) => times > 1),
      { title: 'an order is delivered to the warehouse twice', only: mayReassign },
    ),
    sometimes(
      'a former owner is refused by the warehouse',
      ({ inFlight }) => inFlight.some(({ from, message }) => from === 'warehouse' && message.type === 'refused'),
      { title: 'the warehouse fences a former owner of a partition', only: mayReassign },
    ),
    sometimes('a partition has its third owner', (view) => partitions(view).some(({ epoch }) => epoch > 2), {
      title: 'a partition is reassigned twice',
      only: recovers,
    }),
    sometimes(
      'an order is billed',
      (view) => view.history.some(({ f, type, value }) => f === 'receive' && type === 'ok' && value !== null),
      { only: bills },
    ),
  ],
  {
    summary:
      'a pipeline that counts each order exactly once despite failures, and what breaks when each safeguard is removed',
    exhaustive: {
      'one-order': { config: 'orders', fields: { customers: [[PLACED]], asks: 1 }, faults: { restart: 0 } },
      'one-order-amended': { config: 'amended', faults: { crash: 0, restart: 0, timeout: 1 } },
    },
    variants: [
      {
        variant: model.insertsRows,
        exhaustive: { 'one-order': { fields: { customers: [[PLACED]], asks: 0 } } },
        caughtBy: countedOnce.name,
        config: 'patient',
        about: 'an order that is delivered twice is inserted twice',
        fix: 'upsert by the key of the order',
      },
      {
        variant: model.keyedByOffset,
        exhaustive: { 'one-order': { fields: { customers: [[PLACED]], asks: 0 } } },
        caughtBy: countedOnce.name,
        config: 'orders',
        about: 'rows are keyed by offset, so an order that was published twice gets two rows',
        fix: 'key the rows by order, not by offset',
      },
      {
        variant: model.noDurableOffsets,
        exhaustive: { 'nobody-asks': { fields: { asks: 0 } } },
        caughtBy: nothingLost.name,
        config: 'orders',
        about: "a worker's progress is not durable, so after a crash its successor starts at the end of the partition",
        fix: 'commit offsets durably, and resume from them',
      },
      {
        variant: model.commitsFirst,
        exhaustive: { orders: {} },
        caughtBy: nothingLost.name,
        config: 'orders',
        about: 'the offset is committed before the row is written, and a crash between the two loses the order',
        fix: 'commit the offset after the row is written',
      },
      {
        variant: model.noFence,
        exhaustive: { 'no-crash': { faults: { crash: 0, restart: 0, timeout: 1 } } },
        caughtBy: amendmentsKept.name,
        config: 'amended',
        about: 'a delayed write from a worker that was presumed dead overwrites the amended amount',
        fix: 'send a fencing token with each write, and refuse older ones',
      },
      {
        variant: model.roundRobin,
        exhaustive: {
          'one-order': {
            fields: { customers: [[PLACED, AMENDED_LATER]] },
            faults: { crash: 0, restart: 0, timeout: 0 },
          },
        },
        caughtBy: amendmentsKept.name,
        config: 'two-partitions',
        about: 'an order and its amendment go to different partitions, so they can be processed in either order',
        fix: 'partition by the key of the order',
      },
    ],
  },
)
