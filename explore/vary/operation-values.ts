/** Reads and replaces the strings and numbers that the operations of a workload carry. */
import { isOpenEntry, optionsIn } from '../../kernel/system/workload/index.js'
import { type ClientLists, isOperation } from './workloads.js'

export type Scalar = string | number

export interface OperationValue {
  /** The `f` of its operation. Empty in a transaction that is given as a list of steps. */
  readonly kind: string
  /** The path of the value within the operation, such as `key`, `order.id` or `value[][1]`. */
  readonly path: string
  readonly value: Scalar
}

type Replace = (found: OperationValue) => unknown

/** Replaces every string and number, apart from the `f` and the `at` of an operation. */
export const mapValues = (lists: ClientLists, replace: Replace): ClientLists =>
  lists.map((items) => items.map((item) => mapItem(item, replace)))

/** The values in the order of the lists. */
export function valuesIn(lists: ClientLists): OperationValue[] {
  const found: OperationValue[] = []
  mapValues(lists, (each) => found.push(each))
  return found
}

/** Replaces the `at` of each operation, and of each `{ anyOf }`, that has one. */
export function mapTargets(lists: ClientLists, replace: (at: unknown) => unknown): ClientLists {
  const mapTarget = (item: unknown): unknown => {
    if (!isOperation(item) && !isOpenEntry(item)) return item
    const { at, ...rest } = item as { at?: unknown; anyOf?: unknown[] }
    const options = isOpenEntry(item) && { anyOf: rest.anyOf!.map(mapTarget) }
    return { ...item, ...options, ...(at !== undefined && { at: replace(at) }) }
  }
  return lists.map((items) => items.map(mapTarget))
}

function mapItem(item: unknown, replace: Replace): unknown {
  if (isOpenEntry(item) && optionsIn(item)[0] !== item)
    return { ...item, anyOf: (item.anyOf as unknown[]).map((option) => mapItem(option, replace)) }
  const kind = isOperation(item) ? item.f : ''
  const mapPart = (part: unknown, path: string): unknown => {
    if (typeof part === 'string' || typeof part === 'number') return replace({ kind, path, value: part })
    // The steps of a transaction are alike, whereas each position in a step has its own meaning.
    if (Array.isArray(part))
      return part.map((each, i) => mapPart(each, `${path}[${typeof each === 'object' ? '' : i}]`))
    if (typeof part !== 'object' || part === null || Object.getPrototypeOf(part) !== Object.prototype) return part
    const mapField = (name: string, each: unknown): unknown =>
      path !== '' ? mapPart(each, `${path}.${name}`) : name === 'f' || name === 'at' ? each : mapPart(each, name)
    return Object.fromEntries(Object.entries(part).map(([name, each]) => [name, mapField(name, each)]))
  }
  return mapPart(item, '')
}

/** The field of the operation in which the path begins. Empty in a transaction that is given as a list of steps. */
export const fieldOfPath = (path: string): string => path.split(/[.[]/, 1)[0]!
