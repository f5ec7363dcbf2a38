/** Hooks that refuse randomness, clocks and host timers in user code. Results are memoised, so such an input would be read once. */
import { makeWarning } from '../user-code/diagnostics.js'
import { type Callee, captureStack, findUserCaller, findUserFrame } from '../user-code/location.js'
import { guardState, inspectUnguarded } from '../user-code/scope.js'

const RANDOM = 'offer the alternatives with choose({ … }), or with forSome in a machine'
const CLOCK = 'model time with a timer, context.now or a variable'
const TIMER = 'use setTimer or a message'
const EXTERNAL = 'read it outside the model and pass it in the configuration'

const TEMPORAL_CLOCKS = ['instant', 'plainDateISO', 'plainDateTimeISO', 'plainTimeISO', 'zonedDateTimeISO']

function refuseAmbient(name: string, advice: string, hook: Callee): void {
  inspectUnguarded((scope) => {
    const holder = captureStack(hook)
    // Logging is allowed, and test runners timestamp and buffer it.
    if (/node:internal\/console|\bat console\./.test(holder.stack ?? '')) return
    scope.refuse(`it is impure: it calls ${name}; ${advice}`, findUserFrame(holder))
  })
}

/** Wraps functions in proxies, which keep their properties, such as those of a test's spy. Returns whether any was new. */
function hookFunctions(owner: object | undefined, prefix: string, names: readonly string[], advice: string): boolean {
  const unhooked = names.filter((name) => {
    const original: unknown = owner && Reflect.get(owner, name)
    return typeof original === 'function' && !guardState.hooked.has(original)
  })
  for (const name of unhooked) {
    const apply = (target: Callee, self: unknown, args: unknown[]): unknown => {
      if (guardState.substitute !== undefined) return guardState.substitute(prefix + name, args)
      if (guardState.scope !== undefined) refuseAmbient(`${prefix}${name}()`, advice, apply)
      return Reflect.apply(target, self, args)
    }
    const proxy = new Proxy(Reflect.get(owner!, name) as Callee, { apply })
    guardState.hooked.add(proxy)
    Reflect.set(owner!, name, proxy)
  }
  return unhooked.length > 0
}

/** Installs the permanent hooks, which also catch aliases such as `const { random } = Math`. Idempotent. */
export function hookAmbientInputs(): void {
  const host = globalThis.process as typeof process | undefined
  hookFunctions(Math, 'Math.', ['random'], RANDOM)
  hookFunctions(Date, 'Date.', ['now'], CLOCK)
  hookFunctions((globalThis as { Temporal?: { Now: object } }).Temporal?.Now, 'Temporal.Now.', TEMPORAL_CLOCKS, CLOCK)
  hookFunctions(globalThis.performance, 'performance.', ['now'], CLOCK)
  hookFunctions(host?.hrtime, 'process.hrtime.', ['bigint'], CLOCK)
  hookFunctions(host, 'process.', ['hrtime', 'uptime'], CLOCK)
  const timers = ['setTimeout', 'setInterval', 'setImmediate']
  hookFunctions(globalThis, '', [...timers, 'queueMicrotask'], TIMER)
  hookFunctions(globalThis, '', ['fetch'], EXTERNAL)
  hookFunctions(globalThis.crypto, 'crypto.', ['randomUUID', 'getRandomValues'], RANDOM)
  const generators = ['randomUUID', 'randomBytes', 'randomInt', 'randomFillSync']
  const hooked = [
    hookFunctions(host?.getBuiltinModule?.('node:crypto'), 'crypto.', generators, RANDOM),
    hookFunctions(host?.getBuiltinModule?.('node:timers'), '', timers, TIMER),
    hookFunctions(host?.getBuiltinModule?.('node:timers/promises'), '', timers, TIMER),
  ]
  if (hooked.includes(true)) host!.getBuiltinModule('node:module').syncBuiltinESMExports()
}

/** Returns a stand-in for `Date` that refuses to tell the current time. `new Date(value)` is pure, and allowed. */
export function guardDate(original: DateConstructor): DateConstructor {
  const construct = (target: DateConstructor, args: unknown[], newTarget: object): object => {
    if (args.length === 0) refuseAmbient('new Date()', CLOCK, construct)
    const isSubstituted = args.length === 0 && guardState.substitute !== undefined
    return Reflect.construct(target, isSubstituted ? [target.now()] : args, newTarget as DateConstructor)
  }
  const apply = (target: DateConstructor): string => {
    refuseAmbient('Date()', CLOCK, apply)
    return target()
  }
  return new Proxy(original, { construct, apply })
}

/** Returns a stand-in for the environment. A variable is constant during a check, so reading one is only a warning. */
export function guardEnvironment(original: object): object {
  const get = (target: object, name: string | symbol): unknown => {
    inspectUnguarded(({ diagnostics, place }) => {
      const message = `${place} reads process.env.${String(name)}, so the result holds for its current value only; ${EXTERNAL}`
      const caller = diagnostics.shouldInspect(message) && findUserCaller(captureStack(get, 1))
      if (caller) diagnostics.warn(makeWarning('environment', message, caller))
    })
    return Reflect.get(target, name)
  }
  return new Proxy(original, { get, set: (target, name, value) => Reflect.set(target, name, value) })
}
