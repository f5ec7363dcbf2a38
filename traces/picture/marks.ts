/** Collects all marks for a range of rows. */
import type { EventsWith, RecoveryName } from '../../kernel/base/events/index.js'
import type { ReportMessage, ReportOperation } from '../report/index.js'
import { type Geometry, GUTTER, LABEL_CHARACTER } from './geometry.js'
import { laneMarks } from './lanes.js'
import { group, type Ink, label, line, type Mark } from './mark.js'
import { dot, messageMarks } from './messages.js'
import { operationMark } from './operations.js'
import type { DiagramIndex } from './spans.js'

// The compiler compares these with the table of events. Importing the table would add it to the script of every page.
const MESSAGE_FAULTS: Record<EventsWith<{ of: 'message'; category: 'fault' }>, true> = {
  lose: true,
  drop: true,
  duplicate: true,
}
const RECOVERY_TYPES: Record<RecoveryName, true> = { restart: true, resume: true, heal: true }

export interface Emphasis {
  /** The steps whose captions are bold. If absent, all are. No step is faint: the cause is often in one that nothing cites. */
  readonly named?: ReadonlySet<number>
  /** The selected step, whose caption is bold too. */
  readonly chosen?: number
  /** Index of the followed message. */
  readonly followed?: number | undefined
  /** The last step that a branch shares with its parent. */
  readonly branchedAt?: number | undefined
}

export const isStrong = ({ named, chosen }: Emphasis, step: number): boolean =>
  named === undefined || step === chosen || named.has(step)

export function diagramMarks(
  geometry: Geometry,
  index: DiagramIndex,
  emphasis: Emphasis,
  first: number,
  last: number,
): Mark[] {
  const { report, folding } = geometry
  const operations = index
    .operations(first, last)
    .map((i) => report.operations[i]!)
    .filter(({ lane }) => folding.isDrawn(lane))
  const crowded = new Set(operations.flatMap(responseSide))
  const messages = index.messages(first, last).filter((i) => isShown(report.messages[i]!, geometry))
  const steps = Array.from({ length: last - first + 1 }, (_, i) => first + i).filter((step) => !folding.isFolded(step))
  const drawn = messages.map((i) => {
    const message = report.messages[i]!
    return messageMarks(message, geometry, {
      original: index.originalOf(message),
      isCrowded:
        message.end === undefined
          ? operations.some((each) => isAboveCall(message, index.stubOf(i), each, geometry))
          : crowded.has(sideOf(message)),
      isChosen: i === emphasis.followed,
      stub: index.stubOf(i),
    })
  })
  return [
    ...laneMarks(geometry, index, first, last),
    ...railMarks(geometry, emphasis, first, last),
    ...operations.map((each) => operationMark(each, geometry)),
    ...drawn.map(({ arrow }) => arrow),
    ...drawn.map((each) => each.label),
    ...steps.flatMap((step) => stepMarks(geometry, step)),
  ]
}

/** A message is shown if both its lanes are visible and at least one end is in an unfolded row. */
const isShown = ({ from, to, sentAt, end }: ReportMessage, { folding }: Geometry): boolean =>
  folding.isDrawn(from) &&
  folding.isDrawn(to) &&
  !(folding.isFolded(sentAt) && (end === undefined || folding.isFolded(end.step)))

/** Key for the row, side and lane at which a message arrives. */
const sideOf = ({ end, from, to }: ReportMessage): string => `${end?.step} ${from > to ? 'right' : 'left'} ${to}`

/** Key for the row, side and lane from which a response leaves, comparable with `sideOf`. */
const responseSide = ({ lane, end }: ReportOperation): string[] =>
  end?.by === undefined ? [] : [`${end.step} ${lane > end.by ? 'right' : 'left'} ${end.by}`]

/** The height of a label, with its distance from the arrow. */
const LABEL_HEIGHT = 16

/** Whether the stub of a message in flight hangs down to the label of a call, which is in the next row and beside its client. */
function isAboveCall(message: ReportMessage, stub: number, call: ReportOperation, geometry: Geometry): boolean {
  if (call.asked === undefined || call.beganAt !== message.sentAt + 1) return false
  const gapOf = (lane: number, towards: number): number => (towards > lane ? lane : lane - 1)
  const isInSameGap = gapOf(message.from, message.to) === gapOf(call.lane, call.asked)
  return isInSameGap && geometry.endOf(message, stub).y > geometry.y(call.beganAt) - LABEL_HEIGHT
}

const TONES = { plain: 'ink', message: 'message', client: 'client', fault: 'ink', good: 'ink' } as const

/** Draws a step on its lane: a dot for a handler, or a tag for a timer or fault. */
function stepMarks(geometry: Geometry, number: number): Mark[] {
  const step = geometry.report.steps[number - 1]
  if (step?.lane === undefined || !geometry.folding.isDrawn(step.lane)) return []
  const [x, y] = [geometry.x(step.lane), geometry.y(number)]
  const key = `step ${number}`
  if (step.tag === undefined || step.type === 'proceed' || step.type === 'act')
    return step.type in MESSAGE_FAULTS ? [] : [{ ...dot({ x, y }, 3.5, TONES[step.tone]), class: 'dot', key }]
  const isRecovery = step.type in RECOVERY_TYPES
  const width = step.tag.length * LABEL_CHARACTER + 8
  const frame: Mark = {
    name: 'rect',
    fill: isRecovery ? 'added-ground' : 'fault-ground',
    stroke: isRecovery ? 'good' : 'fault',
    attributes: { x: x - width / 2, y: y - 9, width, height: 18, rx: 4 },
  }
  const text = label(x, y + 4, step.tag, { fill: isRecovery ? 'good' : 'fault', anchor: 'middle', halo: false })
  return [group('tag', key, [frame, text])]
}

function railMarks(geometry: Geometry, { branchedAt }: Emphasis, first: number, last: number): Mark[] {
  const { report, folding } = geometry
  const count = report.steps.length
  const rail = (key: string, start: number, x: number, stroke: Ink, sign: (y: number) => Mark): Mark[] => {
    if (start >= count || last <= start) return []
    const [begin, end] = [geometry.y(start + 1), geometry.y(count)]
    const [top, bottom] = [Math.max(begin, geometry.top(first)), Math.min(end, geometry.bottom(last))]
    const isFirst = first <= start + 1 && !folding.isFolded(start + 1)
    return [
      group(key, key, [
        ...(bottom > top ? [line(x, top, x, bottom, { stroke, width: 2 })] : []),
        ...(isFirst ? [sign(begin)] : []),
      ]),
    ]
  }
  const [lassoX, branchX] = [8 - GUTTER, 7 - GUTTER]
  return [
    ...(report.lasso === undefined
      ? []
      : rail('repeating', report.lasso.start, lassoX, 'bad', (y) =>
          label(lassoX, y - 4, '↺', { fill: 'bad', anchor: 'middle' }),
        )),
    ...(branchedAt === undefined
      ? []
      : rail('branching', branchedAt, branchX, 'chosen-edge', (y) =>
          line(branchX, y, branchX + 9, y, { stroke: 'chosen-edge', width: 2 }),
        )),
  ]
}
