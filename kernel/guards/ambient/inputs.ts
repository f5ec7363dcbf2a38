/**
 * The built-in functions whose result, or whose effect, comes from outside a model. `built-ins.test.ts` compares this table with
 * the running Node, and fails for a member that is neither listed here nor classified there.
 */

export const ADVICE = {
  random: 'offer the alternatives with choose({ … }), or with forSome in a machine',
  clock: 'model time with a timer, context.now or a variable',
  timer: 'use setTimer or a message',
  external: 'read it outside the model and pass it in the configuration',
} as const

export interface AmbientInputs {
  /** Undefined if the host has no such object, as a browser has no `process`. */
  readonly owner: object | undefined
  /** What a message puts before a name. */
  readonly prefix: string
  readonly names: readonly string[]
  readonly advice: string
  /** Libraries call these for diagnostics or keys. Real code that runs in this thread gets the host's answer, and is replayed. */
  readonly isLeftToRealCode?: true
}

const TIMERS = 'setTimeout setInterval setImmediate'

/** A function that has functions as members is listed after them, since its hook takes its place. */
export function listAmbientInputs(): AmbientInputs[] {
  const host = globalThis.process as typeof process | undefined
  const load = (name: string) => host?.getBuiltinModule?.(`node:${name}`) as Record<string, object> | undefined
  const [crypto, promises, os] = ['crypto', 'timers/promises', 'os'].map(load)
  const { random, clock, timer, external } = ADVICE
  const inputs = (owner: object | undefined, prefix: string, names: string, advice: string): AmbientInputs => ({
    owner,
    prefix,
    names: names.split(' '),
    advice,
  })
  const temporalClocks = 'instant plainDateISO plainDateTimeISO plainTimeISO zonedDateTimeISO'
  const keys = 'generateKey generateKeySync generateKeyPair generateKeyPairSync generatePrime generatePrimeSync'
  const leftToRealCode = [
    inputs(crypto, 'crypto.', `${keys} encapsulate publicEncrypt randomFill prng pseudoRandomBytes rng`, random),
    inputs(globalThis.performance, 'performance.', 'mark measure eventLoopUtilization', clock),
    inputs(host, 'process.', 'cpuUsage threadCpuUsage resourceUsage', clock),
    inputs(os, 'os.', 'uptime', clock),
    inputs(globalThis.AbortSignal, 'AbortSignal.', 'timeout', timer),
    inputs(promises?.scheduler, 'scheduler.', 'wait yield', timer),
    inputs(host?.memoryUsage, 'process.memoryUsage.', 'rss', external),
    inputs(host, 'process.', 'memoryUsage availableMemory', external),
    inputs(os, 'os.', 'cpus freemem loadavg', external),
  ]
  return [
    inputs(Math, 'Math.', 'random', random),
    inputs(globalThis.crypto, 'crypto.', 'randomUUID getRandomValues', random),
    inputs(crypto, 'crypto.', 'randomUUID randomUUIDv7 randomBytes randomInt randomFillSync', random),
    inputs(Date, 'Date.', 'now', clock),
    inputs((globalThis as { Temporal?: { Now: object } }).Temporal?.Now, 'Temporal.Now.', temporalClocks, clock),
    inputs(globalThis.performance, 'performance.', 'now', clock),
    inputs(host?.hrtime, 'process.hrtime.', 'bigint', clock),
    inputs(host, 'process.', 'hrtime uptime', clock),
    inputs(globalThis, '', `${TIMERS} queueMicrotask`, timer),
    inputs(load('timers'), '', TIMERS, timer),
    inputs(promises, '', TIMERS, timer),
    inputs(globalThis, '', 'fetch', external),
    ...leftToRealCode.map((each) => ({ ...each, isLeftToRealCode: true as const })),
  ]
}
