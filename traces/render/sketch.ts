/** The arrows and tags of a step, before layout. */
import type { ClientEvent, TraceStep } from '../trace.js'
import { clientKey, nodeKey } from './lanes.js'
import type { Pen, Tone } from './pen.js'
import { actorOf, isForged, type Scene } from './scene.js'
import { escapeInvisible } from './text.js'
import { isMicroOperationList, operationWords, resultWords } from './words/operation.js'
import { formatSigned } from './words/time.js'
import { briefMessage, messageType, valueWords } from './words/value.js'
import { WidthLimit } from './words/width-limit.js'

/** Maximum width of an arrow label. The step's description carries the rest. */
const LABEL = new WidthLimit(32)
/** Maximum width of a full message on an arrow. A longer one shows only its most informative value. */
const MESSAGE_WIDTH_MAX = 25

export interface Labels {
  /** `m1 vote(yes)`, `write x 1`. */
  readonly full: string
  /** A message with only its most informative value. */
  readonly brief: string
  /** `m1 vote`, `write`. */
  readonly short: string
  readonly minimal: string
}

export interface Arrow {
  readonly kind: 'message' | 'lost' | 'copied' | 'call' | 'answer'
  readonly from: string
  readonly to: string
  /** Alternative labels. `minimal` always fits where the arrow does. */
  readonly labels: Labels
  readonly tone: Tone
  /** The message arrives, but its receiver drops it. */
  readonly isSwallowed?: true
}

export interface Tag {
  readonly lane: string
  readonly text: string
  readonly tone: Tone
}

export interface StepSketch {
  readonly arrow?: Arrow
  readonly tag?: Tag
  readonly answers: readonly ResponseSketch[]
  /** Lane of the client that invokes an operation. */
  readonly opens?: string
}

/** The completion of a client operation. It has no arrow if no node responded. */
export interface ResponseSketch {
  readonly lane: string
  readonly type: ClientEvent['type']
  readonly arrow?: Arrow
}

export function stepSketchOf(scene: Scene, step: TraceStep, pen: Pen): StepSketch {
  const opening = step.client.find(({ type }) => type === 'invoke')
  return {
    ...eventSketch(scene, step, pen),
    answers: step.client.filter(({ type }) => type !== 'invoke').map((event) => answerOf(scene, step, event, pen)),
    ...(opening === undefined ? {} : { opens: clientKey(opening.client) }),
  }
}

function eventSketch(scene: Scene, step: TraceStep, pen: Pen): Pick<StepSketch, 'arrow' | 'tag'> {
  const { event } = step
  switch (event.type) {
    case 'deliver':
    case 'lose':
    case 'duplicate':
      return messageSketch(scene, step, event, pen)
    case 'invoke': {
      const labels = labelsOf(pen, {
        full: operationWords(event.operation, LABEL),
        short: escapeInvisible(event.operation.f),
        minimal: '',
      })
      const from = clientKey(scene.trace.clients.indexOf(event.client))
      return { arrow: { kind: 'call', from, to: nodeKey(event.node), labels, tone: 'client', ...swallowedFlag(step) } }
    }
    case 'timeout':
      return { tag: { lane: nodeKey(event.node), text: pen.clean(`[${event.timer}]`), tone: 'fault' } }
    case 'proceed':
      return { tag: { lane: nodeKey(event.node), text: '[cont]', tone: 'plain' } }
    case 'act':
      return { tag: { lane: nodeKey(event.node), text: pen.clean(`[${event.choice}]`), tone: 'plain' } }
    case 'callFailure':
      return { tag: { lane: nodeKey(event.node), text: '[fail]', tone: 'fault' } }
    case 'clock':
      return { tag: { lane: nodeKey(event.node), text: `[clk${formatSigned(event.by)}]`, tone: 'fault' } }
    case 'forge':
      return { tag: { lane: nodeKey(event.from), text: `[lie ${step.sent[0]?.id ?? ''}]`, tone: 'fault' } }
    default:
      return 'node' in event ? { tag: { lane: nodeKey(event.node), text: `[${event.type}]`, tone: 'fault' } } : {}
  }
}

function messageSketch(
  scene: Scene,
  step: TraceStep,
  event: TraceStep['event'] & { type: 'deliver' | 'lose' | 'duplicate' },
  pen: Pen,
): Pick<StepSketch, 'arrow' | 'tag'> {
  const { message = '', sent } = step
  const mark = isForged(scene, message) ? ' FORGED' : ''
  const copy = event.type === 'duplicate' ? sent[0] : undefined
  const id = copy === undefined ? message : `${message}⇉${copy.id}`
  const limit = new WidthLimit(MESSAGE_WIDTH_MAX)
  const [whole, brief] = [valueWords(event.message, limit), briefMessage(event.message, LABEL)]
  const labels = labelsOf(pen, {
    full: `${id} ${limit.isCut ? brief : whole}${mark}`,
    brief: `${id} ${brief}${mark}`,
    short: `${id} ${messageType(event.message, LABEL)}${mark}`,
    minimal: id,
  })
  if (event.from === event.to) {
    return { tag: { lane: nodeKey(event.to), text: `${pen.glyphs.self}${labels.full}`, tone: 'message' } }
  }
  const kind = event.type === 'deliver' ? 'message' : event.type === 'lose' ? 'lost' : 'copied'
  const tone = kind === 'message' && mark === '' && !step.swallowed ? 'message' : 'fault'
  return { arrow: { kind, from: nodeKey(event.from), to: nodeKey(event.to), labels, tone, ...swallowedFlag(step) } }
}

function swallowedFlag({ swallowed }: TraceStep): Pick<Arrow, 'isSwallowed'> {
  return swallowed ? { isSwallowed: true } : {}
}

function answerOf(scene: Scene, step: TraceStep, event: ClientEvent, pen: Pen): ResponseSketch {
  const lane = clientKey(event.client)
  const actor = actorOf(step.event)
  if (actor === undefined || event.type === 'info') return { lane, type: event.type }
  const full = resultWords(scene, event, LABEL)
  // `= ok` is more useful than a truncated list of a transaction's reads.
  const short =
    event.type === 'ok' && isMicroOperationList(event.value) ? '= ok' : resultWords(scene, event, LABEL.within(6))
  const labels = labelsOf(pen, { full, short, minimal: '' })
  const tone = event.type === 'ok' ? 'good' : 'fault'
  return { lane, type: event.type, arrow: { kind: 'answer', from: nodeKey(actor), to: lane, labels, tone } }
}

function labelsOf(
  pen: Pen,
  { full, short, brief = short, minimal }: Omit<Labels, 'brief'> & { brief?: string },
): Labels {
  return { full: pen.clean(full), brief: pen.clean(brief), short: pen.clean(short), minimal: pen.clean(minimal) }
}

export function arrowsOf({ arrow, answers }: StepSketch): Arrow[] {
  return [
    ...(arrow === undefined ? [] : [arrow]),
    ...answers.flatMap((answer) => (answer.arrow === undefined ? [] : [answer.arrow])),
  ]
}
