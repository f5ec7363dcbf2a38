/**
 * Finds the stretches of a run that repeat one round of steps, so that a summary can give each of them one line. The
 * round before a stretch is always shown, and stands for those in it.
 */
import type { StepRange } from './rows.js'
import { type Phrase, phrase } from './wrap.js'

export interface ShapedRow extends StepRange {
  /** Equal for rows that differ only in their values and nodes. */
  readonly shape: string
  /** Set if the reader must see this row, even if it repeats another. */
  readonly isKept: boolean
}

export interface RepeatedRounds<Row> {
  readonly hidden: readonly Row[]
  /** The line that takes their place. */
  readonly text: Phrase
}

/** The most rows of a round. */
const ROUND_ROWS_MAX = 40
/** Fewer rows are read faster than a line about them. */
const HIDDEN_ROWS_MIN = 8
const HIDDEN_ROUNDS_MIN = 2

/** Returns the rows in order, with each stretch in place of those that it hides. The last row is never hidden. */
export function foldRounds<Row extends ShapedRow>(rows: readonly Row[]): (Row | RepeatedRounds<Row>)[] {
  const folded: (Row | RepeatedRounds<Row>)[] = []
  for (let start = 0, shownFrom = 0; start < rows.length;) {
    const { size, rounds } = longestRepetition(rows, start, start - shownFrom)
    if (size * rounds < HIDDEN_ROWS_MIN) {
      folded.push(rows[start++]!)
      continue
    }
    const hidden = rows.slice(start, start + size * rounds)
    const like = stepsText(rows.slice(start - size, start))
    const text = `${stepsText(hidden)}: ${rounds} more rounds like ${like}, apart from values and nodes`
    folded.push({ hidden, text: phrase(text, 'strong') })
    start += hidden.length
    shownFrom = start
  }
  return folded
}

/** Of the rounds that end before `start` and have at most `shown` rows, returns the one whose repetitions hide most. */
function longestRepetition(rows: readonly ShapedRow[], start: number, shown: number): { size: number; rounds: number } {
  let best = { size: 0, rounds: 0 }
  for (let size = 1; size <= Math.min(ROUND_ROWS_MAX, shown); size++) {
    let end = start
    while (end < rows.length - 1 && !rows[end]!.isKept && rows[end]!.shape === rows[end - size]!.shape) end++
    const rounds = Math.floor((end - start) / size)
    if (rounds >= HIDDEN_ROUNDS_MIN && size * rounds > best.size * best.rounds) best = { size, rounds }
  }
  return best
}

function stepsText(rows: readonly StepRange[]): string {
  const [first, last] = [rows[0]!.first, rows.at(-1)!.last]
  return first === last ? `step ${first}` : `steps ${first}–${last}`
}
