/** Draws the rows of a terminal diagram, each with its description on the right. */
import { drawArrow, type LabelLength } from './arrow.js'
import { CanvasLine } from './canvas.js'
import { describeCycleStart, endWords, isViolation } from './lasso.js'
import type { LaneLayout } from './layout.js'
import { leftHalf } from './layout.js'
import type { Pen } from './pen.js'
import { rowNumber, type StepRow } from './rows.js'
import { actorOf, isCited, type Scene } from './scene.js'
import { type Arrow, arrowsOf, type StepSketch, type Tag } from './sketch.js'
import type { Stage } from './stage.js'
import { summaryPhrases } from './summary.js'
import { firstColumns, padToWidth, widthOf } from './text.js'
import { codePhrases } from './words/code.js'
import {
  briefEventWords,
  hasPayload,
  needsDescription,
  payloadLimitOf,
  rowPhrases,
  withoutOperationIds,
  withPayloadReferences,
} from './words/event.js'
import { responsePhrases } from './words/operation.js'
import { detailPhrases, fullEffectPhrases, isIdle, notePhrases } from './words/step.js'
import { readingAt } from './words/time.js'
import type { WidthLimit } from './words/width-limit.js'
import { type Phrase, phrase, wrapPhrases } from './wrap.js'

/** Width of the gutter, which holds a marker and the step number. */
export function gutterWidth(scene: Scene): number {
  return Math.max(3, String(scene.trace.steps.length).length) + 2
}

export const WORDS_GAP = 2

export interface TextPicture {
  readonly scene: Scene
  readonly stage: Stage
  readonly layout: LaneLayout
  readonly wordsWidth: number
  readonly limit: WidthLimit
  readonly pen: Pen
  readonly isSummary: boolean
}

/** Draws the lane names. If they are staggered, the lanes named on the first line continue through the second. */
export function headingLines({ scene, stage, layout, wordsWidth, pen }: TextPicture): string[] {
  const { names, columns, staggered } = layout
  const rows = staggered ? [0, 1] : [0]
  return rows.map((row) => {
    const line = new CanvasLine(layout.width)
    for (const i of columns.keys()) if (row === 1 && i % 2 === 0) stage.drawLane(line, i)
    for (const [i, name] of names.entries()) {
      if (!staggered || i % 2 === row) line.put((columns[i] ?? 0) - leftHalf(name), name, 'strong')
    }
    const [left, right] = row === 0 ? ['step', firstColumns('what changes', wordsWidth)] : ['', '']
    return `${padToWidth(left, gutterWidth(scene))}${line.print(pen)}${' '.repeat(WORDS_GAP)}${right}`
  })
}

/** Draws one row. Rows must be drawn in order, because the stage is stateful. */
export function rowLines(picture: TextPicture, row: StepRow, sketch: StepSketch): string[] {
  const { stage, layout, pen } = picture
  const { step } = row
  const repeats = repeatLines(picture, row)
  stage.before(step.event)
  const lines: CanvasLine[] = []
  const lineAt = (index: number): CanvasLine => {
    while (lines.length <= index) lines.push(new CanvasLine(layout.width))
    return lines[index] as CanvasLine
  }
  const placed = placeMarks(picture, sketch, lineAt)
  const ends = new Map(
    sketch.answers.map(({ lane, arrow }) => [lane, placed.find((item) => item.what === arrow)?.line ?? 0]),
  )
  const draw = (line: CanvasLine, index: number) => stage.draw(line, index, sketch, ends)
  lineAt(0)
  for (const [index, line] of lines.entries()) draw(line, index)
  if (step.event.type === 'partition') stage.drawBarriers(lineAt(0))
  const shown = placed.map((item) => drawPlaced(picture, item, lineAt(item.line)))
  const label = shown[placed.findIndex(({ what }) => what === sketch.arrow)]
  const words = wordLines(
    picture,
    row,
    isSelfExplanatory(sketch, placed, shown),
    label && label !== 'nothing' ? sketch.arrow!.labels[label] : '',
  )
  while (lines.length < words.length) {
    const index = lines.length
    draw(lineAt(index), index)
  }
  stage.after(sketch)
  return [
    ...repeats,
    ...lines.map((line, i) => {
      const word = words[i] ?? ''
      return `${gutter(picture, row, i)}${line.print(pen)}${word === '' ? '' : ' '.repeat(WORDS_GAP)}${word}`
    }),
  ]
}

function repeatLines({ scene, stage, layout, wordsWidth, pen }: TextPicture, row: StepRow): string[] {
  const repeats = describeCycleStart(scene.trace, row)
  if (repeats === undefined) return []
  const width = gutterWidth(scene)
  return wrapPhrases([repeats], wordsWidth, pen).map(({ printed }, i) => {
    const line = new CanvasLine(layout.width)
    for (const lane of layout.columns.keys()) stage.drawLane(line, lane)
    const mark = i === 0 ? pen.paint(padToWidth(pen.glyphs.self, width), 'bad') : ' '.repeat(width)
    return `${mark}${line.print(pen)}${' '.repeat(WORDS_GAP)}${printed}`
  })
}

interface PlacedMark {
  readonly what: Arrow | Tag
  readonly line: number
  /** `from` and `to` are the columns of the lanes that an arrow joins, or the bounds of a tag. */
  readonly from: number
  readonly to: number
}

/** Places each arrow and tag on the first line where it overlaps no other. */
function placeMarks(
  { stage, layout }: TextPicture,
  sketch: StepSketch,
  lineAt: (index: number) => CanvasLine,
): PlacedMark[] {
  const placed: PlacedMark[] = []
  const put = (what: Arrow | Tag, from: number, to: number): void => {
    const [low, high] = [Math.min(from, to), Math.max(from, to)]
    let line = 0
    while (!lineAt(line).isFree(low, high)) line += 1
    lineAt(line).take(low, high)
    placed.push({ what, line, from, to })
  }
  const { tag } = sketch
  const column = tag === undefined ? undefined : stage.columnOf(tag.lane)
  if (tag !== undefined && column !== undefined) {
    const { start, text } = tagExtent(tag.text, column, layout)
    put({ ...tag, text }, start, start + widthOf(text))
  }
  for (const arrow of arrowsOf(sketch)) {
    const from = stage.columnOf(arrow.from)
    const to = stage.columnOf(arrow.to)
    if (from !== undefined && to !== undefined && from !== to) put(arrow, from, to)
  }
  return placed
}

/** Centres a tag on its lane, truncated to avoid the adjacent lanes. */
function tagExtent(full: string, column: number, { columns, width }: LaneLayout): { start: number; text: string } {
  const left = Math.max(-1, ...columns.filter((other) => other < column)) + 1
  const right = Math.min(width, ...columns.filter((other) => other > column)) - 1
  const limit = right - left + 1
  const text =
    widthOf(full) <= limit ? full : full.endsWith(']') ? `${firstColumns(full, limit - 1)}]` : firstColumns(full, limit)
  return { start: Math.max(left, Math.min(column - leftHalf(text), right - widthOf(text) + 1)), text }
}

function drawPlaced({ layout, pen }: TextPicture, { what, from, to }: PlacedMark, line: CanvasLine): LabelLength {
  if ('labels' in what) return drawArrow(line, what, from, to, layout.columns, pen)
  line.put(from, what.text, what.tone)
  return 'full'
}

/**
 * Whether the arrow or tag identifies the event without further text. A message needs only its id and type, and
 * a call its full label.
 */
function isSelfExplanatory(
  { arrow, tag }: StepSketch,
  placed: readonly PlacedMark[],
  shown: readonly LabelLength[],
): boolean {
  const index = placed.findIndex(({ what }) => what === arrow)
  if (arrow === undefined || index < 0) return tag !== undefined
  return (
    shown[index] === 'full' || (shown[index] !== 'minimal' && shown[index] !== 'nothing' && arrow.kind === 'message')
  )
}

function gutter({ scene, pen }: TextPicture, row: StepRow, line: number): string {
  const width = gutterWidth(scene)
  if (line > 0) return ' '.repeat(width)
  const text = pen.clean(rowNumber(row, width - 2)).padStart(width - 2)
  if (row.last === scene.trace.steps.length && isViolation(scene.trace))
    return `${pen.paint(`${pen.glyphs.violated}${text}`, 'bad')} `
  return isCited(scene, row) ? `${pen.paint(`${pen.glyphs.cited}${text}`, 'strong')} ` : ` ${text} `
}

function wordLines(
  { scene, wordsWidth, limit, pen, isSummary }: TextPicture,
  row: StepRow,
  isEventShown: boolean,
  arrowLabel: string,
): string[] {
  const { step } = row
  const payloadLimit = payloadLimitOf(scene, step, limit)
  const brief = briefEventWords(scene, isSummary ? withoutOperationIds(step) : step, payloadLimit)
  const lacksPayload =
    hasPayload(step) &&
    ![brief, briefEventWords(scene, step, payloadLimit)].some(({ text }) => pen.clean(text) === arrowLabel)
  const event = needsDescription(step) ? rowPhrases(scene, row, payloadLimit) : isEventShown ? [] : [brief]
  // A paragraph of its own, so that it takes no room from the effects.
  const payload = lacksPayload && event.length === 0 ? [brief] : []
  const eventNode = 'node' in step.event && step.event.type !== 'invoke' ? step.event.node : undefined
  // Do not repeat a node name that the event text or the clock note has just given.
  const named = readingAt(step).length > 0 ? actorOf(step.event) : event.length > 0 ? eventNode : undefined
  const ends = responsePhrases(scene, step, limit)
  const lead = [...event, ...notePhrases(scene, step)]
  const heightOf = (phrases: readonly Phrase[]) => wrapPhrases([...lead, ...phrases], wordsWidth, pen).length
  const effects = isSummary
    ? summaryPhrases(scene, step, limit, named, heightOf)
    : fullEffectPhrases(scene, step, limit, named)
  const idle = isIdle(step, effects.length + ends.length) ? [phrase('changes nothing', 'dim')] : []
  const { location, condition } = codePhrases(scene, row, wordsWidth)
  const shown = [...payload, ...event].map(({ text }) => text).join()
  const does = [...lead, ...withPayloadReferences(step, shown, effects), ...idle, ...location]
  const violated = row.last === scene.trace.steps.length ? [endWords(scene.trace)] : []
  // Client responses get their own lines: they are the externally visible behaviour.
  const paragraphs = [payload, does, condition, ...[...detailPhrases(step), ...ends].map((each) => [each]), violated]
  return paragraphs.flatMap((phrases) => wrapPhrases(phrases, wordsWidth, pen)).map(({ printed }) => printed)
}
