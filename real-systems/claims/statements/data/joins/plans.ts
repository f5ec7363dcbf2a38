/**
 * Distributed joins as plans: which rows each task gets. Every task then joins its own rows.
 *
 * Faithful to: Spark SQL's hash partitioning, bucketing and `concat_ws`; the retry of a single map task in SPARK-38160.
 * Left out: the planner (plans that it would refuse can be written here, to show why), adaptive execution, compression.
 * Assumed: one task on each executor, and one string column as the join key.
 */
import { times } from '../figures.js'
import { compareKeys, type RowKey } from '../keys.js'
import { sparkPartition } from '../placement/partitioners.js'
import type { JoinSide, JoinSides, Row } from './local.js'

/** The input of each task. Task i runs on executor i. */
export type Plan = readonly JoinSides[]

function routed({ left, right }: JoinSides, tasks: number, taskOf: (row: Row) => number): Plan {
  const [lefts, rights] = [Map.groupBy(left, taskOf), Map.groupBy(right, taskOf)]
  return times(tasks, (task) => ({ left: lefts.get(task) ?? [], right: rights.get(task) ?? [] }))
}

/** No shuffle: every row is joined where it is read. */
export const inPlace = (sides: JoinSides, tasks: number): Plan => routed(sides, tasks, ({ node }) => node)

export const shuffle = (sides: JoinSides, tasks: number): Plan =>
  routed(sides, tasks, ({ key }) => sparkPartition(key, tasks))

export const broadcast = (sides: JoinSides, tasks: number, side: JoinSide): Plan =>
  inPlace(sides, tasks).map((task) => ({ ...task, [side]: sides[side] }))

/** The table as `bucketBy` stores it. */
export const bucketed = <R extends Row>(rows: readonly R[], buckets: number): R[] =>
  rows.map((row) => ({ ...row, node: sparkPartition(row.key, buckets) }))

/** The table sorted along the Z-curve of key and day, then cut into files of equal size. */
export function zOrdered<R extends Row & { readonly day: number }>(rows: readonly R[], files: number): R[] {
  const keyRank = scaledRanks(
    rows.map(({ key }) => key),
    compareKeys,
  )
  const dayRank = scaledRanks(
    rows.map(({ day }) => day),
    (a, b) => a - b,
  )
  return rows
    .map((row) => ({ row, z: 2 * spreadBits(keyRank.get(row.key)!) + spreadBits(dayRank.get(row.day)!) }))
    .sort((a, b) => a.z - b.z)
    .map(({ row }, i) => ({ ...row, node: Math.floor((i * files) / rows.length) }))
}

/** Both columns get the same range, so that both weigh the same on the curve. */
function scaledRanks<T>(values: readonly T[], compare: (a: T, b: T) => number): Map<T, number> {
  const sorted = [...new Set(values)].sort(compare)
  return new Map(sorted.map((value, rank) => [value, Math.floor((rank * 1024) / sorted.length)]))
}

/** Reading binary digits in base 4 puts a zero bit between each two. */
const spreadBits = (value: number): number => Number.parseInt(value.toString(2), 4)

/** The best that shuffling only the right side can do: each of its rows goes to a task that has its key on the left. */
export function followLeft({ left, right }: JoinSides, tasks: number): Plan {
  const homeOf = (row: Row): number => (left.find(({ key }) => key === row.key) ?? row).node
  return inPlace({ left, right: right.map((row) => ({ ...row, node: homeOf(row) })) }, tasks)
}

export type SaltedKey = (key: RowKey, salt: number) => RowKey

/** `concat(key, '_', salt)`: null stays null. */
export const concat: SaltedKey = (key, salt) => (key === null ? null : `${key}_${salt}`)

/** `concat_ws('_', key, salt)` skips a null. */
export const concatWs: SaltedKey = (key, salt) => concat(key, salt) ?? String(salt)

/** Each left row gets one salt; each right row is copied once for every salt below `copies`. */
export function salted<L extends Row>(
  { left, right }: JoinSides<L>,
  copies: number,
  saltOf: (row: L, position: number) => number,
  saltedKey: SaltedKey = concat,
): JoinSides {
  return {
    left: left.map((row, position) => ({ ...row, key: saltedKey(row.key, saltOf(row, position)) })),
    right: right.flatMap((row) => times(copies, (salt) => ({ ...row, key: saltedKey(row.key, salt) }))),
  }
}

/** Map output is lost after `finished` tasks have fetched it. They keep their results; the others fetch the second attempt. */
export const retried = (first: Plan, second: Plan, finished: number): Plan => [
  ...first.slice(0, finished),
  ...second.slice(finished),
]
