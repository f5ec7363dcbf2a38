/** The entry of a workload that stands for every small transaction. */
import { describeArgument } from '../base/arguments.js'
import { ArgumentError } from '../base/usage-error.js'
import { OPTIONS_MAX } from './open-entries.js'

/** A read, whose value the response fills in, or a write. */
type ReadOrWrite<Key> = readonly [kind: 'r', key: Key, value: null] | readonly [kind: 'w', key: Key, value: number]

/**
 * An entry of a workload for any transaction of one to `steps` reads and writes of these keys, as
 * `{ f: 'txn', value: [['r', 'x', null], ['w', 'y', 12]] }`. Shorter transactions come first.
 *
 * A write in step i has the value `10 * n + i`. Give each entry its own `n`, so that no two writes have the same value.
 * Two keys and two steps give 20 transactions. More than 256 are an error.
 */
export function anyTransaction<const Key extends string | number>(
  n: number,
  keys: readonly Key[],
  steps = 2,
): { readonly anyOf: { readonly f: 'txn'; readonly value: ReadOrWrite<Key>[] }[] } {
  const refuse = (expected: string, got: string): never => {
    throw new ArgumentError(`anyTransaction: expected ${expected}, got ${got}`)
  }
  if (!Number.isSafeInteger(n) || n < 0) refuse('a whole number from 0 on as n', describeArgument(n))
  if (!Array.isArray(keys) || keys.length === 0 || new Set(keys).size < keys.length)
    refuse('a list of distinct keys', JSON.stringify(keys) ?? describeArgument(keys))
  if (!Number.isInteger(steps) || steps < 1) refuse('a whole number from 1 on as steps', describeArgument(steps))
  const transactions: ReadOrWrite<Key>[][] = []
  let longest: ReadOrWrite<Key>[][] = [[]]
  // The limit on options keeps `step` below ten, so the values of different entries cannot meet.
  for (let step = 1; step <= steps; step++) {
    const next = keys.flatMap((key): ReadOrWrite<Key>[] => [
      ['r', key, null],
      ['w', key, 10 * n + step],
    ])
    longest = longest.flatMap((earlier) => next.map((last) => [...earlier, last]))
    if (transactions.length + longest.length > OPTIONS_MAX)
      refuse(`keys and steps that give at most ${OPTIONS_MAX} transactions`, `${keys.length} keys and ${steps} steps`)
    transactions.push(...longest)
  }
  return { anyOf: transactions.map((value) => ({ f: 'txn', value })) }
}
