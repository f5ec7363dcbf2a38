/**
 * Whether spilling changes the result of a GROUP BY.
 *
 * Faithful to: hash aggregation that writes its partial aggregates to disk when memory runs out, and merges them by key
 * at the end. It may spill after any row.
 * Assumed: the disk returns what was written, and integer sums do not overflow.
 */
import * as fc from 'fast-check'
import { type Experiment, forAll } from './experiment.js'
import { keyText, messyKeys, type RowKey, tablesOf } from './keys.js'

interface Row {
  readonly key: RowKey
  readonly amount: number | null
  readonly spillsAfter: boolean
}

const AGGREGATES = ['count', 'sum', 'min', 'max'] as const
type Aggregate = Readonly<Record<(typeof AGGREGATES)[number], number>>

/** The reference. Null keys form one group; null amounts are skipped. */
function aggregateOf(rows: readonly Row[]): Aggregate {
  const amounts = rows.flatMap(({ amount }) => amount ?? [])
  return {
    count: amounts.length,
    sum: amounts.reduce((sum, amount) => sum + amount, 0),
    min: Math.min(...amounts),
    max: Math.max(...amounts),
  }
}

function merge(into: Map<RowKey, Aggregate>, key: RowKey, part: Aggregate): void {
  const { count, sum, min, max } = into.get(key) ?? aggregateOf([])
  into.set(key, {
    count: count + part.count,
    sum: sum + part.sum,
    min: Math.min(min, part.min),
    max: Math.max(max, part.max),
  })
}

function withSpills(rows: readonly Row[]): Map<RowKey, Aggregate> {
  const memory = new Map<RowKey, Aggregate>()
  const disk: [RowKey, Aggregate][] = []
  for (const row of rows) {
    merge(memory, row.key, aggregateOf([row]))
    if (!row.spillsAfter) continue
    disk.push(...memory)
    memory.clear()
  }
  const result = new Map<RowKey, Aggregate>()
  for (const [key, part] of [...disk, ...memory]) merge(result, key, part)
  return result
}

const sameAggregates = (amounts: fc.Arbitrary<number>): Experiment =>
  forAll(
    'count, sum, min and max are the same with and without spills',
    tablesOf(fc.record({ key: messyKeys, amount: fc.option(amounts), spillsAfter: fc.boolean() })),
    (table) => {
      const spilled = withSpills(table)
      for (const [key, group] of Map.groupBy(table, (row) => row.key)) {
        const [wanted, got] = [aggregateOf(group), spilled.get(key)]
        const wrong = AGGREGATES.find((name) => wanted[name] !== got?.[name])
        if (wrong === undefined) continue
        const rows = table.map((row) => [
          keyText(row.key),
          String(row.amount ?? 'NULL'),
          row.spillsAfter ? 'spill' : '',
        ])
        return {
          summary: `The ${wrong} for ${keyText(key)} is ${wanted[wrong]} in memory and ${got?.[wrong] ?? 'missing'} with spilling.`,
          tables: [{ title: 'input', columns: ['key', 'amount', 'then'], rows }],
        }
      }
      return undefined
    },
    2_000,
  )

export const spillingExperiments = {
  'spill-integers': sameAggregates(fc.integer()),
  'spill-doubles': sameAggregates(fc.integer({ min: 1, max: 99 }).map((tenths) => tenths / 10)),
}
