/** Makes `Intl` and the `toLocale` methods default to en-US, UTC and the clock of the running node. */
import { localTimeZone } from './time-zone.js'

type Locales = Parameters<typeof Intl.getCanonicalLocales>[0]
type Method = (this: unknown, ...args: unknown[]) => unknown

const LOCALE = 'en-US'

/** The default comes last, so that an unknown locale does not fall back to the machine's. */
const withDefaultLocale = (locales: unknown) =>
  locales === undefined ? LOCALE : [...Intl.getCanonicalLocales(locales as Locales), LOCALE]

function withDefaultZone(options: unknown): unknown {
  if ((options as Intl.DateTimeFormatOptions | undefined)?.timeZone !== undefined) return options
  return Object.create(options === undefined ? null : Object(options), { timeZone: { value: localTimeZone() } })
}

function mapArguments(owner: object, name: string, map: (...args: unknown[]) => unknown[]): void {
  const methods = owner as Record<string, Method>
  const native = methods[name]!
  methods[name] = function (...args) {
    return native.apply(this, map(...args))
  }
}

function wrapService(name: string): void {
  const services = Intl as unknown as Record<string, Method>
  const native = services[name]!
  function Service(locales?: unknown, options?: unknown): unknown {
    const args = [withDefaultLocale(locales), name === 'DateTimeFormat' ? withDefaultZone(options) : options]
    return new.target === undefined ? native(...args) : Reflect.construct(native, args, new.target)
  }
  Object.defineProperties(Service, Object.getOwnPropertyDescriptors(native))
  native.prototype.constructor = Service
  services[name] = Service
}

export function installLocale(): void {
  for (const name of Object.getOwnPropertyNames(Intl))
    if (Reflect.get(Intl, name).supportedLocalesOf !== undefined) wrapService(name)

  const { prototype } = Intl.DateTimeFormat
  const boundFormat = Object.getOwnPropertyDescriptor(prototype, 'format')!.get!
  Object.defineProperty(prototype, 'format', {
    get() {
      const format = boundFormat.call(this)
      return (date: unknown = Date.now()) => format(date)
    },
  })
  mapArguments(prototype, 'formatToParts', (date = Date.now()) => [date])

  const localized = (locales: unknown, options: unknown) => [withDefaultLocale(locales), options]
  const zoned = (locales: unknown, options: unknown) => localized(locales, withDefaultZone(options))
  for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'])
    mapArguments(Date.prototype, name, zoned)
  for (const name of Object.getOwnPropertyNames(globalThis.Temporal ?? {})) {
    const type = Reflect.get(Temporal, name)
    // A `ZonedDateTime` has its own zone, and rejects another.
    if (typeof type === 'function')
      mapArguments(type.prototype, 'toLocaleString', type === Temporal.ZonedDateTime ? localized : zoned)
  }
  mapArguments(Number.prototype, 'toLocaleString', localized)
  mapArguments(BigInt.prototype, 'toLocaleString', localized)
  mapArguments(String.prototype, 'toLocaleLowerCase', localized)
  mapArguments(String.prototype, 'toLocaleUpperCase', localized)
  mapArguments(String.prototype, 'localeCompare', (other, locales, options) => [other, ...localized(locales, options)])
}
