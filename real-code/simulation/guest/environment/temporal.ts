/** `Temporal.Now` on the clock of the running node, in the time zone UTC whatever the machine's is. */
/// <reference lib="esnext.temporal" />
import { running } from './running.js'
import { localTimeZone } from './time-zone.js'

export function installTemporalNow(): void {
  // Node can be built without it.
  if (!('Temporal' in globalThis)) return
  const { Instant } = Temporal
  const instant = () => Instant.fromEpochMilliseconds(Math.floor(running.node.now()))
  const zoned = (timeZone: Temporal.TimeZoneLike = localTimeZone()) => instant().toZonedDateTimeISO(timeZone)
  Object.assign(Temporal.Now, {
    instant,
    timeZoneId: localTimeZone,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (timeZone?: Temporal.TimeZoneLike) => zoned(timeZone).toPlainDateTime(),
    plainDateISO: (timeZone?: Temporal.TimeZoneLike) => zoned(timeZone).toPlainDate(),
    plainTimeISO: (timeZone?: Temporal.TimeZoneLike) => zoned(timeZone).toPlainTime(),
  })
}
