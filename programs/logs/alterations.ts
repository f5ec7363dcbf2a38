/** Tests that a mapping can refuse a log at all. This catches a mapping that checks nothing, and not a weak one. */
import type { Line } from './lines.js'
import { LogSearch } from './search.js'
import type { LogSpace } from './space.js'

const LINES_MAX = 60
const STATES_MAX = 1_000
const PLACES = [0.1, 0.3, 0.5, 0.7]

/** `lines` are in the order in which they matched, and `sequences` are those that the space was built for. */
export function* refusesAlteredCopy(
  space: LogSpace,
  sequences: readonly (readonly Line[])[],
  matched: readonly Line[],
): Generator<void, boolean> {
  const lines = matched.slice(0, LINES_MAX)
  const own = sequences.map((sequence) => new Set(sequence.slice(0, LINES_MAX)))
  const sequenceOf = new Map(lines.map((line) => [line, own.findIndex((each) => each.has(line))]))
  for (const copy of alteredCopies(lines)) {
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

/** Each copy has one line repeated, dropped, moved to the front, or given the state of another line of its node. */
function* alteredCopies(
  lines: readonly Line[],
): Generator<{ readonly line: Line; readonly state?: object | undefined }[]> {
  const all = lines.map((line) => ({ line }))
  for (const i of new Set(PLACES.map((part) => Math.floor(part * lines.length)))) {
    const line = lines[i]!
    yield all.toSpliced(i, 0, { line })
    yield all.toSpliced(i, 1)
    yield [all.at(-1 - i)!, ...all.toSpliced(-1 - i, 1)]
    const other = lines.findLast((each) => each !== line && each.fields.node === line.fields.node && each.fields.state)
    if (other !== undefined) yield all.with(i, { line, state: other.fields.state } as never)
  }
}
