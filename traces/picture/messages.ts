/** Draws a message as a line from its send to its delivery or loss. */
import type { ReportMessage } from '../report/index.js'
import { firstFittingLabel, type Geometry } from './geometry.js'
import { arrowhead, cross, group, type Ink, label, line, type Mark, type Point, path, type Stroke } from './mark.js'

const LOOP_WIDTH = 26

export interface MessageStyle {
  readonly original?: ReportMessage | undefined
  /** Whether the arrow of an operation is where the label would be: beside the arrival, or below the end of a stub. */
  readonly isCrowded: boolean
  readonly isChosen: boolean
  /** Position of an undelivered message among those that the same step sends to the same side. */
  readonly stub: number
}

/** The label is separate, so that it can be drawn above the lines of all messages. */
export function messageMarks(
  message: ReportMessage,
  geometry: Geometry,
  emphasis: MessageStyle,
): { readonly arrow: Mark; readonly label: Mark } {
  const { original, stub, isChosen } = emphasis
  const [start, end] = [geometry.startOf(message, original), geometry.endOf(message, stub)]
  const how = message.end?.how ?? 'flying'
  const isLost = how === 'lost' || how === 'undeliverable'
  const ink: Ink = isLost || message.isForged ? 'fault' : 'message'
  const dash = isLost ? '4 4' : how === 'flying' ? '3 4' : message.isLate ? '10 3 2 3' : undefined
  const stroke: Stroke = { stroke: ink, width: isChosen ? 3 : 1.4, ...(dash === undefined ? {} : { dash }) }
  // A stacked arrow is nearly horizontal, so its label goes below it, as it does beside a response.
  const isCrowded = emphasis.isCrowded || geometry.isStacked
  const isLoop = message.from === message.to
  const bend = isLoop ? undefined : bendOf(message, geometry, start, end)
  const shaft =
    bend === undefined
      ? line(start.x, start.y, end.x, end.y, stroke)
      : path(`M${start.x},${start.y} Q${bend.x},${bend.y} ${end.x},${end.y}`, stroke)
  const arrow = group(`message ${how}`, message.id, [
    ...(isLoop ? loop(message, start, end, stroke) : [shaft]),
    ...(original === undefined ? [] : [dot(start, 4, 'fault')]),
    ...((how === 'delivered' && !isLoop) || how === 'swallowed' ? [arrowhead(bend ?? start, end, 'message')] : []),
    ...(isLost || how === 'swallowed' ? [cross(end)] : []),
    ...(how === 'flying' ? [openEnd(end)] : []),
  ])
  const text = isLoop
    ? label(start.x + LOOP_WIDTH, end.y - 6, `${message.id} ${message.type}`, { fill: ink })
    : message.end === undefined
      ? stubLabelOf(message, geometry, end, emphasis, ink)
      : labelOf(message, start, end, { ...emphasis, isCrowded }, ink)
  return { arrow, label: { ...text, class: `message-label ${how}`, key: `label ${message.id}` } }
}

/** The distance in pixels within which a line seems to touch an event. */
const CLEARANCE = 8
/** Only so many steps are searched for such an event, so that drawing stays linear in the number of messages. */
const BEND_STEPS_MAX = 40

/**
 * Returns the control point of a curve, if the straight line would pass through an event on another lane. A broadcast would then
 * look as if that node had relayed it.
 */
function bendOf(message: ReportMessage, geometry: Geometry, start: Point, end: Point): Point | undefined {
  const { from, to, sentAt, end: arrival } = message
  if (arrival === undefined || geometry.isStacked) return undefined
  const [dx, dy] = [end.x - start.x, end.y - start.y]
  const length = Math.hypot(dx, dy)
  const between = geometry.report.steps.slice(sentAt, Math.min(arrival.step - 1, sentAt + BEND_STEPS_MAX))
  // A copy branches off the straight line.
  if (between.some((step) => step.type === 'duplicate' && geometry.report.messages[step.message ?? -1] === message))
    return undefined
  const isTouching = between.some(({ lane }, i) => {
    if (lane === undefined || (lane - from) * (lane - to) >= 0 || !geometry.folding.isDrawn(lane)) return false
    return (
      Math.abs((geometry.x(lane) - start.x) * dy - (geometry.y(sentAt + i + 1) - start.y) * dx) < CLEARANCE * length
    )
  })
  if (!isTouching) return undefined
  // Upwards, because labels are below their lines. A curve deviates half as far as its control point.
  const scale = (4 * CLEARANCE * Math.sign(dx)) / length
  return { x: Math.round(start.x + dx / 2 + dy * scale), y: Math.round(start.y + dy / 2 - dx * scale) }
}

export const dot = ({ x, y }: Point, r: number, fill: Ink): Mark => ({
  name: 'circle',
  fill,
  attributes: { cx: x, cy: y, r },
})

export const openEnd = ({ x, y }: Point): Mark => ({
  name: 'circle',
  fill: 'panel',
  stroke: 'message',
  attributes: { cx: x, cy: y, r: 3 },
})

/** Names the type of a message in flight too, if that fits before the next lane and covers no other label. */
function stubLabelOf(
  { id, type, from, to }: ReportMessage,
  geometry: Geometry,
  end: Point,
  { isChosen: bold, isCrowded }: MessageStyle,
  fill: Ink,
): Mark {
  const [start, gap] = [geometry.x(from), (geometry.x(to) - geometry.x(from)) / Math.abs(to - from)]
  const x = end.x + Math.sign(gap) * 7
  const text = isCrowded ? id : firstFittingLabel([`${id} ${type}`, id], Math.abs(gap) - Math.abs(x - start) - 4)
  return label(x, end.y + 4, text, { fill, bold, anchor: gap > 0 ? 'start' : 'end' })
}

function labelOf(message: ReportMessage, start: Point, end: Point, emphasis: MessageStyle, fill: Ink): Mark {
  const { isCrowded, isChosen: bold } = emphasis
  const isRightwards = end.x > start.x
  const side = isRightwards ? -1 : 1
  const { id, body, brief, type, isForged, isLate } = message
  const slope = (end.y - start.y) / Math.max(1, Math.abs(end.x - start.x))
  // The gap between the message's line and a response arrow widens with distance from the receiver.
  const away = isCrowded ? 12 : Math.min(44, Math.max(15, 5 / Math.max(0.01, slope)))
  const limit = Math.abs(end.x - start.x) - away - 12
  const mark = isForged ? ' FORGED' : isLate ? ' late' : ''
  const text = firstFittingLabel(
    [`${id} ${body}${mark}`, `${id} ${brief}${mark}`, `${id} ${type}${mark}`, `${id}${mark}`, id],
    limit,
  )
  const y = end.y + (isCrowded ? 15 : 4)
  return label(end.x + side * away, y, text, { fill, bold, anchor: isRightwards ? 'end' : 'start' })
}

function loop(message: ReportMessage, start: Point, end: Point, stroke: Stroke): Mark[] {
  const bulge = start.x + LOOP_WIDTH
  const curve = `M${start.x},${start.y} C${bulge},${start.y + 6} ${bulge},${end.y - 6} ${end.x + 3},${end.y}`
  const isArriving = message.end?.how === 'delivered'
  return [path(curve, stroke), ...(isArriving ? [arrowhead({ x: end.x + 14, y: end.y - 4 }, end, 'message')] : [])]
}
