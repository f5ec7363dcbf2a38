/** Computes lane positions: gaps grow to fit their labels while there is room. */
import type { Lane } from './lanes.js'
import { abbreviateNames } from './names.js'
import type { Pen } from './pen.js'
import { type Arrow, arrowsOf, type StepSketch } from './sketch.js'
import { widthOf } from './text.js'

export interface LaneLayout {
  /** Zero-based column of each lane. */
  readonly columns: readonly number[]
  /** The heading of each lane, possibly abbreviated. */
  readonly names: readonly string[]
  /** Whether the headings alternate between two lines because they do not fit on one. */
  readonly staggered: boolean
  readonly width: number
}

const GAP_MIN = 5
/** Columns that an arrow needs besides its label: for the head, the end points and part of the shaft. */
const ARROW_PADDING = { minimal: 2, call: 3, answer: 4, message: 4, lost: 4, copied: 4 } as const
/**
 * Maximum width of a call or response label that takes priority over message names. Longer ones appear in the step's
 * text.
 */
const CALL_WIDTH_MAX = 12
/** Maximum width of a lane name without its trailing number. */
const STEM_WIDTH_MAX = 24

/**
 * Lays out the lanes within `available` columns. Returns null if they do not fit even with the shortest names. Without
 * `fitsPayloads`, the room that payloads would take on their arrows is left to the text.
 */
export function laneLayoutOf(
  lanes: readonly Lane[],
  sketches: readonly StepSketch[],
  available: number,
  pen: Pen,
  fitsPayloads = true,
): LaneLayout | null {
  const builder = new Builder(lanes, available, pen)
  const arrows = sketches.flatMap(arrowsOf)
  if (!builder.name(1) || !builder.widenFor(arrows, 'minimal')) return null
  // Apply improvements greedily, most useful first. Each is skipped if it does not fit.
  builder.name(4)
  const ofClients = arrows.filter(({ kind }) => kind === 'call' || kind === 'answer')
  const isLong = ({ labels: { full } }: Arrow) => widthOf(full) > CALL_WIDTH_MAX
  builder.widenFor(
    ofClients.filter((arrow) => !isLong(arrow)),
    'full',
  )
  for (const { tag } of sketches) if (tag !== undefined) builder.widenAround(tag.lane, widthOf(tag.text))
  for (const width of [6, 8, STEM_WIDTH_MAX]) builder.name(width)
  builder.widenFor(arrows, 'short')
  builder.widenFor(ofClients.filter(isLong), 'full')
  if (fitsPayloads) for (const label of ['brief', 'full'] as const) builder.widenFor(arrows, label)
  builder.align()
  return builder.layout()
}

/** Holds the gaps between adjacent lanes and the lane names. Both only grow. */
class Builder {
  private gaps: readonly number[]
  private names: readonly string[] = []
  private staggered = true
  private readonly laneIndices: ReadonlyMap<string, number>

  constructor(
    private readonly lanes: readonly Lane[],
    private readonly available: number,
    private readonly pen: Pen,
  ) {
    this.gaps = lanes.slice(1).map(() => GAP_MIN)
    this.laneIndices = new Map(lanes.map(({ key }, i) => [key, i]))
  }

  /** Abbreviates the names to `stemWidth`, staggered over two lines. Returns false if they do not fit. */
  name(stemWidth: number): boolean {
    const whole = this.lanes.map(({ name }) => name)
    const names = abbreviateNames(whole, stemWidth, this.pen.clean)
    return this.accept(widenForNames(names, this.gaps, 2), names)
  }

  align(): void {
    this.staggered = this.lanes.length > 1 && !this.accept(widenForNames(this.names, this.gaps, 1))
  }

  /** Widens gaps to fit this label of every arrow, smallest shortfall first. Returns false if any did not fit. */
  widenFor(arrows: readonly Arrow[], label: keyof Arrow['labels']): boolean {
    const requests = arrows.flatMap((arrow) => {
      const a = this.laneIndices.get(arrow.from)
      const b = this.laneIndices.get(arrow.to)
      if (a === undefined || b === undefined) return []
      const width = widthOf(arrow.labels[label]) + ARROW_PADDING[label === 'minimal' ? label : arrow.kind]
      return [{ from: Math.min(a, b), to: Math.max(a, b), width }]
    })
    const missing = ({ from, to, width }: (typeof requests)[number]) => width - sum(this.gaps.slice(from, to))
    requests.sort((a, b) => missing(a) - missing(b))
    return requests.map(({ from, to, width }) => this.accept(widenGaps(this.gaps, from, to, width))).every(Boolean)
  }

  widenAround(lane: string, width: number): void {
    const index = this.laneIndices.get(lane)
    if (index === undefined) return
    const half = Math.ceil((width + 1) / 2) + 1
    let gaps = this.gaps
    if (index > 0) gaps = widenGaps(gaps, index - 1, index, half)
    if (index < gaps.length) gaps = widenGaps(gaps, index, index + 1, half)
    this.accept(gaps)
  }

  layout(): LaneLayout {
    const columns = [leftMargin(this.names)]
    for (const gap of this.gaps) columns.push((columns.at(-1) ?? 0) + gap)
    return { columns, names: this.names, staggered: this.staggered, width: this.total(this.gaps, this.names) }
  }

  private accept(gaps: readonly number[], names = this.names): boolean {
    if (this.total(gaps, names) > this.available) return false
    this.gaps = gaps
    this.names = names
    return true
  }

  private total(gaps: readonly number[], names: readonly string[]): number {
    return leftMargin(names) + sum(gaps) + 1 + rightMargin(names)
  }
}

/** Columns that a centred text takes to the left of its lane. */
export const leftHalf = (text: string): number => Math.floor(widthOf(text) / 2)
const rightHalf = (text: string): number => Math.max(0, widthOf(text) - leftHalf(text) - 1)

const leftMargin = (names: readonly string[]): number => Math.max(1, leftHalf(names[0] ?? ''))
const rightMargin = (names: readonly string[]): number => Math.max(2, rightHalf(names.at(-1) ?? ''))

/** Widens gaps so that names laid out on `lines` lines touch neither each other nor a passing lane. */
function widenForNames(names: readonly string[], start: readonly number[], lines: 1 | 2): readonly number[] {
  let gaps = start
  for (const [i, name] of names.entries()) {
    const next = names[i + lines]
    if (next !== undefined) gaps = widenGaps(gaps, i, i + lines, rightHalf(name) + leftHalf(next) + 2)
  }
  // A name must not extend beyond the margin of the first or last lane.
  const second = names[1]
  if (lines === 2 && second !== undefined) {
    gaps = widenGaps(gaps, 0, 1, leftHalf(second) - leftMargin(names))
    gaps = widenGaps(gaps, gaps.length - 1, gaps.length, rightHalf(names.at(-2) ?? '') - rightMargin(names))
  }
  return gaps
}

/** Widens the gaps between two lanes, narrowest first, until they sum to `width`. */
function widenGaps(gaps: readonly number[], from: number, to: number, width: number): readonly number[] {
  const wider = [...gaps]
  for (let missing = width - sum(gaps.slice(from, to)); missing > 0; missing -= 1) {
    let narrowest = from
    for (let i = from; i < to; i += 1) if ((wider[i] ?? 0) < (wider[narrowest] ?? 0)) narrowest = i
    wider[narrowest] = (wider[narrowest] ?? 0) + 1
  }
  return wider
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0)
}
