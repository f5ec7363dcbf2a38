/** The workloads of the reference implementation. */

export interface Request {
  f: string
  value?: unknown
  at?: string | string[]
}

export type Entry = Request | { anyOf: Entry[]; at?: string | string[] }

export const optionsOf = (entry: Entry): Request[] =>
  'anyOf' in entry ? entry.anyOf.flatMap((each) => optionsOf({ ...(entry.at && { at: entry.at }), ...each })) : [entry]
