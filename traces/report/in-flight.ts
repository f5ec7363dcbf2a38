/** Lists the messages that are still in flight at the end of a run, for the exports. */
import type { Report } from './report.js'

/** Example: `m3 vote(yes) participant1 → coordinator`. Messages beyond the first `max` are only counted. */
export function inFlightTexts({ messages, lanes }: Report, max: number): string[] {
  const texts = messages
    .filter(({ end }) => end === undefined)
    .map(
      ({ id, body, from, to, isForged }) =>
        `${id} ${body}${isForged ? ' FORGED' : ''} ${lanes[from]!.name} → ${lanes[to]!.name}`,
    )
  return texts.length > max ? [...texts.slice(0, max), `and ${texts.length - max} more`] : texts
}
