/** Builds the prototype of a kind of stand-in. It inherits from Immutable's, and supplies the internals of the real value on demand. */

export type Methods = Readonly<Record<PropertyKey, (...args: unknown[]) => unknown>>

interface Contents {
  readonly size: number
  real(): object
}

/** The fields through which Immutable's methods reach the entries of a Set, a Map or a List. */
const INTERNALS = ['_map', '_root', '_tail', '_origin', '_capacity', '_level']

/** The guards find the line of a slip by skipping the frames with such names, as they do those of Immutable. */
export function nameAsWrappers<T extends object>(methods: T): T {
  for (const method of Object.values(methods))
    if (typeof method === 'function') Object.defineProperty(method, 'name', { value: 'guardedStandInMethod' })
  return methods
}

/** Each stand-in keeps its contents under `key`, and is never empty. */
export function createPrototype(base: Methods, key: symbol, methods: object): object {
  type Holder = Readonly<Record<symbol, Contents>>
  const prototype: object = Object.create(base, {
    size: {
      get(this: Holder): number {
        return this[key]!.size
      },
    },
  })
  for (const name of INTERNALS)
    Object.defineProperty(prototype, name, {
      get(this: Holder): unknown {
        return Reflect.get(this[key]!.real(), name)
      },
    })
  // An assignment to a name that no prototype has would reach the guards' proxy, which is slow.
  const fields = { [key]: undefined, __ownerID: undefined, __hash: undefined, __altered: false }
  const all = nameAsWrappers({ ...fields, isEmpty: () => false, ...methods })
  for (const name of Reflect.ownKeys(all))
    Object.defineProperty(prototype, name, { value: Reflect.get(all, name), writable: true, configurable: true })
  return prototype
}
