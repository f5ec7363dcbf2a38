/**
 * Gives a simulated object the members of Node's own that it lacks. A constant has Node's value, a function is refused
 * when it is called, and any other value is refused when it is read. So no member has a wrong value, and a member that
 * Node does not have is `undefined`.
 */
import { readHost } from './promises.js'
import { createRefusingStub, refuseApi } from './refusals.js'
import { running } from './running.js'

/** Node's naming conventions for constants, as in `O_RDWR`, `kMaxLength` and `zlib.codes`. */
const CONSTANT = /^([A-Z][A-Z\d_]*|k[A-Z]\w*|constants|codes)$/
/** Properties that module interop and promise resolution probe. */
const PROBED = new Set(['__esModule', 'then', 'default', 'toJSON'])

// The program may replace these.
const { defineProperty, getOwnPropertyDescriptor, getPrototypeOf, ownKeys } = Reflect
const { hasOwn } = Object

type Key = string | symbol
type Class = { readonly prototype: object }

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

export function copyData<T>(value: T): T {
  if (!isObject(value)) return value
  if (Array.isArray(value)) return Array.from(value, copyData) as T
  const copy = Object.fromEntries(Object.entries(value).map(([key, field]) => [key, copyData(field)]))
  return (getPrototypeOf(value) === null ? Object.setPrototypeOf(copy, null) : copy) as T
}

/** The language's own symbols, such as `Symbol.dispose`. The other symbols of the host are private to Node. */
const isWellKnown = (key: symbol): boolean =>
  Reflect.get(Symbol, String(key.description).replace('Symbol.', '')) === key

function standInFor(owner: object, key: Key, path: string, module: string | undefined): unknown {
  const refuse = () => refuseApi(path, module)
  let value: unknown
  try {
    value = readHost(() => Reflect.get(owner, key))
  } catch {
    return refuse()
  }
  if (typeof value === 'function') return completeClass(createRefusingStub(path, module), value, path, module)
  if (key === Symbol.toStringTag) return value
  // The accessors of a prototype describe an instance.
  const isPrototype = getOwnPropertyDescriptor(owner, 'constructor') !== undefined
  if (isPrototype && getOwnPropertyDescriptor(owner, key)!.get !== undefined) return refuse()
  if (value === undefined || typeof value === 'symbol' || CONSTANT.test(String(key))) return copyData(value)
  return isObject(value) && !(Symbol.iterator in value) ? addStandIns({}, value, path, module) : refuse()
}

/** Creates its value on the first read by each node. */
export function lazyMember(key: Key, path: string, enumerable: boolean, create: () => unknown): PropertyDescriptor {
  const id = `member ${path}`
  return {
    configurable: true,
    enumerable,
    get() {
      const { modules } = running.scope
      return modules.get(id) ?? modules.set(id, create()).get(id)
    },
    set(this: object, value: unknown) {
      const isInherited = !hasOwn(this, key)
      defineProperty(this, key, { value, writable: true, enumerable: enumerable || isInherited, configurable: true })
    },
  }
}

/** The descriptors hold no state, so all nodes share them. */
const membersByPath = new Map<string, ReadonlyMap<Key, PropertyDescriptor>>()

function membersOf(original: object, path: string, module: string | undefined) {
  const members = new Map<Key, PropertyDescriptor>()
  const isBuiltInPrototype = (owner: object) =>
    owner !== original && (getPrototypeOf(owner) === null || getOwnPropertyDescriptor(owner, 'bind') !== undefined)
  for (let at: object | null = original; at !== null && !isBuiltInPrototype(at); at = getPrototypeOf(at)) {
    const owner = at
    for (const key of ownKeys(owner)) {
      if (members.has(key) || (typeof key === 'symbol' && !isWellKnown(key))) continue
      const { enumerable, get } = getOwnPropertyDescriptor(owner, key)!
      // Packages peek at private state, such as the `_handle` of a socket, and manage without it.
      if (get !== undefined && String(key).startsWith('_')) continue
      const isEnumerable = owner === original && enumerable!
      const name = typeof key === 'symbol' ? `${path}[${key.description}]` : `${path}.${key}`
      members.set(
        key,
        lazyMember(key, name, isEnumerable, () => standInFor(owner, key, name, module)),
      )
    }
  }
  return members
}

/** `original` is the object of the host that `target` simulates, and `path` names both. */
export function addStandIns<T extends object>(target: T, original: object, path: string, module?: string): T {
  if (!membersByPath.has(path)) membersByPath.set(path, membersOf(original, path, module))
  for (const [key, member] of membersByPath.get(path)!) if (!(key in target)) defineProperty(target, key, member)
  return target
}

/** Adds one stand-in. It is not enumerable, so that `target` can be copied or logged. */
export function addStandIn(target: object, original: object, key: string, path: string): void {
  defineProperty(
    target,
    key,
    lazyMember(key, path, false, () => standInFor(original, key, path, undefined)),
  )
}

/** Adds stand-ins for the static and instance members of `original` that a simulated class lacks. */
export function completeClass<T extends Class>(simulated: T, original: Class, path: string, module?: string): T {
  if (isObject(original.prototype)) addStandIns(simulated.prototype, original.prototype, `${path}.prototype`, module)
  return addStandIns(simulated, original, path, module)
}

/** Gives `target` the stand-ins that `complete` adds, but only when the program asks for a member that it lacks. */
function completeOnDemand(target: object, complete: (standIns: object) => void): void {
  const standIns: object = Object.create(getPrototypeOf(target))
  let isComplete = false
  function having(key: Key): object {
    if (!isComplete && !(key in standIns) && !PROBED.has(key as string)) {
      isComplete = true
      complete(standIns)
    }
    return standIns
  }
  const get = (_: object, key: Key, self: unknown) => Reflect.get(having(key), key, self)
  Object.setPrototypeOf(target, new Proxy(standIns, { get, has: (_, key) => key in having(key) }))
}

/**
 * The running node's stand-in for a global class of Node. Packages test for such classes while they load, and Node
 * needs tens of milliseconds to load some of them, so the host's class is read as late as possible.
 */
export function globalStandIn(name: string): Class {
  return running.scope.modules.getOrInsertComputed(`stand-in ${name}`, () => {
    const stub = createRefusingStub(name)
    const original = () => readHost(() => running.host.global(name) as Class)
    completeOnDemand(stub, (standIns) => addStandIns(standIns, original(), name))
    completeOnDemand(stub.prototype, (standIns) => addStandIns(standIns, original().prototype, `${name}.prototype`))
    return stub
  }) as Class
}

/**
 * For a module whose members are unknown: reading any that `target` lacks is refused. The trap is in the prototype,
 * because the bundler's interop copies only own properties and the prototype.
 */
export function refuseOtherMembers<T extends object>(target: T, module: string): T {
  const get = (base: object, key: string | symbol, self: unknown) =>
    key in base || typeof key === 'symbol' || PROBED.has(key)
      ? Reflect.get(base, key, self)
      : refuseApi(`${module}.${key}`, module)
  return Object.setPrototypeOf(target, new Proxy({}, { get }))
}
