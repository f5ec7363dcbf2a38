/** Diagram coordinates, in pixels. Time runs down, one row per step or folded range; lanes are side by side. */
import type { Report, ReportMessage } from '../report/index.js'
import type { Point } from './mark.js'
import type { Folding } from './rows.js'
import { wrappedToWidth } from './widths.js'

/** The two lines of a caption. A page keeps its rows tight, because the window limits its height. */
export const PAGE_ROW_MIN = 40
const PICTURE_ROW_MIN = 42
const ROW_MAX = 58
export const GUTTER = 56
const GAP_MIN = 54
const GAP_MAX = 168
const WORDS_MIN = 260
/**
 * Stacked layout, with captions above the events: the event's offset in its row, the row height, the minimum lane
 * gap, the height over which an arrow descends, and the height of a stub, which ends below the arrow's label.
 */
const STACKED = { y: 52, row: 94, gap: 38, descent: 12, stub: 28 } as const
/** Share of a wide diagram that the captions take. */
const WORDS_SHARE = 0.37
/** The font size and line height of a summary, and the most lines that a row gives it to show a source line. */
export const SUMMARY = { size: 12, line: 16, linesMax: 3 } as const
/** The part of `wordsWidth` that is not text. */
export const WORDS_PADDING = 14
/** Width of one label character. */
export const LABEL_CHARACTER = 6.25
/** The space between the names of two lanes. */
const NAME_MARGIN = 3

/** Stub of an undelivered message: its height, its spacing from others of the same step, and its horizontal length. */
const STUB = { down: 20, apart: 11, along: 20 } as const

export interface DrawingArea {
  readonly width: number
  /** Part of `width` reserved for captions. */
  readonly words?: number
  /** Put captions above the events if they do not fit beside the lanes. By default the diagram widens instead. */
  readonly mayStack?: boolean
  /** Available height. Rows grow to fill it, up to a limit. */
  readonly height?: number
  /** Height of each row, if the rows are sized to their captions. */
  readonly heights?: readonly number[]
}

export class Geometry {
  readonly row: number
  /** Height below the last row, for message stubs. */
  readonly foot: number
  readonly gap: number
  readonly lanesWidth: number
  readonly isStacked: boolean
  readonly wordsLeft: number
  readonly wordsWidth: number
  readonly width: number
  /** Number of lines below a row's event: 1, or more if source lines need them. */
  readonly summaryLines: number
  readonly #tops: readonly number[] | undefined

  constructor(
    readonly report: Report,
    readonly folding: Folding,
    { width, words = Math.max(WORDS_MIN, width * WORDS_SHARE), height = 0, heights, mayStack = false }: DrawingArea,
  ) {
    this.foot = footOf(report)
    const each = Math.floor((height - this.foot) / folding.rows.length)
    const count = Math.max(1, folding.columns)
    const leastWords = WORDS_MIN - 30
    this.isStacked = mayStack && GUTTER + count * GAP_MIN + leastWords > width
    const [beside, leastGap] = this.isStacked ? [0, STACKED.gap] : [words, GAP_MIN]
    const gap = Math.floor(Math.max(leastGap, Math.min(GAP_MAX, (width - GUTTER - beside) / count)))
    // In a page, the captions give up some of their share if every lane can then have its whole name.
    const named = Math.ceil(Math.max(...report.lanes.map(({ name }) => name.length)) * LABEL_CHARACTER) + NAME_MARGIN
    const hasRoomForNames = mayStack && !this.isStacked && GUTTER + count * named + WORDS_MIN <= width
    this.gap = hasRoomForNames ? Math.max(gap, Math.min(GAP_MAX, named)) : gap
    this.lanesWidth = this.gap * count
    this.wordsLeft = GUTTER + (this.isStacked ? 0 : this.lanesWidth)
    this.wordsWidth = Math.max(leastWords, width - this.wordsLeft)
    this.width = Math.max(GUTTER + this.lanesWidth, this.wordsLeft + this.wordsWidth)
    this.summaryLines = heights === undefined ? summaryLinesOf(report, this.wordsWidth - WORDS_PADDING) : 1
    const extra = (this.summaryLines - 1) * SUMMARY.line
    const least = heights === undefined ? PAGE_ROW_MIN : PICTURE_ROW_MIN
    this.row = this.isStacked ? STACKED.row + extra : Math.max(least + extra, Math.min(ROW_MAX, each))
    this.#tops = heights && prefixSums(heights)
  }

  get height(): number {
    return this.#topOf(this.folding.rows.length) + this.foot
  }

  x(lane: number): number {
    return (this.folding.columnOf(lane) + 0.5) * this.gap
  }

  /** Horizontal position midway between a lane and the next. */
  xAfter(lane: number): number {
    return this.folding.columnOf(lane + 1) * this.gap
  }

  top(step: number): number {
    return this.#topOf(this.folding.rowOf(step))
  }

  bottom(step: number): number {
    return this.#topOf(this.folding.rowOf(step) + 1)
  }

  y(step: number): number {
    return this.top(step) + (this.isStacked ? this.row - (STACKED.row - STACKED.y) : this.row / 2)
  }

  #topOf(row: number): number {
    return this.#tops?.[row] ?? row * this.row
  }

  /**
   * Start point of a message: at its sender or, for a duplicate, on the original's line. In the stacked layout, a line
   * from the sending step would cross the captions, so it starts in the row in which the message ends.
   */
  startOf(message: ReportMessage, original: ReportMessage | undefined): Point {
    if (this.isStacked && message.end !== undefined)
      return { x: this.x(message.from), y: this.y(message.end.step) - STACKED.descent }
    if (original === undefined) return { x: this.x(message.from), y: this.y(message.sentAt) }
    const [start, end] = [this.startOf(original, undefined), this.endOf(original)]
    const y = this.y(message.sentAt)
    const part = end.y > start.y ? Math.min(0.9, Math.max(0, (y - start.y) / (end.y - start.y))) : 0
    // A copy made on delivery starts near the original's receiver.
    return { x: start.x + (end.x - start.x) * part, y }
  }

  /**
   * End point of a message: at its receiver, part-way if it is lost, or at the end of a stub if it is still in flight.
   */
  endOf({ from, to, sentAt, end }: ReportMessage, stub = 0): Point {
    const [left, right] = [this.x(from), this.x(to)]
    if (end === undefined) {
      const share = Math.min(0.5, STUB.along / Math.max(1, Math.abs(right - left)))
      const down = this.isStacked ? STACKED.stub : STUB.down
      return { x: left + (right - left) * share, y: this.y(sentAt) + down + stub * STUB.apart }
    }
    const share = end.how === 'lost' ? 0.62 : end.how === 'undeliverable' ? 0.85 : 1
    return { x: left + (right - left) * share, y: this.y(end.step) }
  }
}

/** Returns the first label that fits, or else the last. Expects the longest first. */
export function firstFittingLabel(labels: readonly string[], width: number): string {
  return labels.find((label) => label.length * LABEL_CHARACTER <= width) ?? labels.at(-1) ?? ''
}

/** The room below the last row, for the messages that its step leaves in flight. */
export function footOf(report: Report): number {
  return (
    4 +
    STUB.apart *
      (report.messages.filter(({ sentAt, end }) => end === undefined && sentAt === report.steps.length).length + 1)
  )
}

function summaryLinesOf({ steps }: Report, width: number): number {
  const details = new Set(steps.flatMap((step) => step.details?.join('; ') ?? []))
  const counts = Array.from(details, (text) => wrappedToWidth(text, SUMMARY.size, width).length)
  return Math.min(SUMMARY.linesMax, Math.max(1, ...counts))
}

/** Prefix sums: the top of each row, then the bottom of the last. */
function prefixSums(heights: readonly number[]): number[] {
  const tops = [0]
  for (const height of heights) tops.push(tops.at(-1)! + height)
  return tops
}
