/** Runs user code with the guards active. Callers memoise, so this happens on cache misses only. */
import { Record } from 'immutable'
import type { Callee } from '../user-code/location.js'
import { type GuardScope, guardState } from '../user-code/scope.js'
import { guardDate, guardEnvironment, hookAmbientInputs } from './ambient/hooks.js'
import { guardEnumeration, hookImmutable } from './immutable-hooks.js'

const host: { env: object } = globalThis.process?.env === undefined ? { env: {} } : globalThis.process

const createStandIns = () => ({
  originalDate: Date,
  originalEnv: host.env,
  date: guardDate(Date),
  env: guardEnvironment(host.env),
  keys: guardEnumeration('keys'),
  values: guardEnumeration('values'),
  entries: guardEnumeration('entries'),
})

/** Replacements for globals that the host could tell from the originals. They are in place only during a call. */
let standIns: ReturnType<typeof createStandIns> | undefined

/** Installs the permanent hooks. Called for each new system as well, because a test may have replaced a global since. */
export function installGuards(): void {
  if (guardState.scope === undefined) {
    if (standIns === undefined) hookImmutable(Record({})())
    hookAmbientInputs()
    if (standIns?.originalDate !== Date || standIns.originalEnv !== host.env) standIns = createStandIns()
  }
}

/** Calls `call`. Throws a `ModelError` without a cause if a guard refused something, even if `call` caught that error. */
export function runGuarded(scope: GuardScope, call: Callee, args: readonly unknown[]): unknown {
  const outer = guardState.scope
  const { keys, values, entries } = Object
  const date = Date
  const { env } = host
  if (standIns !== undefined) {
    globalThis.Date = standIns.date
    host.env = standIns.env
    Object.keys = standIns.keys
    Object.values = standIns.values
    Object.entries = standIns.entries
  }
  scope.failure = undefined
  guardState.scope = scope
  try {
    const result: unknown = scope.slips ? scope.slips.run(call, args) : Reflect.apply(call, undefined, args)
    if (scope.failure !== undefined) throw scope.failure
    return result
  } catch (error) {
    throw scope.failure ?? error
  } finally {
    guardState.scope = outer
    globalThis.Date = date
    host.env = env
    Object.keys = keys
    Object.values = values
    Object.entries = entries
  }
}
