/**
 * Tells from a replica's state which updates have reached it, for observers and properties. It shares only the record
 * types with `types/`, and calls none of their functions, so that a fault in a merge cannot also hide its effect. A
 * change to a type's representation needs the same change here, or a waiver of the lemmas that use marks.
 *
 * Source: the `compare` functions of Shapiro et al., INRIA RR-7506 (2011), section 3.
 */
import { isCollection, isList, isMap, isRecord, isSet, List, Map, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { type Dot, type Dotted, dotted } from './types/dotted.js'
import type { StateBasedName, Update } from './types/index.js'
import { type Rga, Vertex } from './types/list.js'
import type { LwwMap } from './types/lww-map.js'
import { LwwRegister } from './types/lww-register.js'
import { Version } from './types/mv-register.js'
import { Entry } from './types/or-map.js'
import { OrSet } from './types/or-set.js'
import { PnCounter } from './types/pn-counter.js'
import { Timestamp } from './types/timestamp.js'
import { TwoPhaseSet } from './types/two-phase-set.js'

interface Marks<S> {
  /** The least state that shows that replica `at`, in this state, made the update. */
  markOf(state: S, update: Update, at: NodeId): S
  /** The partial order of the semilattice: whether `b` has every update that `a` has. */
  isWithin(a: S, b: S): boolean
}

type Counts = Map<NodeId, number>
const countsWithin = (a: Counts, b: Counts): boolean => a.every((count, id) => count <= b.get(id, -1))
const ownCount = (counts: Counts, at: NodeId, added?: number): Counts =>
  added === undefined ? counts.filter((_, id) => id === at) : Map([[at, counts.get(at, 0) + added]])

const isNotAfter = (a: Timestamp, b: Timestamp): boolean =>
  a.count < b.count || (a.count === b.count && a.replica <= b.replica)
const registerMark = (register: LwwRegister | undefined, { f, value = null }: Update, at: NodeId): LwwRegister =>
  LwwRegister({
    value: f === 'remove' ? null : value,
    time: Timestamp({ count: (register?.time.count ?? 0) + 1, replica: at }),
  })

const nextTag = (issued: Iterable<string>, at: NodeId): Dot =>
  `${at}:${[...issued].filter((tag) => tag.split(':')[0] === at).length + 1}`

function dottedMarks<Item>(
  itemOf: (update: Update) => Item,
  isTarget: (item: Item, update: Update) => boolean,
): Marks<Dotted<Item>> {
  return {
    markOf: ({ live, seen }, update, at) => {
      const targets = Set(live.filter((item) => isTarget(item, update)).keys())
      const dot = nextTag(seen, at)
      return update.f === 'remove' ? dotted(Map(), targets) : dotted(Map([[dot, itemOf(update)]]), targets.add(dot))
    },
    isWithin: (a, b) => a.seen.every((dot) => b.seen.has(dot) && (a.live.has(dot) || !b.live.has(dot))),
  }
}

const gCounter: Marks<Counts> = {
  markOf: (counts, { value }, at) => ownCount(counts, at, Number(value)),
  isWithin: countsWithin,
}

const pnCounter: Marks<PnCounter> = {
  markOf: ({ up, down }, { value }, at) =>
    Number(value) < 0
      ? PnCounter({ up: ownCount(up, at), down: ownCount(down, at, -Number(value)) })
      : PnCounter({ up: ownCount(up, at, Number(value)), down: ownCount(down, at) }),
  isWithin: (a, b) => countsWithin(a.up, b.up) && countsWithin(a.down, b.down),
}

const gSet: Marks<Set<string>> = { markOf: (_, { value }) => Set([String(value)]), isWithin: (a, b) => a.isSubset(b) }

const twoPhaseSet: Marks<TwoPhaseSet> = {
  markOf: (_, { f, value }) => TwoPhaseSet({ [f === 'remove' ? 'removed' : 'added']: Set([String(value)]) }),
  isWithin: (a, b) => a.added.isSubset(b.added) && a.removed.isSubset(b.removed),
}

const orSet: Marks<OrSet> = {
  markOf: ({ additions, removed }, { f, value }, at) =>
    f === 'remove'
      ? OrSet({ removed: Set(additions.filter((element) => element === String(value)).keys()).subtract(removed) })
      : OrSet({ additions: Map([[nextTag(additions.keys(), at), String(value)]]) }),
  isWithin: (a, b) =>
    a.additions.every((element, tag) => b.additions.get(tag) === element) && a.removed.isSubset(b.removed),
}

const lwwRegister: Marks<LwwRegister> = { markOf: registerMark, isWithin: (a, b) => isNotAfter(a.time, b.time) }

const lwwMap: Marks<LwwMap> = {
  markOf: (registers, update, at) => Map([[update.key!, registerMark(registers.get(update.key!), update, at)]]),
  isWithin: (a, b) => a.every(({ time }, key) => b.has(key) && isNotAfter(time, b.get(key)!.time)),
}

const mvRegister: Marks<Set<Version>> = {
  markOf: (versions, { value }, at) => {
    const counts = [...versions].flatMap(({ vector }) => [...vector]).sort((a, b) => a[1] - b[1])
    const highest: Counts = Map(counts)
    return Set([Version({ value: value!, vector: highest.merge(ownCount(highest, at, 1)) })])
  },
  isWithin: (a, b) => a.every((one) => b.some((other) => countsWithin(one.vector, other.vector))),
}

const list: Marks<Rga> = {
  markOf: (vertices, { f, key, value }, at) => {
    const vertexOf = (name: unknown) => vertices.find(({ element }) => element === name)
    if (f === 'remove') return List([(vertexOf(value) ?? Vertex()).set('isRemoved', true)])
    const count = Math.max(0, ...vertices.map(({ time }) => time.count)) + 1
    const follows = vertexOf(key)?.time ?? Timestamp()
    return List([Vertex({ element: String(value), time: Timestamp({ count, replica: at }), follows })])
  },
  isWithin: (a, b) =>
    a.every((one) => b.some((other) => other.time.equals(one.time) && (other.isRemoved || !one.isRemoved))),
}

const marksByType: Readonly<Record<StateBasedName, Marks<unknown>>> = {
  'g-counter': gCounter,
  'pn-counter': pnCounter,
  'g-set': gSet,
  '2p-set': twoPhaseSet,
  'or-set': orSet,
  'add-wins-set': dottedMarks(
    ({ value }) => String(value),
    (element, { value }) => element === String(value),
  ),
  'lww-register': lwwRegister,
  'mv-register': mvRegister,
  'lww-map': lwwMap,
  'or-map': dottedMarks(
    ({ key, value }) => Entry({ key: key!, value: value! }),
    (entry, { key }) => entry.key === key,
  ),
  list,
}

/** Whether a value has the representation that the marks read. */
type Shape = (value: unknown) => boolean

const anything: Shape = () => true
const collection =
  (isKind: Shape, element = anything): Shape =>
  (value) =>
    isKind(value) && isCollection(value) && (value.isEmpty() || element(value.first()))
const record =
  (fields: { readonly [field: string]: Shape }): Shape =>
  (value) =>
    isRecord(value) &&
    Object.entries(fields).every(([field, shape]) => value.has(field) && shape(value.get(field as never)))

const counts = collection(isMap, (count) => typeof count === 'number')
const time = record({ count: anything, replica: anything })
const register = record({ time })
const dots = (item: Shape): Shape => record({ live: collection(isMap, item), seen: isSet })

/** Reading a field that a Record lacks would end the whole check, so another representation is refused before that. */
function forShape<S>(shape: Shape, { markOf, isWithin }: Marks<S>): Marks<unknown> {
  const known = (state: unknown): S => {
    if (!shape(state)) throw new TypeError('the state is not in the representation that marks.ts reads')
    return state as S
  }
  return {
    markOf: (state, update, at) => markOf(known(state), update, at),
    isWithin: (a, b) => isWithin(known(a), known(b)),
  }
}

const shapes: Readonly<Partial<Record<string, Shape>>> = {
  'g-counter': counts,
  'pn-counter': record({ up: counts, down: counts }),
  'g-set': isSet,
  '2p-set': record({ added: isSet, removed: isSet }),
  'or-set': record({ additions: isMap, removed: isSet }),
  'add-wins-set': dots(anything),
  'lww-register': register,
  'mv-register': collection(isSet, record({ vector: counts })),
  'lww-map': collection(isMap, register),
  'or-map': dots(record({ key: anything })),
  list: collection(isList, record({ element: anything, time, isRemoved: anything })),
}

export const marks = Object.fromEntries(
  Object.entries(marksByType).map(([type, ofType]) => [type, forShape(shapes[type] ?? anything, ofType)]),
) as Readonly<Record<StateBasedName, Marks<unknown>>>

/** Whether the state or mark `b` has every update that `a` has. */
export const isStateWithin = (type: StateBasedName, a: unknown, b: unknown): boolean => marks[type].isWithin(a, b)

/** Whether a state holds the item that a mark adds, or has seen all of its dots if `isOrigin`. False without dots. */
export function showsDots(type: StateBasedName, mark: unknown, state: unknown, isOrigin: boolean): boolean {
  if (type !== 'add-wins-set' && type !== 'or-map') return false
  const [added, { live, seen }] = [mark, state] as [Dotted<unknown>, Dotted<unknown>]
  return added.live.some((_, dot) => live.has(dot)) || (isOrigin && added.seen.isSubset(seen))
}
