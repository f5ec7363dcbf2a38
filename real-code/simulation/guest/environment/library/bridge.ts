/**
 * Calls pure, synchronous functions of Node itself, so that they behave exactly as outside the sandbox. Their results
 * and errors become objects of this context.
 */
import { markConstructed, running } from '../core.js'

type AnyFunction = (this: unknown, ...args: unknown[]) => unknown

export const hostModule = <T = Record<string, unknown>>(name: string): T => running.host.builtin(name) as T

const isForeign = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !(value instanceof Object)

const classNamed = (name: string) => Reflect.get(globalThis, name) as ErrorConstructor | undefined

/** Converts a newly created value of the host, in place where possible. */
export function adopt<T>(value: T): T {
  if (!isForeign(value)) return value
  // Node gives some plain results an empty prototype, which has no constructor either.
  const name: string | undefined = Object.getPrototypeOf(value)?.constructor?.name
  // A Buffer is copied, because it may be a slice of the host's pool.
  if (name === 'Buffer') return Buffer.from(new Uint8Array(value as unknown as Uint8Array).buffer) as T
  Object.setPrototypeOf(value, name === undefined ? null : (classNamed(name) ?? Object).prototype)
  if (value instanceof Error) markConstructed(value)
  if (ArrayBuffer.isView(value)) adopt(value.buffer)
  else if (value instanceof Map || value instanceof Set) for (const entry of value.entries()) entry.map(adopt)
  else
    for (const key of Object.getOwnPropertyNames(value)) {
      const field = Reflect.get(value, key)
      if (isForeign(field)) Reflect.set(value, key, adopt(field))
    }
  return value
}

function adoptError(thrown: unknown): unknown {
  if (!isForeign(thrown) || !('message' in thrown)) return thrown
  const { name, message, constructor } = thrown as Error
  if (constructor.name === 'DOMException') return new DOMException(message, name)
  const error = new (classNamed(name) ?? Error)(message)
  return Object.assign(error, error.name === name ? {} : { name }, adopt(Object.assign(Object.create(null), thrown)))
}

/** Returns an object of the host as it is, for a wrapper to keep. */
export function tryHost<T>(action: () => T): T {
  try {
    return action()
  } catch (error) {
    throw adoptError(error)
  }
}

export const callHost = <T>(action: () => T): T => adopt(tryHost(action))

/** Wraps those of the named functions that this version of Node has. */
export function bridgeFunctions<T extends object, Name extends keyof T>(
  owner: T,
  names: readonly Name[],
): Pick<T, NoInfer<Name>> {
  const functions: Partial<Record<Name, AnyFunction>> = {}
  for (const name of names) {
    const native = owner[name] as AnyFunction | undefined
    if (native !== undefined) functions[name] = (...args) => callHost(() => native.apply(owner, args))
  }
  return functions as Pick<T, Name>
}
