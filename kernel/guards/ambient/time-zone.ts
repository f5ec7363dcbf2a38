/**
 * Refuses a model's use of the local time zone, unless that is UTC. The command line sets it to UTC before it loads a model. A
 * library cannot do so: its caller has loaded the model already, and local dates that were made then would silently shift.
 */
import type { Callee } from '../../user-code/location.js'
import { guardState } from '../../user-code/scope.js'
import { hookArguments, refuseAmbient } from './wrap.js'

/** The methods of a Date that always use the local zone. All zones of today differ from UTC by whole minutes. */
export const LOCAL_DATE_METHOD =
  /^([gs]et(FullYear|Year|Month|Date|Day|Hours|Minutes|TimezoneOffset)|to(Date|Time)?String)$/

const UTC = /^((Etc\/)?(UTC|GMT)|\+00:00)$/
/** A date without a time is in UTC. Any other text is local, unless it names a zone or an offset. */
const TEXT_WITH_ZONE = /^([+-]\d\d)?\d{4}(-\d\d){0,2}$|\dZ$|\b(GMT|UTC?|[ECMP][SD]T)\b|:\d\d(\.\d+)? ?[+-]\d\d/i

type TemporalApi = { readonly Now: { timeZoneId(): string }; readonly Instant: { readonly prototype: object } }
const temporal = (globalThis as { Temporal?: TemporalApi }).Temporal

let zone = 'UTC'
let isHooked = false

function refuseLocalTime(call: string, remedy: string, hook: Callee): void {
  if (guardState.scope === undefined || UTC.test(zone)) return
  const problem = `${call} depends on this machine's time zone, ${zone}; ${remedy}, or run with TZ=UTC`
  refuseAmbient(problem, hook)
}

const isLocalText = (value: unknown): boolean => typeof value === 'string' && !TEXT_WITH_ZONE.test(value)

/** Checks the arguments of `new Date`. */
export function expectAbsoluteDate(args: readonly unknown[], hook: Callee): void {
  if (args.length > 1) refuseLocalTime('new Date(year, month, …)', 'use Date.UTC', hook)
  else if (isLocalText(args[0])) refuseLocalTime(`new Date('${args[0]}')`, 'write ISO text that ends in Z', hook)
}

/** Idempotent. It reads the zone again, because a test may have changed it. */
export function hookTimeZone(): void {
  zone = temporal?.Now.timeZoneId() ?? new Intl.DateTimeFormat().resolvedOptions().timeZone
  if (isHooked || UTC.test(zone)) return
  isHooked = true
  const watch = (owner: object | undefined, name: string, remedy: string, isLocal = (_: unknown[]) => true): void =>
    hookArguments(owner, name, (args, hook) => {
      if (isLocal(args)) refuseLocalTime(`${name}()`, remedy, hook)
      return args
    })
  const watchOptions = (owner: object | undefined, name: string): void =>
    watch(owner, name, 'pass the option timeZone', ([, options]) => Object(options).timeZone === undefined)
  for (const name of Object.getOwnPropertyNames(Date.prototype)) {
    if (LOCAL_DATE_METHOD.test(name))
      watch(Date.prototype, name, 'use a method for UTC, such as getUTCHours or toISOString')
    if (name.startsWith('toLocale')) watchOptions(Date.prototype, name)
  }
  watch(Date, 'parse', 'write ISO text that ends in Z', ([text]) => isLocalText(text))
  watch(temporal?.Now, 'timeZoneId', 'name a zone')
  watchOptions(temporal?.Instant.prototype, 'toLocaleString')
  watchOptions(Intl, 'DateTimeFormat')
}
