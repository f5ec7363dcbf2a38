/** A `Date` that reads the clock of the running node, in the time zone UTC whatever the machine's is. */
import { running } from './running.js'
import { localTimeZone } from './time-zone.js'

const NativeDate = Date
const ISO_DATE = /^([+-]\d\d)?\d{4}(-\d\d){0,2}$/
const ISO_LOCAL_TIME = /\dT\d\d:\d\d(:\d\d(\.\d+)?)?$/i
const TIME_ZONE = /(?<![a-z])(UTC?|GMT|[ECMP][SD]T|Z)(?![a-z])|:\d\d(\.\d+)?\s*([ap]m\s*)?[+-]\d/i
const LOCAL_FIELDS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'] as const

/** Turns a function of UTC into the one of local time. */
const inLocalTime = <Args extends unknown[], T>(ofUtc: (...args: Args) => T) =>
  function (this: unknown, ...args: Args): T {
    localTimeZone()
    return ofUtc.apply(this, args)
  }

function parse(input: unknown): number {
  const text = String(input)
  if (ISO_DATE.test(text) || TIME_ZONE.test(text.replace(/\(.*\)/, ''))) return NativeDate.parse(text)
  const zone = localTimeZone()
  return NativeDate.parse(ISO_LOCAL_TIME.test(text) ? `${text}Z` : `${text} ${zone}`)
}

/** The engine would parse the text of an object, such as an array of one string, in the machine's time zone. */
function toPrimitive(value: unknown): unknown {
  if (Object(value) !== value) return value
  const { [Symbol.toPrimitive]: own } = value as Partial<Date>
  // The method of dates applies the ordinary conversion to any object.
  return own ? own.call(value, 'default') : NativeDate.prototype[Symbol.toPrimitive].call(value, 'number')
}

function timeOf(args: unknown[]): unknown {
  if (args.length === 0) return now()
  if (args.length > 1) return inLocalTime(NativeDate.UTC)(...(args as [number, number]))
  const value = args[0] instanceof NativeDate ? args[0] : toPrimitive(args[0])
  return typeof value === 'string' ? parse(value) : value
}

const now = (): number => Math.floor(running.node.now())

/** Formats a valid date from the words of `toUTCString`: weekday, day, month, year and time. */
const formatter = (format: (words: string[]) => string) =>
  function (this: Date): string {
    return Number.isNaN(this.getTime()) ? 'Invalid Date' : format(this.toUTCString().replace(',', '').split(' '))
  }
const dateText = ([weekday, day, month, year]: string[]) => `${weekday} ${month} ${day} ${year}`
const timeText = (words: string[]) => `${words[4]} GMT+0000 (Coordinated Universal Time)`

export function installDate(): void {
  const { prototype } = NativeDate
  function SimulatedDate(...args: unknown[]): unknown {
    if (new.target === undefined) return new NativeDate(now()).toString()
    return Reflect.construct(NativeDate, [timeOf(args)], new.target)
  }
  Object.defineProperties(SimulatedDate, Object.getOwnPropertyDescriptors(NativeDate))
  Object.assign(globalThis, { Date: Object.assign(SimulatedDate, { now, parse }) })
  const localMethods: Record<string, (this: Date, ...args: never[]) => unknown> = {
    getDay: prototype.getUTCDay,
    getYear(this: Date) {
      return this.getUTCFullYear() - 1900
    },
    setYear(this: Date, year: number) {
      return this.setUTCFullYear(year >= 0 && year < 100 ? year + 1900 : year)
    },
    getTimezoneOffset(this: Date) {
      return Number.isNaN(this.getTime()) ? Number.NaN : 0
    },
    toString: formatter((words) => `${dateText(words)} ${timeText(words)}`),
    toDateString: formatter(dateText),
    toTimeString: formatter(timeText),
  }
  for (const field of LOCAL_FIELDS)
    for (const verb of ['get', 'set'] as const) localMethods[verb + field] = prototype[`${verb}UTC${field}`]
  for (const [name, method] of Object.entries(localMethods)) Reflect.set(prototype, name, inLocalTime(method))
  prototype.constructor = SimulatedDate
}
