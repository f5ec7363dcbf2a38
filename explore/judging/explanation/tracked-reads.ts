/** Finds the parts of a state that a predicate reads, by running it on proxies. */
import { is, isList, isMap, isRecord, isSet } from 'immutable'
import { Diagnostics, GuardScope, runGuarded } from '../../../kernel/guards/index.js'
import { type AnyView, toJson } from '../../../kernel/index.js'
import { defineInspection } from '../../../kernel/internal.js'
import { valueWords, WidthLimit } from '../../../traces/render/words/index.js'
import { VALUE_WIDTH_MAX } from './value-sentences.js'

export interface StateRead {
  /** For example `server1.log`. For `isUp`, the node. */
  readonly name: string
  /** The node or observer field that contains the value: `server1.log` for `server1.log[2].term`. */
  readonly field: string
  /** The node whose state or `isUp` this is. */
  readonly node?: string | undefined
  /** `state` is a part of a node or of an observer; the others are members of the view. */
  readonly source: 'state' | 'isUp' | 'history' | 'inFlight' | 'time'
  /** Returns the value in any state of the run, or `undefined` if it does not exist there. */
  readonly value: (view: AnyView) => unknown
}

/** `fields` stops at the fields of nodes and observers. `entries` descends into records, maps and lists. */
export type ReadDepth = 'fields' | 'entries'

/** A smaller collection is reported whole if it is asked for a member, since its other members are informative. */
const MEMBERSHIP_SIZE_MIN = 9
const KEY_WIDTH_MAX = 24

/** Returns the distinct reads of `predicate` in `view`, in order of first access. */
export function trackReads(view: AnyView, predicate: (view: AnyView) => unknown, depth: ReadDepth): StateRead[] {
  const tracker = new ReadTracker(view, depth)
  try {
    const result = predicate(tracker.proxy())
    // Proxies are not identical to their targets, so a predicate that uses === may take another path.
    if (depth === 'fields' || is(result, predicate(view))) return tracker.reads()
  } catch {
    // The predicate does not work on proxies, so its reads at this depth are unknown.
    if (depth === 'fields') return []
  }
  return trackReads(view, predicate, 'fields')
}

/** Evaluates `predicate` with `value` in the place of one of its reads. */
export const answerWithRead = (
  view: AnyView,
  predicate: (view: AnyView) => unknown,
  read: StateRead,
  value: unknown,
): unknown => predicate(new ReadTracker(view, 'entries', { read, value }).proxy())

/** The names of the Record fields that `predicate` reads, including those in collections, where proxies do not reach. */
export function recordFieldsRead(view: AnyView, predicate: (view: AnyView) => unknown): Set<string> {
  const reads = new Map<object, Set<string>>()
  try {
    runGuarded(new GuardScope('explanation', new Diagnostics(), reads), predicate, [view])
  } catch {
    // The reads before an exception still count.
  }
  return new Set([...reads.values()].flatMap((fields) => [...fields]))
}

type EntryTest = (value: unknown, key: unknown, collection: unknown) => unknown

interface Access extends StateRead {
  readonly parent: Access | undefined
  /** What the predicate receives for the value. */
  proxy?: unknown
  hasChildren: boolean
  /** Whether the value was used other than through one of its children. */
  isUsedWhole: boolean
}

interface Collection {
  readonly size: number
  get(key: unknown, fallback?: unknown): unknown
  has(key: unknown): boolean
  findEntry(test: EntryTest): [key: unknown, value: unknown] | undefined
}

class ReadTracker {
  readonly #accesses = new Map<string, Access>()

  constructor(
    private readonly view: AnyView,
    private readonly depth: ReadDepth,
    private readonly replaced?: { readonly read: StateRead; readonly value: unknown },
  ) {}

  proxy(): AnyView {
    const { view } = this
    const stateOf = (id: string) => this.#track(id, 'state', (each) => each.stateOf(id))
    const member = (name: 'history' | 'inFlight' | 'time') => ({
      get: () => this.#track(name, name, (each) => each[name]),
    })
    const observer = (name: string) => this.#track(name, 'state', (each) => each.observers[name], `observer ${name}`)
    return Object.create(view, {
      nodes: { value: lazyObject(Object.keys(view.ids), (role) => view.ids[role]!.map(stateOf)) },
      observers: { value: lazyObject(Object.keys(view.observers), observer) },
      stateOf: { value: stateOf },
      isUp: { value: (id: string) => this.#track(id, 'isUp', (each) => each.isUp(id)) },
      history: member('history'),
      inFlight: member('inFlight'),
      time: member('time'),
    })
  }

  reads(): StateRead[] {
    // Reading one node of a role creates proxies for all, so an unused record of a node or observer is not a read.
    const isLeaf = ({ parent, value, hasChildren, isUsedWhole }: Access): boolean =>
      parent === undefined && isRecord(value(this.view)) ? isUsedWhole && !hasChildren : isUsedWhole || !hasChildren
    const leaves = new Set([...this.#accesses.values()].filter(isLeaf))
    const isCovered = ({ parent }: Access): boolean => parent !== undefined && (leaves.has(parent) || isCovered(parent))
    return [...leaves].filter((leaf) => !isCovered(leaf))
  }

  #track(name: string, source: StateRead['source'], value: StateRead['value'], key = name, parent?: Access): unknown {
    if (this.replaced?.read.name === name && this.replaced.read.source === source) return this.replaced.value
    const known = this.#accesses.get(`${source} ${key}`)
    if (known !== undefined) return known.proxy
    const target = value(this.view)
    const field = parent?.parent === undefined ? name : parent.field
    const isOfNode = key === name && (source === 'state' || source === 'isUp')
    const node = parent === undefined ? (isOfNode ? name : undefined) : parent.node
    const access: Access = { name, field, node, source, value, parent, hasChildren: false, isUsedWhole: false }
    this.#accesses.set(`${source} ${key}`, access)
    if (parent !== undefined) parent.hasChildren = true
    const isContainer =
      this.depth === 'fields'
        ? parent === undefined && isRecord(target)
        : isRecord(target) || isMap(target) || isList(target) || isSet(target)
    access.proxy = isContainer ? this.#proxyOf(target as Collection, access, key) : target
    return access.proxy
  }

  #proxyOf(target: Collection, access: Access, key: string): unknown {
    const child = (suffix: string, method: 'get' | 'has', member: unknown): unknown =>
      this.#track(
        access.name + suffix,
        'state',
        (each) => (access.value(each) as Partial<Collection> | null | undefined)?.[method]?.(member),
        `${key} ${method} ${JSON.stringify(toJson(member))}`,
        access,
      )
    const words = (member: unknown): string => valueWords(toJson(member), new WidthLimit(KEY_WIDTH_MAX))
    const entry = (member: unknown, fallback?: unknown): unknown => {
      const found = child(isList(target) ? `[${words(member)}]` : `.${words(member)}`, 'get', member)
      return found === undefined ? target.get(member, fallback) : found
    }
    // One entry decides a failed `every` or a successful `some`, and shortening the collection might drop it.
    const quantifier = (decisive: boolean) => (test: EntryTest) => {
      const found = target.findEntry((...args) => Boolean(test(...args)) === decisive)
      if (found !== undefined) return Boolean(test(entry(found[0]), found[0], target))
      access.isUsedWhole = true
      return !decisive
    }
    const isTooWide = (): boolean =>
      (isList(target) || isMap(target)) && valueWords(toJson(target)).length > VALUE_WIDTH_MAX
    return new Proxy(target, {
      get: (_, property) => {
        if (isRecord(target) && typeof property === 'string' && target.has(property))
          return child(`.${property}`, 'get', property)
        if (property === 'get' && !isSet(target)) return entry
        if (property === 'has' && !isRecord(target) && target.size >= MEMBERSHIP_SIZE_MIN)
          return (member: unknown) => child(`.has(${words(member)})`, 'has', member)
        if ((property === 'every' || property === 'some') && isTooWide()) return quantifier(property === 'some')
        access.isUsedWhole = true
        return Reflect.get(target, property, target)
      },
    })
  }
}

function lazyObject(names: readonly string[], get: (name: string) => unknown): object {
  const object = {}
  defineInspection(object, () => ['', { ...object }])
  return Object.defineProperties(
    object,
    Object.fromEntries(names.map((name) => [name, { enumerable: true, get: () => get(name) }])),
  )
}
