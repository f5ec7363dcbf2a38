/**
 * The Sets and Maps that actions and properties receive for a spread value. They inherit from Immutable's, and override the
 * methods that need only some members. All others reach the entries through Immutable's internals, which are supplied on demand.
 *
 * No model can tell a stand-in from the real value. It lists its entries in the same order, an operation without effect returns the
 * same object, and an empty result is Immutable's one empty collection.
 */
import { Collection, Map as ImmutableMap, Set as ImmutableSet, Seq } from 'immutable'
import type { Callee } from '../../user-code/location.js'
import { STAND_IN } from '../assignments.js'
import { FIRST_CHOICE } from '../choose.js'
import { SetImage } from './image.js'
import { NO_SUCH_KEY, Selection } from './selection.js'
import type { AnyCollection, SlotEntry } from './slots.js'
import { createPrototype, type Methods, nameAsWrappers } from './stand-in-prototype.js'

type StandIn = AnyCollection & { [STAND_IN]: Selection }
type ImageStandIn = AnyCollection & { [IMAGE]: SetImage }
type Visitor = (value: unknown, key: unknown, collection: unknown) => unknown

const SET = ImmutableSet.prototype as Methods
const MAP = ImmutableMap.prototype as Methods
const IMAGE = Symbol('image')
/** Immutable's kinds of iterator. */
const [KEYS, VALUES] = [0, 1]

export function standInFor(selection: Selection): AnyCollection {
  const standIn: StandIn = Object.create(isOfSet(selection) ? SET_STAND_IN : MAP_STAND_IN)
  standIn[STAND_IN] = selection
  return standIn
}

export function selectionOf(value: unknown): Selection | undefined {
  const contents = (value as StandIn | null | undefined)?.[STAND_IN]
  return contents instanceof Selection ? contents : undefined
}

const isOfSet = ({ reader }: Selection): boolean => reader.slots.plan.kind === 'set'

/** Converts the result of an operation on the selection of `owner`. */
function resultOf(owner: StandIn, result: Selection | null | undefined): AnyCollection | undefined {
  if (result === null) return isOfSet(owner[STAND_IN]) ? ImmutableSet() : ImmutableMap()
  return result === owner[STAND_IN] ? owner : result && standInFor(result)
}

/** A predicate with a `this` is left to Immutable. */
function select(owner: StandIn, [predicate, context]: readonly unknown[], method: Callee, wanted: boolean) {
  return context === undefined ? owner[STAND_IN].filter({ predicate, method, wanted, collection: owner }) : undefined
}

function iteratorOver(entries: readonly SlotEntry[], type: number, isReversed = false): Iterator<unknown> {
  const items = entries.map((entry) => (type === KEYS || type === VALUES ? entry[type] : [...entry]))
  return (Seq.Indexed(items) as unknown as Methods).__iterator!(VALUES, isReversed) as Iterator<unknown>
}

/** `base` is looked at in each call, because the guards hook its methods later. */
function commonMethods(base: Methods): object & ThisType<StandIn> {
  return {
    __iterate(visit: Visitor, isReversed?: boolean): number {
      const entries = this[STAND_IN].entries()
      for (let i = 0; i < entries.length; i++) {
        const entry = entries[isReversed ? entries.length - 1 - i : i]!
        if (visit(entry[1], entry[0], this) === false) return i + 1
      }
      return entries.length
    },
    __iterator(type: number, isReversed?: boolean): Iterator<unknown> {
      return iteratorOver(this[STAND_IN].entries(), type, isReversed)
    },
    has(key: unknown): unknown {
      const found = this[STAND_IN].get(key)
      return found === undefined ? this[STAND_IN].real().has(key) : found.value !== NO_SUCH_KEY
    },
    remove: deleteKey,
    delete: deleteKey,
    filter(...args: unknown[]): unknown {
      return resultOf(this, select(this, args, this.filter, true)) ?? base.filter!.apply(this, args)
    },
    filterNot(...args: unknown[]): unknown {
      return resultOf(this, select(this, args, this.filterNot, false)) ?? base.filterNot!.apply(this, args)
    },
    some(...args: unknown[]): unknown {
      const passed = select(this, args, this.some, true)
      return passed === undefined ? base.some!.apply(this, args) : passed !== null
    },
    every(...args: unknown[]): unknown {
      const failed = select(this, args, this.every, false)
      return failed === undefined ? base.every!.apply(this, args) : failed === null
    },
    count(...args: unknown[]): unknown {
      const passed = args[0] === undefined ? this[STAND_IN] : select(this, args, this.count, true)
      return passed === undefined ? base.count!.apply(this, args) : (passed?.size ?? 0)
    },
    find(...args: unknown[]): unknown {
      const passed = select(this, args, this.find, true)
      if (passed === null) return args[2]
      const first = passed?.listInOrderOfState()?.[0]
      return first === undefined ? base.find!.apply(this, args) : first[1]
    },
  }

  function deleteKey(this: StandIn, key: unknown): unknown {
    return resultOf(this, this[STAND_IN].delete(key)) ?? base.remove!.call(this, key)
  }
}

/** Lists the members of an argument of `union` or `subtract`. It may be an iterator, which can be read only once. */
const membersOf = (given: unknown): unknown[] => Collection.Set(given as Iterable<unknown>).toArray()

/** Applies single edits, and takes the order of the result from the operation on the real Set. */
function guardedBulkEdit(
  owner: StandIn,
  members: unknown[],
  edit: 'add' | 'delete',
  bulk: 'union' | 'subtract',
): unknown {
  const derive = (): AnyCollection => (owner[STAND_IN].real() as ImmutableSet<unknown>)[bulk](members)
  let result: Selection | null | undefined = owner[STAND_IN]
  for (const member of members) if (result) result = edit === 'add' ? result.set(member, member) : result.delete(member)
  if (result === undefined) return SET[bulk]!.call(owner, members)
  return resultOf(owner, result === null || result === owner[STAND_IN] ? result : result.derivedBy(derive))
}

function union(this: StandIn, ...others: unknown[]): unknown {
  const members = others.flatMap((other) => (typeof other === 'string' ? [other] : membersOf(other)))
  return guardedBulkEdit(this, members, 'add', 'union')
}

const SET_METHODS: object & ThisType<StandIn> = {
  add(member: unknown): unknown {
    return resultOf(this, this[STAND_IN].set(member, member)) ?? SET.add!.call(this, member)
  },
  union,
  merge: union,
  concat: union,
  subtract(...others: unknown[]): unknown {
    return guardedBulkEdit(this, others.flatMap(membersOf), 'delete', 'subtract')
  },
  map(change: Visitor, context: unknown): unknown {
    const image = context === undefined ? SetImage.of(this[STAND_IN], change, this) : undefined
    if (image !== undefined) return Object.assign(Object.create(IMAGE_STAND_IN), { [IMAGE]: image })
    const entries = this[STAND_IN].entries()
    const mapped = entries.map(([member]) => change.call(context, member, member, this))
    return mapped.every((member, i) => member === entries[i]![0]) ? this : ImmutableSet(mapped)
  },
  [FIRST_CHOICE](): unknown {
    return this[STAND_IN].branch()?.map(([member]) => member)
  },
}

/** Lets a lazy Seq of keys answer by the selection that it lists. As in any Seq, a predicate runs only when the result is needed. */
function withSelection(keys: Methods, resolve: () => Selection | null | undefined): Methods {
  const inherited: Methods = Object.getPrototypeOf(keys)
  const passing = ([predicate, context]: readonly unknown[], method: Callee, wanted: boolean) => {
    const selection = context === undefined ? resolve() : undefined
    return selection === null ? null : selection?.filter({ predicate, method, wanted })
  }
  const listed = (isReversed: unknown): Methods | undefined => {
    // A filtered Seq numbers its items in its own way when it is reversed.
    const selection = isReversed ? undefined : resolve()
    const entries = selection === null ? [] : selection?.listInOrderOfState()
    return entries && (Seq.Indexed(entries.map(([key]) => key)) as unknown as Methods)
  }
  const [iterate, iterator] = [keys.__iterate!, keys.__iterator!]
  const methods = {
    __iterate: (visit: unknown, isReversed: unknown): unknown =>
      listed(isReversed)?.__iterate?.((key: unknown, i: number) => (visit as Visitor)(key, i, keys)) ??
      iterate.call(keys, visit, isReversed),
    __iterator: (type: unknown, isReversed: unknown): unknown =>
      listed(isReversed)?.__iterator?.(type) ?? iterator.call(keys, type, isReversed),
    filter: (...args: unknown[]): unknown =>
      withSelection(inherited.filter!.apply(keys, args) as Methods, () => passing(args, methods.filter, true)),
    some(...args: unknown[]): unknown {
      const passed = passing(args, methods.some, true)
      return passed === undefined ? inherited.some!.apply(keys, args) : passed !== null
    },
    every(...args: unknown[]): unknown {
      const failed = passing(args, methods.every, false)
      return failed === undefined ? inherited.every!.apply(keys, args) : failed === null
    },
    [FIRST_CHOICE](): unknown {
      const selection = resolve()
      return selection === null ? [] : selection?.branch()?.map(([key]) => key)
    },
  }
  return Object.assign(keys, nameAsWrappers(methods))
}

const MAP_METHODS: object & ThisType<StandIn> = {
  get(key: unknown, fallback: unknown): unknown {
    const found = this[STAND_IN].get(key)
    if (found === undefined) return this[STAND_IN].real().get(key, fallback)
    return found.value === NO_SUCH_KEY ? fallback : found.value
  },
  set(key: unknown, value: unknown): unknown {
    return resultOf(this, this[STAND_IN].set(key, value)) ?? MAP.set!.call(this, key, value)
  },
  keySeq(): unknown {
    return withSelection(MAP.keySeq!.call(this) as Methods, () => this[STAND_IN])
  },
  keys(): unknown {
    const selection = this[STAND_IN]
    let started: Iterator<unknown> | undefined
    return Object.assign(iteratorOver([], KEYS), {
      next(): unknown {
        started ??= iteratorOver(selection.entries(), KEYS)
        return started.next()
      },
      [FIRST_CHOICE](): unknown {
        const options = started === undefined ? selection.branch() : undefined
        if (options !== undefined) started = iteratorOver([], KEYS)
        return options?.map(([key]) => key)
      },
    })
  },
  [FIRST_CHOICE](): unknown {
    return this[STAND_IN].branch()
  },
}

const IMAGE_METHODS: object & ThisType<ImageStandIn> = {
  has(value: unknown): boolean {
    return this[IMAGE].has(value)
  },
}

const standInPrototype = (base: Methods, methods: object): object =>
  createPrototype(base, STAND_IN, { ...commonMethods(base), ...methods })

const SET_STAND_IN = /* @__PURE__ */ standInPrototype(SET, SET_METHODS)
const MAP_STAND_IN = /* @__PURE__ */ standInPrototype(MAP, MAP_METHODS)
const IMAGE_STAND_IN = /* @__PURE__ */ createPrototype(SET, IMAGE, IMAGE_METHODS)
