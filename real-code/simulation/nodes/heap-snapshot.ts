/**
 * Serialises all memory that a node can still reach, including the variables of its closures, which V8's inspector
 * exposes. Two nodes with equal snapshots behave alike from then on. The walk gives up on anything that it cannot see
 * into, such as a promise, a private field or a generator.
 */
import { types } from 'node:util'
import type { NodeMemory } from '../wire.js'
import { Opaque } from './closure-scopes.js'
import { isNative, type NodeFunctions } from './node-functions.js'

const OBJECTS_MAX = 10_000
/** `name` and `length`. */
const ARROW_FUNCTION_KEYS = 2
const PLAIN_CLASSES = /^(Object|Array|Map|Set|Date|RegExp|(Async)?Function|\w*Error)$/

/** Returns `undefined` if some memory is hidden. The walk right after a start fills `functions`. */
export function snapshotOf(memory: NodeMemory, functions: NodeFunctions, isStart: boolean): string | undefined {
  if (memory.changesBuiltIns) return undefined
  const walk = new HeapWalk(memory, functions, isStart)
  try {
    return JSON.stringify([memory.counters, ...walk.describe(memory.roots)])
  } catch (error) {
    if (error instanceof Opaque) return undefined
    throw error
  }
}

class HeapWalk {
  /** Numbers in the order of discovery, which makes sharing and cycles part of the snapshot. */
  private readonly numbers = new Map<unknown, number>()
  private readonly classes = new Map<object | null, string>()

  constructor(
    private readonly memory: NodeMemory,
    private readonly functions: NodeFunctions,
    private readonly isStart: boolean,
  ) {}

  describe(roots: readonly unknown[]): unknown[] {
    const parts: unknown[] = [Array.from(roots, (root) => this.nameOf(root))]
    // The loop also visits the entries that it adds.
    for (const value of this.numbers.keys())
      parts.push(typeof value === 'symbol' ? [String(value), Symbol.keyFor(value)] : this.contentOf(value as object))
    return parts
  }

  private nameOf(value: unknown): string {
    const type = typeof value
    if (value === null || (type !== 'object' && type !== 'function' && type !== 'symbol'))
      return `${type} ${Object.is(value, -0) ? '-0' : String(value)}`
    const constant = this.memory.constants.indexOf(value)
    if (constant >= 0 && Reflect.ownKeys(value as object).length > ARROW_FUNCTION_KEYS) throw new Opaque()
    if (constant >= 0) return `constant ${constant}`
    if (!this.numbers.has(value)) this.numbers.set(value, this.numbers.size)
    if (this.numbers.size > OBJECTS_MAX) throw new Opaque()
    return `@${this.numbers.get(value)}`
  }

  private contentOf(value: object): unknown[] {
    if (types.isProxy(value) || types.isArgumentsObject(value)) throw new Opaque()
    // Node's source has subclasses of these that do not inherit from the built-in class.
    if (types.isWeakMap(value) || types.isWeakSet(value) || types.isPromise(value)) throw new Opaque()
    const properties = Reflect.ownKeys(value).map((key) => {
      const { value: held, get, set, writable, enumerable, configurable } = Object.getOwnPropertyDescriptor(value, key)!
      const flags = (writable ? 4 : 0) + (enumerable ? 2 : 0) + (configurable ? 1 : 0)
      return writable === undefined
        ? [this.nameOf(key), this.nameOf(get), this.nameOf(set), flags]
        : [this.nameOf(key), this.nameOf(held), flags]
    })
    return [this.classOf(value), Object.isExtensible(value), properties, this.internalsOf(value)]
  }

  private classOf(value: object): string {
    const prototype: object | null = Object.getPrototypeOf(value)
    if (!this.classes.has(prototype)) this.classes.set(prototype, this.nameOfPrototype(prototype))
    return this.classes.get(prototype)!
  }

  private nameOfPrototype(prototype: object | null): string {
    const owner: unknown = prototype && Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value
    if (typeof owner !== 'function' || !isNative(owner)) return this.nameOf(prototype)
    if (!PLAIN_CLASSES.test(owner.name)) throw new Opaque()
    return owner.name
  }

  private internalsOf(value: object): unknown {
    if (typeof value === 'function') return this.closureOf(value)
    if (types.isMap(value)) return [...Map.prototype.entries.call(value)].flat().map((part) => this.nameOf(part))
    if (types.isSet(value)) return [...Set.prototype.values.call(value)].map((part) => this.nameOf(part))
    if (types.isDate(value)) return String(Date.prototype.getTime.call(value))
    return types.isRegExp(value) ? String(value) : null
  }

  private closureOf(closure: object): unknown {
    if (this.isStart) this.functions.add(closure)
    const { number, variables } = this.functions.describe(closure, this.memory.ownGlobals)
    return [number, variables.map((scope) => scope.flatMap(([name, value]) => [name, this.nameOf(value)]))]
  }
}
