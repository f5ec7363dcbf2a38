/** Keys as real tables have them: null, empty, repeated, in another letter case, with stray blanks. */
import * as fc from 'fast-check'
import type { Experiment } from './experiment.js'

export type RowKey = string | null

/** Few, so that they meet. `a_1` looks like a salted `a`. Shrinks towards the first. */
export const messyKeys: fc.Arbitrary<RowKey> = fc.constantFrom(
  'a',
  'b',
  null,
  'c',
  'A',
  'a ',
  ' a',
  '',
  'a_1',
  'é',
  'null',
)

/**
 * Runs an experiment with messy keys. If it fails with plain keys too, that counterexample is the one reported:
 * a reader would take an odd key for the cause.
 */
export const overKeys =
  (experiment: (keys: fc.Arbitrary<RowKey>) => Experiment): Experiment =>
  (seed) => {
    const messy = experiment(messyKeys)(seed)
    if (messy.holds) return messy
    const plain = experiment(fc.constantFrom('a', 'b', 'c', 'd'))(seed)
    return plain.holds ? messy : plain
  }

/** Up to eight rows, possibly none. In some tables every row has the same key. */
export function tablesOf<T extends { readonly key: RowKey }>(rows: fc.Arbitrary<T>): fc.Arbitrary<T[]> {
  return fc
    .tuple(fc.constantFrom(false, false, false, true), fc.array(rows, { maxLength: 8 }))
    .map(([hasOneKey, table]) => (hasOneKey ? table.map((row) => ({ ...row, key: table[0]!.key })) : table))
}

/** Binary order, nulls first. */
export function compareKeys(a: RowKey, b: RowKey): number {
  if (a === b) return 0
  return a === null || (b !== null && a < b) ? -1 : 1
}

/** As an SQL literal, so that blanks show. */
export const keyText = (key: RowKey): string => (key === null ? 'NULL' : `'${key}'`)
