/** Where things stand in the picture: time runs down, a row a step or several that are folded; lanes stand side by side. */
import type { Report, ReportMessage } from '../report/index.js'
import type { Point } from './mark.js'
import type { Folding } from './rows.js'

const ROW_MIN = 42
const ROW_MAX = 58
/** Numbers of steps, and the rails of what repeats and of branches. */
export const GUTTER = 56
const GAP_MIN = 54
const GAP_MAX = 168
const WORDS_MIN = 260
/** Where words stand above what happens: how far down in its row that is, the height of the row, and the least gap between lanes. */
const STACKED = { y: 52, row: 86, gap: 38 } as const
/** The share of a wide picture that words have. */
const WORDS_SHARE = 0.37
/** Of a character of a label. */
export const LABEL_CHARACTER = 6.25

/** How far the stub of a message that never arrives reaches down, and how far apart those of one step are. */
const STUB = { down: 20, apart: 11, along: 20 } as const

/** What there is room for. */
export interface DrawingArea {
  readonly width: number
  /** Of it, for the words beside the lanes. */
  readonly words?: number
  /** Words go above what happens in their row if there is no room beside the lanes. Default: the picture gets wider. */
  readonly mayStack?: boolean
  /** What few rows leave of it is theirs. */
  readonly height?: number
  /** Of each row, where they differ: as high as its words. */
  readonly heights?: readonly number[]
}

export class Geometry {
  /** Height of a row, or of its part in which things happen. */
  readonly row: number
  /** What hangs out of the last row. */
  readonly foot: number
  readonly gap: number
  /** Of the part where lanes are. */
  readonly lanesWidth: number
  readonly isStacked: boolean
  readonly wordsLeft: number
  readonly wordsWidth: number
  readonly width: number
  readonly #tops: readonly number[] | undefined

  constructor(
    readonly report: Report,
    readonly folding: Folding,
    { width, words = Math.max(WORDS_MIN, width * WORDS_SHARE), height = 0, heights, mayStack = false }: DrawingArea,
  ) {
    this.foot =
      4 +
      STUB.apart *
        (report.messages.filter(({ sentAt, end }) => end === undefined && sentAt === report.steps.length).length + 1)
    const each = Math.floor((height - this.foot) / folding.rows.length)
    const count = Math.max(1, folding.columns)
    const leastWords = WORDS_MIN - 30
    this.isStacked = mayStack && GUTTER + count * GAP_MIN + leastWords > width
    this.row = this.isStacked ? STACKED.row : Math.max(ROW_MIN, Math.min(ROW_MAX, each))
    const [beside, leastGap] = this.isStacked ? [0, STACKED.gap] : [words, GAP_MIN]
    this.gap = Math.floor(Math.max(leastGap, Math.min(GAP_MAX, (width - GUTTER - beside) / count)))
    this.lanesWidth = this.gap * count
    this.wordsLeft = GUTTER + (this.isStacked ? 0 : this.lanesWidth)
    this.wordsWidth = Math.max(leastWords, width - this.wordsLeft)
    this.width = Math.max(GUTTER + this.lanesWidth, this.wordsLeft + this.wordsWidth)
    this.#tops = heights && sums(heights)
  }

  get height(): number {
    return this.#topOf(this.folding.rows.length) + this.foot
  }

  /** The line of a lane. */
  x(lane: number): number {
    return (this.folding.columnOf(lane) + 0.5) * this.gap
  }

  /** Between a lane and the next. */
  xAfter(lane: number): number {
    return this.folding.columnOf(lane + 1) * this.gap
  }

  /** The upper edge of the row of a step. */
  top(step: number): number {
    return this.#topOf(this.folding.rowOf(step))
  }

  /** The lower edge of the row of a step. */
  bottom(step: number): number {
    return this.#topOf(this.folding.rowOf(step) + 1)
  }

  /** Where in its row a step happens. */
  y(step: number): number {
    return this.top(step) + (this.isStacked ? STACKED.y : this.row / 2)
  }

  #topOf(row: number): number {
    return this.#tops?.[row] ?? row * this.row
  }

  /** Where a message starts: at its sender, or for a copy on the line of what it is a copy of. */
  startOf(message: ReportMessage, original: ReportMessage | undefined): Point {
    if (original === undefined) return { x: this.x(message.from), y: this.y(message.sentAt) }
    const [start, end] = [this.startOf(original, undefined), this.endOf(original)]
    const y = this.y(message.sentAt)
    const part = end.y > start.y ? Math.min(0.9, Math.max(0, (y - start.y) / (end.y - start.y))) : 0
    // A copy that is made when the message arrives starts where that was sent to.
    return { x: start.x + (end.x - start.x) * part, y }
  }

  /** Where a message ends: at its receiver, on the way, or nowhere. */
  endOf({ from, to, sentAt, end }: ReportMessage, stub = 0): Point {
    const [left, right] = [this.x(from), this.x(to)]
    if (end === undefined) {
      const share = Math.min(0.5, STUB.along / Math.max(1, Math.abs(right - left)))
      return { x: left + (right - left) * share, y: this.y(sentAt) + STUB.down + stub * STUB.apart }
    }
    const share = end.how === 'lost' ? 0.62 : end.how === 'undeliverable' ? 0.85 : 1
    return { x: left + (right - left) * share, y: this.y(end.step) }
  }
}

/** The longest of the labels that fits; the last where none does. */
export function fitting(labels: readonly string[], width: number): string {
  return labels.find((label) => label.length * LABEL_CHARACTER <= width) ?? labels.at(-1) ?? ''
}

/** Where each of them begins, and where the last one ends. */
function sums(heights: readonly number[]): number[] {
  const tops = [0]
  for (const height of heights) tops.push(tops.at(-1)! + height)
  return tops
}
