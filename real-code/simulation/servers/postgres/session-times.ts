/**
 * The times in `pg_stat_activity`. They tell in which order sessions connected and ran, so states that differ in them must
 * not merge, even before the first statement that reads them. That multiplies the states. Therefore a time is kept only if
 * the text of the program names it, and is null otherwise.
 */
export const SESSION_TIMES = ['backend_start', 'query_start', 'state_change', 'xact_start'] as const

export type SessionTime = (typeof SESSION_TIMES)[number]

/** Readings of the server's clock, in milliseconds. The server itself keeps `xact_start`. */
export type SessionTimes = { [Name in SessionTime]?: number }

/** A driver may give the columns of a result names in camel case. */
export function sessionTimesIn(texts: readonly string[]): SessionTime[] {
  // An escape in a string, such as that of a line break, may leave no word boundary before a name.
  const mentions = (name: string) => texts.some((text) => new RegExp(`${name.replace('_', '_?')}\\b`, 'i').test(text))
  return mentions('pg_stat_activity') ? SESSION_TIMES.filter(mentions) : []
}
