/** Hooks that refuse randomness, clocks and host timers in user code. Results are memoised, so such an input would be read once. */
import { makeWarning } from '../../user-code/diagnostics.js'
import { type Callee, captureStack, findUserCaller } from '../../user-code/location.js'
import { guardState, inspectUnguarded } from '../../user-code/scope.js'
import { ADVICE, type AmbientInputs, listAmbientInputs } from './inputs.js'
import { hookLocale } from './locale.js'
import { expectAbsoluteDate, hookTimeZone } from './time-zone.js'
import { hookArguments, refuseAmbient } from './wrap.js'

const refuseCall = (call: string, advice: string, hook: Callee): void =>
  refuseAmbient(`it calls ${call}; ${advice}`, hook)

/** Wraps functions in proxies, which keep their properties, such as those of a test's spy. Returns whether any was new. */
function hookFunctions({ owner, prefix, names, advice, isLeftToRealCode }: AmbientInputs): boolean {
  const unhooked = names.filter((name) => {
    const original: unknown = owner && Reflect.get(owner, name)
    return typeof original === 'function' && !guardState.hooked.has(original)
  })
  for (const name of unhooked) {
    const apply = (target: Callee, self: unknown, args: unknown[]): unknown => {
      if (guardState.substitute !== undefined && !isLeftToRealCode) return guardState.substitute(prefix + name, args)
      if (guardState.scope !== undefined) refuseCall(`${prefix}${name}()`, advice, apply)
      return Reflect.apply(target, self, args)
    }
    const proxy = new Proxy(Reflect.get(owner!, name) as Callee, { apply })
    guardState.hooked.add(proxy)
    Reflect.set(owner!, name, proxy)
  }
  return unhooked.length > 0
}

/** Without a date, a `DateTimeFormat` formats the current time. */
function hookDateFormats(): void {
  const { prototype } = Intl.DateTimeFormat
  if (guardState.hooked.has(prototype)) return
  guardState.hooked.add(prototype)
  const withDate = (args: unknown[], hook: Callee): unknown[] => {
    if (args[0] !== undefined) return args
    refuseCall('a DateTimeFormat without a date', ADVICE.clock, hook)
    return guardState.substitute === undefined ? args : [Date.now()]
  }
  hookArguments(prototype, 'formatToParts', withDate)
  const getFormat = Object.getOwnPropertyDescriptor(prototype, 'format')!.get!
  Object.defineProperty(prototype, 'format', {
    get(this: Intl.DateTimeFormat) {
      const holder = { format: getFormat.call(this) }
      if (guardState.scope ?? guardState.substitute) hookArguments(holder, 'format', withDate)
      return holder.format
    },
  })
}

/** Installs the permanent hooks, which also catch aliases such as `const { random } = Math`. Idempotent. */
export function hookAmbientInputs(): void {
  if (listAmbientInputs().map(hookFunctions).includes(true))
    globalThis.process?.getBuiltinModule?.('node:module').syncBuiltinESMExports()
  hookDateFormats()
  hookLocale()
  hookTimeZone()
}

/** Returns a stand-in for `Date` that refuses to tell the current time. `new Date(value)` is pure, and allowed. */
export function guardDate(original: DateConstructor): DateConstructor {
  const construct = (target: DateConstructor, args: unknown[], newTarget: object): object => {
    if (args.length === 0) refuseCall('new Date()', ADVICE.clock, construct)
    else expectAbsoluteDate(args, construct)
    const isSubstituted = args.length === 0 && guardState.substitute !== undefined
    return Reflect.construct(target, isSubstituted ? [target.now()] : args, newTarget as DateConstructor)
  }
  const apply = (target: DateConstructor): string => {
    refuseCall('Date()', ADVICE.clock, apply)
    return target()
  }
  return new Proxy(original, { construct, apply })
}

/** Returns a stand-in for the environment. A variable is constant during a check, so reading one is only a warning. */
export function guardEnvironment(original: object): object {
  const get = (target: object, name: string | symbol): unknown => {
    inspectUnguarded(({ diagnostics, place }) => {
      const message = `${place} reads process.env.${String(name)}, so the result holds for its current value only; ${ADVICE.external}`
      const caller = diagnostics.shouldInspect(message) && findUserCaller(captureStack(get, 1))
      if (caller) diagnostics.warn(makeWarning('environment', message, caller))
    })
    return Reflect.get(target, name)
  }
  return new Proxy(original, { get, set: (target, name, value) => Reflect.set(target, name, value) })
}
