/** Tests that a mapping checks something. This catches lines that check nothing, and not weak ones. */
import { count, withCommas } from '../../traces/render/index.js'
import { type Line, locationOf } from './lines.js'
import { LogSearch } from './search.js'
import type { LogSpace } from './space.js'
import { hasValue } from './values.js'

const LINES_MAX = 60
const STATES_MAX = 1_000
const PLACES = [0.1, 0.3, 0.5, 0.7]

const ADVICE = 'give the lines more fields, such as message or state'

/**
 * Returns the reason why a match of the log proves nothing, if there is one. `matched` has the lines in the order of the run, and
 * `sequences` are those that the space was built for.
 */
export function* findVacuity(
  space: LogSpace,
  sequences: readonly (readonly Line[])[],
  matched: readonly Line[],
): Generator<void, string | undefined> {
  const unnamed = matched.filter((line) => !space.namesEvent(line))
  const blank = unnamed.filter(({ fields: { state, sent, completed } }) => !hasValue({ state, sent, completed }))
  if (blank.length > 0)
    return (
      `the mapping checks nothing in ${count(blank.length, 'line')} of ${withCommas(matched.length)}, first at ${locationOf(blank[0]!)}, ` +
      `since a line with neither an event nor its effects matches any step; ${ADVICE}, or skip them and name their steps in unlogged`
    )
  const lines = matched.slice(0, LINES_MAX)
  // A few strict lines must not vouch for a majority that names no event.
  const loose = lines.filter((line) => !space.namesEvent(line))
  const targets = 2 * loose.length > lines.length ? loose : lines
  if (yield* refusesAlteredCopy(space, sequences, lines, targets)) return undefined
  const [which, where] = targets.length < lines.length ? ['the lines that name no event', ' in them'] : ['lines', '']
  return `the log also conforms with ${which} repeated, dropped or moved, so the mapping checks nothing${where}; ${ADVICE}, or narrow unlogged`
}

function* refusesAlteredCopy(
  space: LogSpace,
  sequences: readonly (readonly Line[])[],
  lines: readonly Line[],
  targets: readonly Line[],
): Generator<void, boolean> {
  const own = sequences.map((sequence) => new Set(sequence.slice(0, LINES_MAX)))
  const sequenceOf = new Map(lines.map((line) => [line, own.findIndex((each) => each.has(line))]))
  for (const copy of alteredCopies(lines, targets)) {
    // Times stay in their places, since their order alone would refuse most copies.
    const timed = copy.map(({ line, state }, i) => {
      const { time } = lines[Math.min(i, lines.length - 1)]!.fields
      return {
        ...line,
        sequence: sequenceOf.get(line)!,
        fields: { ...line.fields, ...(time !== undefined && { time }), ...(state && { state }) },
      }
    })
    const altered = sequences.map((_, i) => timed.filter(({ sequence }) => sequence === i))
    if ((yield* new LogSearch(space, altered, STATES_MAX).run()) !== 'matched') return true
  }
  return false
}

/** Each copy has one of the targets repeated, dropped, moved to the front, or given the state of another line of its node. */
function* alteredCopies(
  lines: readonly Line[],
  targets: readonly Line[],
): Generator<{ readonly line: Line; readonly state?: object | undefined }[]> {
  const all = lines.map((line) => ({ line }))
  for (const place of new Set(PLACES.map((part) => Math.floor(part * targets.length)))) {
    const [line, late] = [targets[place]!, targets.at(-1 - place)!]
    const i = lines.indexOf(line)
    yield all.toSpliced(i, 0, { line })
    yield all.toSpliced(i, 1)
    yield [{ line: late }, ...all.toSpliced(lines.indexOf(late), 1)]
    const other = lines.findLast((each) => each !== line && each.fields.node === line.fields.node && each.fields.state)
    if (other !== undefined) yield all.with(i, { line, state: other.fields.state } as never)
  }
}
