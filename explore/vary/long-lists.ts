/** Generates workloads and lists of names that are much longer than those of the named configurations. */
import type * as fc from 'fast-check'
import type { Cluster } from '../../kernel/system/index.js'
import { peersOf } from './node-names.js'
import { type ClientLists, isOperation, withoutRepeatedValues } from './workloads.js'

/** The numbers of clients. A few clients build long chains of operations, and many overlap them. */
const CLIENTS = [1, 1, 2, 2, 3, 4, 6]
const KEYS = { min: 3, max: 12 }
/** In half of the workloads, this share of the operations repeats one with a value, which gives series such as a dozen writes of a key. */
const SERIES_PERCENT = 70

/** The name that follows in a series: `order2` after `order1`, and `B` after `A`. Any other name gets a number. */
function nextName(name: string): string {
  if (/^[a-yA-Y]$/.test(name)) return String.fromCharCode(name.charCodeAt(0) + 1)
  return /\d$/.test(name) ? name.replace(/\d+$/, (digits) => String(Number(digits) + 1)) : `${name}2`
}

/** Returns the first name of the series after `name` that is not in `used`, and adds it. */
export function freshName(name: string, used: Set<unknown>): string {
  let fresh = name
  while (used.has(fresh)) fresh = nextName(fresh)
  used.add(fresh)
  return fresh
}

/**
 * Whether the value is a list, or a list of lists, of distinct names that form a series. Words of a fixed vocabulary do not,
 * and the ids of nodes are left out, since a longer list of those does not mean more work.
 */
export function isSeries(value: unknown, { nodes }: Pick<Cluster, 'nodes'>): value is readonly unknown[] {
  const items = Array.isArray(value) ? value.flat() : []
  const isName = (item: unknown): boolean =>
    typeof item === 'string' && /^[a-zA-Z]$|\d$/.test(item) && !nodes.some(({ id }) => id === item)
  return items.length > 0 && new Set(items).size === items.length && items.every(isName)
}

/** Continues a series until it has `length` names. In a list of lists, each name goes to one of them. */
export function longerSeries(series: readonly unknown[], length: number, random: fc.Random): unknown[] {
  const isNested = series.every(Array.isArray)
  const lists = (isNested ? series : [series]).map((list) => [...(list as string[])])
  const used = new Set<unknown>(lists.flat())
  const nonEmpty = lists.filter((list) => list.length > 0)
  while (used.size < length) {
    const list = nonEmpty[random.nextInt(0, nonEmpty.length - 1)]!
    list.push(freshName(list.at(-1)!, used))
  }
  return isNested ? lists : lists[0]!
}

export interface WorkloadShape {
  /** The number of operations of all clients together. Operations that cannot be repeated may make it smaller. */
  readonly length: number
  /** Whether the operations keep their keys, share a few more, or each get one of their own. */
  readonly keys: 'same' | 'more' | 'distinct'
}

/**
 * Draws operations of the kinds in `own`, on the keys of `own` and `other`. A client whose operations name their node stays
 * at one node of that role.
 */
export function drawWorkload(
  own: ClientLists,
  other: ClientLists,
  cluster: Pick<Cluster, 'nodes'>,
  { length, keys: spread }: WorkloadShape,
  random: fc.Random,
): ClientLists {
  const pick = <T>(items: readonly T[]): T => items[random.nextInt(0, items.length - 1)]!
  const kinds = new Set(own.flat().flatMap((item) => (isOperation(item) ? item.f : [])))
  const items = [...own.flat(), ...other.flat().filter((item) => isOperation(item) && kinds.has(item.f))]
  if (items.length === 0) return own
  const valued = items.filter((item) => isOperation(item) && item.value != null)
  const repeated = random.nextInt(0, 1) === 0 ? pick(valued.length > 0 ? valued : items) : undefined
  const nextItem = (): unknown =>
    repeated !== undefined && random.nextInt(1, 100) <= SERIES_PERCENT ? repeated : pick(items)
  const keys = [
    ...new Set(items.flatMap((item) => (isOperation(item) && typeof item.key === 'string' ? item.key : []))),
  ]
  if (spread !== 'same' && keys.length > 0) {
    const used = new Set<unknown>(keys)
    const wanted = spread === 'distinct' ? length : random.nextInt(KEYS.min, KEYS.max)
    while (keys.length < wanted) keys.push(freshName(keys[0]!, used))
  }
  const clients = Array.from({ length: Math.min(pick(CLIENTS), length) }, () => ({
    // Far above the number of nodes, so that each is about as likely.
    position: random.nextInt(0, 9_999),
    items: [] as unknown[],
  }))
  for (let i = 0; i < length; i++) {
    const [client, item] = [clients[i] ?? pick(clients), nextItem()]
    if (!isOperation(item)) {
      client.items.push(item)
      continue
    }
    const peers = item.at === undefined ? [] : peersOf(item.at, cluster)
    client.items.push({
      ...item,
      ...(spread !== 'same' && typeof item.key === 'string' && { key: spread === 'distinct' ? keys[i] : pick(keys) }),
      ...(peers.length > 0 && { at: peers[client.position % peers.length] }),
    })
  }
  const names = new Set<unknown>(items.map((item) => isOperation(item) && item.value))
  const lists = clients.map((client) => client.items)
  return withoutRepeatedValues(lists, [own, other], (name) => freshName(name, names))
}
