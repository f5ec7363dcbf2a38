/** Generates client workloads by recombining the operations of sample workloads. */

import * as fc from 'fast-check'
import { type AnyField, canonicalText, toJson } from '../../kernel/index.js'
import { isOpenEntry, optionsIn } from '../../kernel/system/workload/index.js'

/** One list per client. An item is an operation with an `f`, a transaction given as a list of steps, or an `{ anyOf }`, which is kept whole. */
export type ClientLists = readonly (readonly unknown[])[]

interface Operation {
  readonly f: string
  readonly key?: unknown
  readonly value?: unknown
  readonly at?: unknown
}

export const isOperation = (item: unknown): item is Operation =>
  !isOpenEntry(item) && typeof (item as Operation | null)?.f === 'string'
const isTransaction = (item: unknown): item is unknown[][] => Array.isArray(item) && item.every(Array.isArray)

/** Whether a field without a list of legal values holds the clients' operations, judging by these samples of it. */
export function isWorkloadField(field: AnyField, samples: readonly unknown[]): boolean {
  if ('values' in field || !samples.every((lists) => Array.isArray(lists) && lists.every(Array.isArray))) return false
  const items = (samples as readonly ClientLists[]).flat(2)
  return items.length > 0 && items.every((item) => isOperation(item) || isTransaction(item) || isOpenEntry(item))
}

const CLIENTS_MIN = 2
const OPERATIONS_MIN = 3

/**
 * Mixes the operations of two samples: any order, any client, and any of their target nodes. A workload has at most as
 * many clients, and operations per client, as the larger of the two samples, but may always have 2 and 3.
 */
export function recombinedWorkloads(samples: readonly ClientLists[]): fc.Arbitrary<ClientLists> {
  const usable = samples.filter((sample) => sample.flat().length > 0)
  if (usable.length === 0) return fc.constant(samples[0] ?? [])
  const sample = fc.constantFrom(...usable)
  const repeatable = repeatedOperationsIn(usable)
  const workloads = fc.tuple(sample, sample).chain((pair) => {
    const items = pair.flat(2)
    const targets = items.flatMap((item) => (isOperation(item) && item.at !== undefined ? [item.at] : []))
    const item = fc
      .tuple(fc.constantFrom(...items), fc.constantFrom(undefined, ...targets))
      .map(([each, at]) => (isOperation(each) && each.at !== undefined && at !== undefined ? { ...each, at } : each))
    const operations = Math.max(OPERATIONS_MIN, ...pair.flat().map(({ length }) => length))
    const clients = Math.max(CLIENTS_MIN, ...pair.map(({ length }) => length))
    return fc
      .array(fc.array(item, { minLength: 1, maxLength: operations }), { minLength: 1, maxLength: clients })
      .map((lists) => withoutRepeatedValues(lists, pair))
  })
  // Distinct values tell a history checker more, so half of the workloads keep them.
  if (repeatable.size === 0) return workloads
  return fc.oneof(
    workloads,
    workloads.chain((lists) => withRepeatedValues(lists, repeatable)),
  )
}

/** A value with parts, such as a transaction, may repeat only if it writes nothing. */
const hasPlainValue = (item: unknown): item is Operation =>
  isOperation(item) && ['number', 'string'].includes(typeof item.value)

/** The `f` of each operation that some sample repeats with the same key and value. The model is known to allow that. */
function repeatedOperationsIn(samples: readonly ClientLists[]): Set<string> {
  const repeated = samples.flatMap((sample) => {
    const operations = sample.flat().filter(hasPlainValue)
    const ids = operations.map(identityOf)
    return operations.filter((_, i) => ids.indexOf(ids[i]) < i)
  })
  return new Set(repeated.map(({ f }) => f))
}

/** Half of the repeatable operations take the first value of their `f` and key. */
function withRepeatedValues(lists: ClientLists, repeatable: ReadonlySet<string>): fc.Arbitrary<ClientLists> {
  const valued = lists
    .flat()
    .filter(hasPlainValue)
    .filter(({ f }) => repeatable.has(f))
  const choicesFor = (item: unknown): fc.Arbitrary<unknown> => {
    const own = valued.find((each) => each === item)
    if (own === undefined) return fc.constant(item)
    const { value } = valued.find(({ f, key }) => f === own.f && key === own.key)!
    return fc.constantFrom(own, { ...own, value })
  }
  return fc.tuple(...lists.map((items) => fc.tuple(...items.map(choicesFor))))
}

/** Identifies what an item writes; `undefined` for an operation without a value, which may repeat freely. */
function identityOf(item: unknown): string | undefined {
  if (!isOperation(item)) return canonicalText(toJson(item))
  return item.value == null ? undefined : canonicalText(toJson([item.f, item.key ?? null, item.value]))
}

/**
 * History checkers need unique values, so an item occurs at most as often as in one sample. A further copy gets a fresh
 * value if its value is a number, and is dropped otherwise. With `rename`, strings and the options of an `{ anyOf }` get fresh
 * values too.
 */
export function withoutRepeatedValues(
  lists: ClientLists,
  samples: readonly ClientLists[],
  rename?: (value: string) => string,
): ClientLists {
  const countIn = (items: readonly unknown[], id: string) => items.filter((item) => identityOf(item) === id).length
  const numbers = samples
    .flat(2)
    .flatMap(optionsIn)
    .flatMap((item) => (isOperation(item) && typeof item.value === 'number' ? [item.value] : []))
  let fresh = Math.max(0, ...numbers)
  const seen: unknown[] = []
  const withFreshValue = (item: unknown): unknown[] => {
    if (!isOperation(item)) return []
    if (item.value == null) return [item]
    if (typeof item.value === 'number') return [{ ...item, value: ++fresh }]
    return typeof item.value === 'string' && rename ? [{ ...item, value: rename(item.value) }] : []
  }
  const keep = (item: unknown): unknown[] => {
    const id = identityOf(item)
    seen.push(item)
    if (id === undefined || samples.some((sample) => countIn(sample.flat(), id) >= countIn(seen, id))) return [item]
    const options = rename && isOpenEntry(item) ? optionsIn(item).flatMap(withFreshValue) : []
    return options.length > 0 ? [{ ...(item as object), anyOf: options }] : withFreshValue(item)
  }
  return lists.map((items) => items.flatMap(keep)).filter(({ length }) => length > 0)
}

/** Keeps a random subset of each client's operations, in their order. */
export const partialWorkloads = (lists: ClientLists): fc.Arbitrary<ClientLists> =>
  fc.tuple(...lists.map((items) => fc.subarray([...items])))

/** Every workload with one client, one operation or one step of a transaction removed. */
export function smallerWorkloads(lists: ClientLists): ClientLists[] {
  const withoutOne = <T>(items: readonly T[]): T[][] =>
    items.length > 1 ? items.map((_, i) => items.toSpliced(i, 1)) : []
  const smallerClients = (items: readonly unknown[]): unknown[][] => [
    ...withoutOne(items),
    ...items.flatMap((item, i) => (isTransaction(item) ? withoutOne(item).map((steps) => items.with(i, steps)) : [])),
  ]
  return [
    ...withoutOne(lists),
    ...lists.flatMap((items, client) => smallerClients(items).map((smaller) => lists.with(client, smaller))),
  ]
}
