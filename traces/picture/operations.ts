/**
 * Draws a client operation: horizontal arrows for the call and response, and a bar on the client's lane while it is
 * pending.
 */
import type { ReportOperation } from '../report/index.js'
import { firstFittingLabel, type Geometry } from './geometry.js'
import { arrowhead, group, label, line, type Mark } from './mark.js'

/** Vertical offset of a response that occurs in the same step as its invocation. */
const INSTANT = 6

export function operationMark(operation: ReportOperation, geometry: Geometry): Mark {
  const { lane, asked, beganAt, end, call, brief } = operation
  const { folding, report } = geometry
  const x = geometry.x(lane)
  const isDrawn = (other: number | undefined): other is number => other !== undefined && folding.isDrawn(other)
  const isInstant = end?.step === beganAt
  const top = geometry.y(beganAt)
  const bottom = geometry.y(end?.step ?? report.steps.length) + (end === undefined ? 14 : isInstant ? INSTANT : 0)
  const bar: Mark = {
    name: 'rect',
    fill: 'client',
    attributes: {
      x: x - 4,
      y: top,
      width: 8,
      height: Math.max(4, bottom - top),
      rx: 3,
      'fill-opacity': end === undefined || end.type === 'info' ? 0.4 : 0.75,
    },
  }
  return group('call', operation.id, [
    bar,
    ...(end?.type === 'info' ? [label(x, bottom + 12, '?', { fill: 'fault', anchor: 'middle', bold: true })] : []),
    ...(isDrawn(asked) && !folding.isFolded(beganAt)
      ? horizontalArrow(x, geometry.x(asked), top, [call, brief, brief.split(' ')[0] ?? '', ''], x)
      : []),
    ...(end !== undefined && isDrawn(end.by) && !folding.isFolded(end.step)
      ? horizontalArrow(geometry.x(end.by), x, bottom, [end.result, shortResultOf(end)], x, isInstant)
      : []),
  ])
}

/** A value that does not fit is elided, since `ok` would read as that value. */
const shortResultOf = ({ type, result }: NonNullable<ReportOperation['end']>): string =>
  type !== 'ok' ? type : result === '= ok' ? result : '= …'

/** Draws a horizontal arrow, labelled next to the client, whose lane is at `at`. */
function horizontalArrow(
  from: number,
  to: number,
  y: number,
  labels: readonly string[],
  at: number,
  isUnder = false,
): Mark[] {
  const direction = to > from ? 1 : -1
  const tip = to - direction * (to === at ? 4 : 5)
  const isRight = (at === from ? to : from) > at
  const text = firstFittingLabel(labels, Math.abs(to - from) - 22)
  return [
    line(from, y, tip - direction * 6, y, { stroke: 'client', width: 1.6 }),
    arrowhead({ x: from, y }, { x: tip, y }, 'client', 9.9),
    ...(text === ''
      ? []
      : [
          label(at + (isRight ? 9 : -9), isUnder ? y + 11 : y - 6, text, {
            fill: 'client',
            anchor: isRight ? 'start' : 'end',
          }),
        ]),
  ]
}
