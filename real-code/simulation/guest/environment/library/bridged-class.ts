/** Classes of Node whose instances are deterministic and need no machine, such as ciphers. */
import { completeClass, running } from '../core.js'
import { callHost, tryHost } from './bridge.js'

type HostClass = { readonly prototype: object; readonly name: string }
type Members = Record<string, unknown>

const originals = new WeakMap<object, Members>()

/** Returns the object of the host behind a bridged instance, and any other value as it is. */
export const unwrap = <T>(value: T): T => (originals.get(value as object) as T) ?? value

/**
 * Returns a class whose named methods and fields forward to an instance of `original`, and a function that turns a
 * factory of the host into one for that class. Other members are refused.
 */
export function bridgeClass(module: string, original: HostClass, methods: string, fields = '') {
  function Bridged(this: object, ...args: unknown[]): void {
    originals.set(
      this,
      tryHost(() => Reflect.construct(original as never, args.map(unwrap))),
    )
  }
  Object.defineProperty(Bridged, 'name', { value: original.name })
  for (const name of methods.split(' '))
    Bridged.prototype[name] = function (this: Members, ...args: unknown[]) {
      const inner = unwrap(this)
      const result = tryHost(() => Reflect.apply(inner[name] as never, inner, args.map(unwrap)))
      return result === inner ? this : callHost(() => result)
    }
  for (const name of fields.match(/\w+/g) ?? [])
    Object.defineProperty(Bridged.prototype, name, {
      get(this: Members) {
        return callHost(() => running.host.structuredClone(unwrap(this)[name], undefined))
      },
    })
  const bridgeFactory =
    (create: (...args: never[]) => object) =>
    (...args: unknown[]): object => {
      const instance = Object.create(Bridged.prototype)
      originals.set(instance, tryHost(() => create(...(args.map(unwrap) as never[]))) as Members)
      return instance
    }
  return [completeClass(Bridged, original, `${module}.${original.name}`, module), bridgeFactory] as const
}
