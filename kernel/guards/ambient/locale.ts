/**
 * Makes en-US the default locale of a model, as it is in a simulation. Otherwise `localeCompare` would order names differently on
 * different machines. A process cannot change its locale, so the functions that take one are wrapped, unless it is en-US already.
 */
import { guardState } from '../../user-code/scope.js'
import { hookArguments } from './wrap.js'

const LOCALE = 'en-US'

let isHooked = false
let isFixedForThread = false

/** Lists the built-in functions that take a locale, with the position of that argument. An array passes its own on. */
export function listLocalized(): (readonly [owner: object, name: string, position: number])[] {
  const membersOf = (owner: object): string[] => Object.getOwnPropertyNames(owner)
  const temporal = (globalThis as { Temporal?: object }).Temporal ?? {}
  const classes = [Date, Number, BigInt, String, ...membersOf(temporal).map((name) => Reflect.get(temporal, name))]
  const methods = classes.flatMap(({ prototype = {} }) =>
    membersOf(prototype).flatMap((name) => (name.startsWith('toLocale') ? [[prototype, name, 0] as const] : [])),
  )
  const services = membersOf(Intl).filter((name) => 'supportedLocalesOf' in Reflect.get(Intl, name))
  return [[String.prototype, 'localeCompare', 1], ...methods, ...services.map((name) => [Intl, name, 0] as const)]
}

/** Node's `navigator` tells the locale without loading its data, which takes milliseconds. A browser's tells a preference. */
const hostLocale = (): string =>
  (globalThis.process?.versions?.node && globalThis.navigator?.language) || new Intl.Collator().resolvedOptions().locale

/** Idempotent. */
export function hookLocale(): void {
  if (isHooked) return
  isHooked = true
  if (hostLocale() === LOCALE) return
  for (const [owner, name, position] of listLocalized())
    hookArguments(owner, name, (args) => {
      if (!isFixedForThread && guardState.scope === undefined && guardState.substitute === undefined) return args
      const given = args[position] as string | undefined
      // The default comes last, so that an unknown locale does not fall back to the host's.
      args[position] = given === undefined ? LOCALE : [...Intl.getCanonicalLocales(given), LOCALE]
      return args
    })
}

/** Extends the default to all code of this thread, such as the top level of a model's file. */
export function fixLocale(): void {
  isFixedForThread = true
  hookLocale()
}
