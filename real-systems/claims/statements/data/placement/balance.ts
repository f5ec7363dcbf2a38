/** How evenly keys spread, measured as the share of the fullest partition. */
import * as fc from 'fast-check'
import { type Draw, type Experiment, forAll, measured } from '../experiment.js'
import { loadOf, percent, times, withThousands } from '../figures.js'
import { keyText } from '../keys.js'
import { kafkaPartition, rangePartition, sparkPartition } from './partitioners.js'

const PARTITIONS = 32
const WRITES = 5_000

/** `partitionOf` gives the partition of the i-th write. */
const noHotPartition = (partitionOf: (i: number, draw: Draw) => number): Experiment =>
  measured('no partition gets more than twice its share', (draw) => {
    const { used, fullest } = loadOf(times(WRITES, (i) => partitionOf(i, draw)))
    return {
      holds: fullest <= 2 / PARTITIONS,
      basis: `${withThousands(WRITES)} generated writes`,
      summary: `The writes reach ${used} of ${PARTITIONS} partitions. The fullest gets ${percent(fullest)}; an even share is ${percent(1 / PARTITIONS)}.`,
      tables: [],
    }
  })

const hashed = (keyOf: (i: number, draw: Draw) => string): Experiment =>
  noHotPartition((i, draw) => kafkaPartition(keyOf(i, draw), PARTITIONS))

const PAYMENTS = Object.entries({ upi: 80, card: 15, netbanking: 3, wallet: 2 }).flatMap(([method, share]) =>
  times(share, () => method),
)
const paymentMethod = (draw: Draw): string => PAYMENTS[draw(PAYMENTS.length)]!

const DAY_MS = 86_400_000
const MIDNIGHT = 20_000 * DAY_MS
/** Milliseconds, increasing with every write of today. */
const timestamp = (i: number, draw: Draw): number => MIDNIGHT + 10 * i + draw(10)
const DAYS = times(PARTITIONS - 1, (i) => String(MIDNIGHT - i * DAY_MS)).reverse()
const SHARDS = times(PARTITIONS, (shard) => String(shard).padStart(2, '0'))

/** With this many, a quarter above the mean is five standard deviations. */
const KEYS_PER_PARTITION = 400

const distinctKeys = forAll(
  'the fullest partition is within 25% of an even share',
  fc.record({
    prefix: fc.constantFrom('user_', 'USER_', 'user ', 'ग्राहक-', ''),
    first: fc.nat(),
    step: fc.constantFrom(1, 2, 32, 1000),
    partitions: fc.integer({ min: 2, max: PARTITIONS }),
  }),
  ({ prefix, first, step, partitions }) => {
    const ids = times(KEYS_PER_PARTITION * partitions, (i) => `${prefix}${first + i * step}`)
    const { fullest } = loadOf(ids.map((id) => kafkaPartition(id, partitions)))
    if (fullest <= 1.25 / partitions) return undefined
    return {
      summary: `One of ${partitions} partitions gets ${percent(fullest)} of the keys ${ids[0]}, ${ids[1]}, …`,
      tables: [],
    }
  },
  20,
)

const spellings = forAll('spellings of one key share a partition', fc.constantFrom(...new Set(PAYMENTS)), (key) => {
  const rows = [key, key.toUpperCase(), `${key} `].map((each) => [
    keyText(each),
    String(kafkaPartition(each, PARTITIONS)),
  ])
  const { used } = loadOf(rows.map(([, partition]) => partition))
  if (used === 1) return undefined
  return {
    summary: `The hash sees bytes: ${rows.length} spellings land in ${used} partitions.`,
    tables: [{ title: 'placement', columns: ['key', 'partition'], rows }],
  }
})

const STORES = 10

const tenStores = forAll(
  'each store gets a partition of its own',
  fc.record({ prefix: fc.constantFrom('store-', 'STORE_', 'store '), first: fc.integer({ min: 1, max: 9_999 }) }),
  ({ prefix, first }) => {
    const byPartition = Map.groupBy(
      times(STORES, (i) => `${prefix}${first + i}`),
      (id) => kafkaPartition(id, STORES),
    )
    if (byPartition.size === STORES) return undefined
    const stores = times(STORES, (partition) => byPartition.get(partition) ?? [])
    const rows = stores.map((ids, partition) => [String(partition), percent(ids.length / STORES, 0), ids.join(', ')])
    return {
      summary: `The stores fill ${byPartition.size} of ${STORES} partitions, and ${Math.max(...stores.map(({ length }) => length))} of them share the fullest.`,
      tables: [{ title: 'equally busy stores', columns: ['partition', 'load', 'keys'], rows }],
    }
  },
)

const HOURS = 24
const ORDERS_PER_HOUR = 1_000

interface Order {
  readonly id: number
  readonly store: number
  readonly hour: number
}

/** The best case for a key: each of its values has a partition to itself. */
const relievesStores = (name: string, keyOf: (order: Order) => string): Experiment =>
  measured('within an hour, the busiest key gets fewer writes than with store_id alone', (draw) => {
    const hours = times(HOURS, (hour) =>
      times(ORDERS_PER_HOUR, (i) => ({ id: hour * ORDERS_PER_HOUR + i, store: draw(STORES), hour })),
    )
    const measure = (label: string, key: (order: Order) => string) => {
      const loads = hours.map((orders) => loadOf(orders.map(key)))
      const active = Math.max(...loads.map(({ used }) => used))
      const peak = Math.max(...loads.map(({ fullest }) => fullest))
      return { peak, row: [label, String(loadOf(hours.flat().map(key)).used), String(active), percent(peak)] }
    }
    const [plain, compound] = [measure('store_id', ({ store }) => String(store)), measure(name, keyOf)]
    return {
      holds: compound.peak < plain.peak,
      basis: `${withThousands(HOURS * ORDERS_PER_HOUR)} generated orders`,
      summary: `The busiest key takes ${percent(compound.peak)} of an hour's writes; with store_id alone, ${percent(plain.peak)}.`,
      tables: [
        {
          title: 'a day of orders',
          columns: ['key', 'keys a day', 'keys an hour', 'busiest key'],
          rows: [plain.row, compound.row],
        },
      ],
    }
  })

export const balanceExperiments = {
  'hash-distinct-keys': distinctKeys,
  'hash-spellings': spellings,
  'hash-payment-method': hashed((_, draw) => paymentMethod(draw)),
  'hash-salted-payment-method': hashed((_, draw) => `${paymentMethod(draw)}#${draw(1_000)}`),
  'hash-timestamp': hashed((i, draw) => String(timestamp(i, draw))),
  'hash-date': hashed((i, draw) => String(Math.floor(timestamp(i, draw) / DAY_MS))),
  'hash-nulls': noHotPartition((i, draw) => sparkPartition(draw(5) === 0 ? null : `user_${i}`, PARTITIONS)),
  'range-timestamp': noHotPartition((i, draw) => rangePartition(String(timestamp(i, draw)), DAYS)),
  'range-shard-and-timestamp': noHotPartition((i, draw) => {
    const shard = SHARDS[kafkaPartition(`device_${draw(WRITES)}`, PARTITIONS)]
    return rangePartition(`${shard}#${timestamp(i, draw)}`, SHARDS.slice(1))
  }),
  'ten-stores': tenStores,
  'store-and-hour': relievesStores('store_id#hour', ({ store, hour }) => `${store}#${hour}`),
  'store-and-suffix': relievesStores(
    'store_id#suffix',
    ({ store, id }) => `${store}#${kafkaPartition(String(id), HOURS)}`,
  ),
}
