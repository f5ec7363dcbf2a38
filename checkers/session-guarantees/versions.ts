/**
 * Versions: what each write that happened made of its key, and which of them each read found. A key's initial version is
 * before all others. Writes whose outcome nobody saw happened if somebody found one of their unit's; otherwise leaving
 * them out is never worse.
 */
import { AMBIGUOUS_WRITE, type ListOrders, type ReadsFrom } from './found.js'
import { NO_INDEX, NO_VALUE, READ, type Trails, WRITE } from './trails.js'

export interface Versions {
  readonly count: number
  /** The version of each write that happened, and the one that each read found; `NO_INDEX` for a read that says nothing. */
  readonly of: Int32Array
  /** The write that made a version; `NO_INDEX` for initial versions. */
  readonly writeOf: Int32Array
  /** The initial version of each key; `NO_INDEX` where nothing is there to be read. */
  readonly initialOf: Int32Array
  readonly shown?: ListOrders
}

/**
 * @param choices for ambiguous reads the write that each is supposed to have found; without, it says nothing
 */
export function versionsOf(
  trails: Trails,
  found: ReadsFrom,
  choices: ReadonlyMap<number, number> = new Map(),
): Versions {
  const { count, kinds, keys, units, values, keyCount } = trails
  const hasInitial = trails.initial !== undefined || trails.type === 'list-append'
  const writeFound = (read: number) => {
    const write = found.writes[read]!
    return write === AMBIGUOUS_WRITE ? (choices.get(read) ?? AMBIGUOUS_WRITE) : write
  }
  const happened = unitsFound(trails, found, writeFound)
  const initialOf = new Int32Array(keyCount).fill(NO_INDEX)
  let versions = 0
  if (hasInitial) for (; versions < keyCount; versions += 1) initialOf[versions] = versions
  const of = new Int32Array(count).fill(NO_INDEX)
  for (let at = 0; at < count; at += 1) {
    if (kinds[at] !== WRITE || !(trails.isCertain(at) || happened.has(units[at]!))) continue
    of[at] = versions
    versions += 1
  }
  const writeOf = new Int32Array(versions).fill(NO_INDEX)
  for (let at = 0; at < count; at += 1) {
    if (kinds[at] === WRITE && of[at] !== NO_INDEX) writeOf[of[at]!] = at
    if (kinds[at] !== READ || values[at] === NO_VALUE) continue
    const write = writeFound(at)
    if (write !== AMBIGUOUS_WRITE) of[at] = write === NO_INDEX ? initialOf[keys[at]!]! : of[write]!
  }
  return { count: versions, of, writeOf, initialOf, ...(found.shown ? { shown: found.shown } : {}) }
}

function unitsFound(trails: Trails, { shown }: ReadsFrom, writeFound: (read: number) => number): ReadonlySet<number> {
  const { count, kinds, values, units } = trails
  const happened = new Set<number>()
  const note = (write: number) => {
    if (write >= 0 && !trails.isCertain(write)) happened.add(units[write]!)
  }
  for (let at = 0; at < count; at += 1) if (kinds[at] === READ && values[at] !== NO_VALUE) note(writeFound(at))
  for (const order of shown?.orders ?? []) for (const write of order) note(write)
  return happened
}
