/**
 * Independent brute-force reference for the session guarantees. Enumerates all reads-from assignments and version
 * orders, so it handles about ten accesses.
 */
import type { Value } from '../../history/index.js'
import { permutations, product } from '../../testing/combinations.js'
import type { SessionGuarantee } from '../evidence.js'

export interface SmallAccess {
  readonly type: 'read' | 'write' | 'append'
  readonly key: string
  readonly value: Value
}

/** One operation or transaction. Reads count only if it committed. */
export interface SmallUnit {
  readonly status: 'committed' | 'aborted' | 'unknown'
  readonly accesses: readonly SmallAccess[]
}

/** Each session's units in program order. */
export type SmallHistory = readonly (readonly SmallUnit[])[]

interface LocatedAccess extends SmallAccess {
  readonly session: number
  readonly unit: SmallUnit
  readonly at: number
}

const INITIAL = 'initial'
type Version = LocatedAccess | typeof INITIAL

interface Interpretation {
  readonly located: readonly LocatedAccess[]
  readonly writes: readonly LocatedAccess[]
  readonly reads: readonly LocatedAccess[]
  /** Version that each read observed; for lists, the last element. */
  readonly found: ReadonlyMap<LocatedAccess, Version>
  /** All writes that each read observed. */
  readonly all: ReadonlyMap<LocatedAccess, readonly LocatedAccess[]>
  readonly isLists: boolean
  readonly isKnown: KnownOrder
}

/** Whether the first unit is known to have taken effect before the second one. */
export type KnownOrder = (a: SmallUnit, b: SmallUnit) => boolean

/**
 * Whether all the guarantees hold together. Keys are initially nil.
 * @param isKnown the assumed order of writes to a key
 */
export function satisfiesGuarantees(
  history: SmallHistory,
  guarantees: readonly SessionGuarantee[],
  isKnown: KnownOrder = () => false,
): boolean {
  const located = history.flatMap((units, session) => {
    let at = 0
    return units.flatMap((unit) =>
      unit.accesses.map((access): LocatedAccess => ({ ...access, session, unit, at: at++ })),
    )
  })
  const isLists = located.some(({ type, value }) => type === 'append' || Array.isArray(value))
  const reads = located.filter(({ type, unit }) => type === 'read' && unit.status === 'committed')
  const written = located.filter(({ type, unit }) => type !== 'read' && unit.status !== 'aborted')
  const candidates = reads.map((read) => candidatesOf(read, written, isLists))
  for (const choice of product(candidates)) {
    const found = new Map(reads.map((read, i) => [read, choice[i]!.at(-1) ?? INITIAL] as const))
    const all = new Map(reads.map((read, i) => [read, choice[i]!] as const))
    const happened = new Set([...all.values()].flat().map(({ unit }) => unit))
    const writes = written.filter(({ unit }) => unit.status === 'committed' || happened.has(unit))
    if (hasOrder({ located, writes, reads, found, all, isLists, isKnown }, guarantees)) return true
  }
  return false
}

/** Returns the possible write sequences behind a read: zero or one write for a register, all elements for a list. */
function candidatesOf(
  read: LocatedAccess,
  written: readonly LocatedAccess[],
  isLists: boolean,
): readonly (readonly LocatedAccess[])[] {
  const own = written.filter(({ key }) => key === read.key)
  if (!isLists) {
    const writers = own.filter(({ value }) => value === read.value).map((writer) => [writer])
    return read.value === null ? [[], ...writers] : writers
  }
  const elements = (read.value ?? []) as readonly Value[]
  const writers = elements.map((element) => own.find(({ value }) => value === element))
  const isSound = new Set(elements).size === elements.length && writers.every((writer) => writer !== undefined)
  return isSound ? [writers as readonly LocatedAccess[]] : []
}

function hasOrder(world: Interpretation, guarantees: readonly SessionGuarantee[]): boolean {
  const keys = [...new Set(world.writes.map(({ key }) => key))]
  const orders = keys.map((key) => {
    const writes = world.writes.filter((write) => write.key === key)
    return permutations(writes).filter((order) => isValidOrder(world, key, order))
  })
  for (const chosen of product(orders)) {
    const rank = new Map(chosen.flatMap((order) => order.map((write, i) => [write, i + 1] as const)))
    const compare = (a: Version, b: Version) =>
      (rank.get(a as LocatedAccess) ?? 0) - (rank.get(b as LocatedAccess) ?? 0)
    if (guarantees.every((guarantee) => rules[guarantee](world, compare, guarantees))) return true
  }
  return false
}

/**
 * Whether an order respects program order within transactions and the assumed order, and has each list read as a
 * prefix.
 */
function isValidOrder(
  { reads, all, isLists, isKnown }: Interpretation,
  key: string,
  order: readonly LocatedAccess[],
): boolean {
  const isBefore = (a: LocatedAccess, b: LocatedAccess) => (a.unit === b.unit ? a.at < b.at : isKnown(a.unit, b.unit))
  const inOrder = order.every((a, i) => order.slice(i).every((b) => !isBefore(b, a)))
  if (!inOrder || !isLists) return inOrder
  return reads
    .filter((read) => read.key === key)
    .every((read) => {
      const own = order.filter(({ unit, at }) => unit === read.unit && at < read.at).sort((a, b) => a.at - b.at)
      const list = all.get(read)!
      const isAtEnd = own.every((write, i) => list[list.length - own.length + i] === write)
      const shown = isAtEnd ? list.slice(0, list.length - own.length) : list
      return shown.every((write, i) => order[i] === write)
    })
}

type Compare = (a: Version, b: Version) => number
type Precedes = (a: Version, b: LocatedAccess) => boolean

const earlier = (a: LocatedAccess, b: LocatedAccess) => a.session === b.session && a.at < b.at

type Rule = (world: Interpretation, compare: Compare, guarantees: readonly SessionGuarantee[]) => boolean

const rules: Readonly<Record<SessionGuarantee, Rule>> = {
  'read-your-writes': ({ writes, reads, found }, compare) =>
    writes.every((write) =>
      reads.every((read) => !earlier(write, read) || write.key !== read.key || compare(write, found.get(read)!) <= 0),
    ),
  'monotonic-reads': ({ reads, found }, compare) =>
    reads.every((one) =>
      reads.every((two) => !earlier(one, two) || one.key !== two.key || compare(found.get(one)!, found.get(two)!) <= 0),
    ),
  'monotonic-writes': (world, compare) => {
    const issued: Precedes = (a, b) => a !== INITIAL && earlier(a, b)
    return isObservedInOrder(world, compare, issued, issued)
  },
  'writes-follow-reads': (world, compare, guarantees) => {
    const { writes, reads, found, all } = world
    const direct: Precedes = (a, b) =>
      reads.some((read) => read.key === b.key && earlier(read, b) && found.get(read) === a)
    const shown: Precedes = (a, b) =>
      reads.some((read) => earlier(read, b) && all.get(read)!.some((each) => each === a))
    const isLink = (a: LocatedAccess, b: LocatedAccess) =>
      shown(a, b) || (guarantees.includes('monotonic-writes') && earlier(a, b))
    const follows = new Map(writes.map((b) => [b, new Set(writes.filter((a) => isLink(a, b)))]))
    for (let grew = true; grew;) {
      grew = false
      for (const before of follows.values()) {
        for (const a of [...before].flatMap((each) => [...follows.get(each)!])) {
          grew ||= !before.has(a)
          before.add(a)
        }
      }
    }
    return isObservedInOrder(world, compare, (a, b) => a !== INITIAL && follows.get(b)!.has(a), direct)
  },
}

/** Checks the three conditions shared by monotonic writes and writes follow reads. */
function isObservedInOrder(world: Interpretation, compare: Compare, precedes: Precedes, overwrites: Precedes): boolean {
  const { writes, reads, found, all, isLists } = world
  return writes.every((b) => {
    const inOrder = writes.every((a) => !precedes(a, b) || a.key !== b.key || compare(a, b) < 0)
    if (!inOrder) return false
    return reads.every((trigger) => {
      if (!all.get(trigger)!.includes(b)) return true
      return reads.every((later) => {
        if (!earlier(trigger, later)) return true
        const version = found.get(later)!
        const isCurrent = writes.every((a) => !precedes(a, b) || a.key !== later.key || compare(a, version) <= 0)
        return isCurrent && (isLists || later.key !== b.key || !overwrites(version, b))
      })
    })
  })
}
