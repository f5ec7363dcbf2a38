/**
 * Gives each node its own view of the global object and the built-ins, although all nodes share one context. A node's
 * changes are found by comparison with a snapshot, undone when it stops running, and redone when it runs again.
 */

export interface BuiltInChange {
  readonly owner: object
  readonly key: PropertyKey
  /** `undefined` if the property was deleted. */
  readonly descriptor: PropertyDescriptor | undefined
}

interface Snapshot {
  readonly name: string
  readonly owner: Record<PropertyKey, unknown>
  readonly prototype: object | null
  readonly descriptors: ReadonlyMap<PropertyKey, PropertyDescriptor>
  /** The keys and values of the properties that assignment or `delete` can change, for a quick comparison. */
  readonly dataKeys: readonly PropertyKey[]
  readonly values: readonly unknown[]
  readonly accessorKeys: readonly PropertyKey[]
  readonly enumerableCount: number
  readonly symbolCount: number
  /** Set by the functions that define properties, whose effects the quick comparison can miss. */
  isRedefined: boolean
}

// The program may replace any of these.
const { defineProperty, deleteProperty, getOwnPropertyDescriptor, getPrototypeOf, isExtensible, ownKeys } = Reflect
const { getOwnPropertySymbols, hasOwn, is, keys } = Object

const snapshots: Snapshot[] = []
const snapshotOf = new Map<unknown, Snapshot>()

/** Records `owner`, and the namespaces, constructors and prototypes that it leads to. */
export function trackBuiltIn(owner: object | null, name: string): void {
  if (owner === null || snapshotOf.has(owner) || !isExtensible(owner)) return
  const descriptors = new Map(ownKeys(owner).map((key) => [key, getOwnPropertyDescriptor(owner, key)!]))
  const keysWhere = (test: (descriptor: PropertyDescriptor) => unknown) =>
    [...descriptors].filter(([, descriptor]) => test(descriptor)).map(([key]) => key)
  const dataKeys = keysWhere(({ writable }) => writable)
  const snapshot: Snapshot = {
    name,
    owner: owner as Snapshot['owner'],
    prototype: getPrototypeOf(owner),
    descriptors,
    dataKeys,
    values: dataKeys.map((key) => descriptors.get(key)!.value),
    accessorKeys: keysWhere(({ get, configurable }) => get && configurable),
    enumerableCount: keys(owner).length,
    symbolCount: getOwnPropertySymbols(owner).length,
    isRedefined: false,
  }
  snapshots.push(snapshot)
  snapshotOf.set(owner, snapshot)
  for (const [key, { value }] of descriptors) {
    const isConstructor = typeof value === 'function' && hasOwn(value, 'prototype') && /^[A-Z]/.test(value.name)
    if (typeof value === 'object' || isConstructor || (typeof value === 'function' && owner === globalThis))
      trackBuiltIn(value, owner === globalThis ? String(key) : `${name}.${String(key)}`)
  }
  trackBuiltIn(snapshot.prototype, `the prototype of ${name}`)
}

/** Notes the definition, and keeps the property configurable so that it can be undone. */
function makeReversible(owner: unknown, key: PropertyKey, descriptor: PropertyDescriptor): PropertyDescriptor {
  const snapshot = snapshotOf.get(owner)
  if (snapshot === undefined) return descriptor
  snapshot.isRedefined = true
  const isFixed = getOwnPropertyDescriptor(snapshot.owner, key)?.configurable === false
  return isFixed ? descriptor : { ...descriptor, configurable: true }
}

/** Call after the environment is installed. `hidden` lists objects that no global leads to. */
export function snapshotBuiltIns(hidden: Readonly<Record<string, object>>): void {
  const { defineProperty: defineOrThrow, defineProperties } = Object
  Reflect.defineProperty = (owner, key, descriptor) =>
    defineProperty(owner, key, makeReversible(owner, key, descriptor))
  Object.defineProperty = (owner, key, descriptor) => defineOrThrow(owner, key, makeReversible(owner, key, descriptor))
  Object.defineProperties = (owner, descriptors) => {
    if (!snapshotOf.has(owner)) return defineProperties(owner, descriptors)
    for (const key of ownKeys(descriptors)) Object.defineProperty(owner, key, descriptors[key]!)
    return owner
  }
  trackBuiltIn(globalThis, 'globalThis')
  const instances = {
    ...hidden,
    'an array iterator': [].values(),
    'a Map iterator': new Map().values(),
    'a Set iterator': new Set().values(),
    'a string iterator': ''[Symbol.iterator](),
    'a generator function': function* () {},
    'an async function': async () => {},
    'an async generator function': async function* () {},
  }
  for (const [name, instance] of Object.entries(instances))
    trackBuiltIn(getPrototypeOf(instance), `the prototype of ${name}`)
}

function isUnchanged(snapshot: Snapshot): boolean {
  const { owner, dataKeys, values, accessorKeys } = snapshot
  if (snapshot.isRedefined || keys(owner).length !== snapshot.enumerableCount) return false
  for (let i = 0; i < dataKeys.length; i++) if (owner[dataKeys[i]!] !== values[i]) return false
  for (let i = 0; i < accessorKeys.length; i++) if (!hasOwn(owner, accessorKeys[i]!)) return false
  return getOwnPropertySymbols(owner).length === snapshot.symbolCount
}

const isSame = (a: PropertyDescriptor | undefined, b: PropertyDescriptor | undefined): boolean =>
  a !== undefined &&
  b !== undefined &&
  is(a.value, b.value) &&
  a.get === b.get &&
  a.set === b.set &&
  a.writable === b.writable &&
  a.enumerable === b.enumerable

const write = (owner: object, key: PropertyKey, descriptor: PropertyDescriptor | undefined): boolean =>
  descriptor === undefined ? deleteProperty(owner, key) : defineProperty(owner, key, descriptor)

/** Restores all built-ins and appends the differences to `changes`. Returns the name of one that cannot be restored. */
export function undoBuiltInChanges(changes: BuiltInChange[]): string | undefined {
  for (const snapshot of snapshots) {
    const { name, owner, descriptors } = snapshot
    if (!isExtensible(owner) || getPrototypeOf(owner) !== snapshot.prototype) return name
    if (isUnchanged(snapshot)) continue
    snapshot.isRedefined = false
    for (const key of new Set([...descriptors.keys(), ...ownKeys(owner)])) {
      const descriptor = getOwnPropertyDescriptor(owner, key)
      if (isSame(descriptor, descriptors.get(key))) continue
      changes.push({ owner, key, descriptor })
      if (!write(owner, key, descriptors.get(key))) return `${name}.${String(key)}`
    }
  }
  return undefined
}

export function redoBuiltInChanges(changes: readonly BuiltInChange[]): void {
  for (const { owner, key, descriptor } of changes) {
    snapshotOf.get(owner)!.isRedefined = true
    write(owner, key, descriptor)
  }
}

/** Runs `action` as if the running node had not changed any built-in. */
export function withOriginalBuiltIns<T>(action: () => T): T {
  const changes: BuiltInChange[] = []
  undoBuiltInChanges(changes)
  try {
    return action()
  } finally {
    redoBuiltInChanges(changes)
  }
}
