import { afterEach, expect, test, vi } from 'vitest'
import { ModelGuards } from '../model-guards.js'
import { runGuarded } from '../run-guarded.js'

afterEach(() => vi.unstubAllEnvs())

function callIn(zone: string, handler: () => unknown): unknown {
  vi.stubEnv('TZ', zone)
  return runGuarded(new ModelGuards('toy').scopeOf('toy: handler'), handler, [])
}

const { Now, Instant } = Reflect.get(globalThis, 'Temporal')

test.each<[() => unknown]>([
  [() => new Date(0).getHours()],
  [() => new Date(0).setDate(3)],
  [() => `${new Date(0)}`],
  [() => new Date(2024, 0, 1).getTime()],
  [() => new Date('2024-01-01T00:00').getTime()],
  [() => Date.parse('January 1, 2024')],
  [() => new Date(0).toLocaleDateString('en-US')],
  [() => new Intl.DateTimeFormat('en-US').format(0)],
  [() => Instant.fromEpochMilliseconds(0).toLocaleString()],
  [() => Now.timeZoneId()],
])('%s is refused in any zone but UTC', (handler) => {
  expect(() => callIn('America/Los_Angeles', handler)).toThrow("this machine's time zone, America/Los_Angeles")
  const outside = handler()
  expect(callIn('UTC', handler)).not.toEqual(outside)
})

test.each<[() => unknown]>([
  [() => new Date(0).getUTCHours()],
  [() => new Date(Date.UTC(2024, 0, 1)).toISOString()],
  [() => ['2024-01-01', '2024-01-01T00:00Z', '2024-01-01T00:00:00.5+02:00'].map((text) => new Date(text).getTime())],
  [() => Date.parse('Mon, 01 Jan 2024 00:00:00 GMT')],
  [() => new Date(0).toLocaleDateString('en-US', { timeZone: 'Asia/Tokyo' })],
  [() => Intl.DateTimeFormat('en-US', { timeZone: 'UTC' }).format(0)],
  [() => Instant.fromEpochMilliseconds(0).toZonedDateTimeISO('Asia/Tokyo').toLocaleString()],
])('%s is accepted, and the same in every zone', (handler) => {
  expect(callIn('America/Los_Angeles', handler)).toEqual(callIn('UTC', handler))
})

test('a format without a date reads the clock', () => {
  const format = new Intl.DateTimeFormat('en-US', { timeZone: 'UTC' })
  for (const handler of [() => format.format(), () => format.formatToParts()])
    expect(() => callIn('UTC', handler)).toThrow('it calls a DateTimeFormat without a date')
})
