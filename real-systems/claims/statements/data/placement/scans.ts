/** Whether a range scan may skip the partitions outside its range. */
import * as fc from 'fast-check'
import { type Experiment, forAll } from '../experiment.js'
import { keyText, messyKeys, type RowKey, tablesOf } from '../keys.js'
import { rangePartition, sparkPartition } from './partitioners.js'

const bounds = messyKeys.filter((key) => key !== null)

const scans = fc.record({
  table: tablesOf(fc.record({ key: messyKeys })),
  splits: fc.uniqueArray(bounds, { maxLength: 4 }).map((splits) => splits.toSorted()),
  from: bounds,
  to: bounds,
})

const prunedScan = (partitionOf: (key: RowKey, splits: readonly string[]) => number): Experiment =>
  forAll('all rows of a range lie between the partitions of its two ends', scans, ({ table, splits, from, to }) => {
    const ends = [partitionOf(from, splits), partitionOf(to, splits)]
    const isSkipped = (partition: number): boolean => partition < Math.min(...ends) || partition > Math.max(...ends)
    const missed = table.find(
      ({ key }) => key !== null && from <= key && key <= to && isSkipped(partitionOf(key, splits)),
    )
    if (missed === undefined) return undefined
    const rows = [from, missed.key, to].map((key) => [keyText(key), String(partitionOf(key, splits))])
    return {
      summary: `A scan from ${keyText(from)} to ${keyText(to)} that skips the other partitions misses ${keyText(missed.key)}.`,
      tables: [{ title: 'placement', columns: ['key', 'partition'], rows }],
    }
  })

export const scanExperiments = {
  'scan-ranges': prunedScan(rangePartition),
  'scan-hashed': prunedScan((key, splits) => sparkPartition(key, splits.length + 1)),
}
