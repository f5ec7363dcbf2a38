/** From places in compiled code back to the source: the mappings of a source map, decoded. */

/** Counted from 0. */
export interface Position {
  readonly line: number
  readonly column: number
}

export interface OriginalPosition extends Position {
  /** Place in the map's list of sources. */
  readonly source: number
}

interface Segment {
  readonly column: number
  readonly origin: OriginalPosition
}

export interface SourceMapText {
  readonly mappings: string
  readonly sources: readonly string[]
  readonly sourceRoot?: string
  readonly sourcesContent?: readonly (string | null)[]
}

export class Mapping {
  readonly #lines: readonly (readonly Segment[])[]

  constructor(mappings: string) {
    this.#lines = decoded(mappings)
  }

  /** Where the code between two positions comes from, in its order. */
  between(start: Position, end: Position): readonly OriginalPosition[] {
    const found: OriginalPosition[] = []
    for (let line = start.line; line <= end.line; line++)
      for (const { column, origin } of this.#lines[line] ?? []) {
        const isBefore = line === start.line && column < start.column
        const isBehind = line === end.line && column >= end.column
        if (!isBefore && !isBehind) found.push(origin)
      }
    return found
  }
}

/** Each number is relative to the one before it of its kind; only columns begin again on each line. */
function decoded(mappings: string): Segment[][] {
  const origin = { source: 0, line: 0, column: 0 }
  return mappings.split(';').map((line) => {
    let column = 0
    return line.split(',').flatMap((segment) => {
      const [ahead, source, down, along] = numbersIn(segment)
      column += ahead ?? 0
      if (source === undefined) return []
      origin.source += source
      origin.line += down!
      origin.column += along!
      return [{ column, origin: { ...origin } }]
    })
  })
}

const DIGITS = new Map(
  [...'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'].map((digit, i) => [digit, i]),
)

/** In base 64 with variable length: five bits a digit, the lowest first; the last bit of a number is its sign. */
function numbersIn(segment: string): number[] {
  const numbers: number[] = []
  let [value, shift] = [0, 0]
  for (const character of segment) {
    const digit = DIGITS.get(character) ?? 0
    value |= (digit & 31) << shift
    shift += 5
    if (digit & 32) continue
    numbers.push(value & 1 ? -(value >>> 1) : value >>> 1)
    value = 0
    shift = 0
  }
  return numbers
}
