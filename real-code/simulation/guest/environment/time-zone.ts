/** The time zone of every node is UTC, whatever the machine's is. */
import { refuseUse } from './refusals.js'
import { running } from './running.js'

const UTC = /^(Etc\/)?(UTC|GMT|Universal|Zulu)0?$/i

/** Call before anything depends on local time. In Node, a program can choose another zone with the variable `TZ`. */
export function localTimeZone(): 'UTC' {
  const zone = running.scope.timeZone
  if (zone && !UTC.test(zone))
    refuseUse(`local time with TZ=${zone} is not simulated: leave TZ unset, and name the time zone where it matters`)
  return 'UTC'
}
