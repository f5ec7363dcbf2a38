/**
 * Renders the trace of a simulation with real servers as a transcript: one line for each statement, with its result and
 * its source. The arrival of a reply gets a line only if another step came before it.
 */
import { isMessageLoss } from '../../kernel/base/events/index.js'
import type { SentMessage, TraceStep } from '../trace.js'
import { Gutter } from './gutter.js'
import type { Pen } from './pen.js'
import type { StepRow } from './rows.js'
import { actorOf, isMarked, type Scene } from './scene.js'
import { remarkPhrases, type StepDescriber } from './step-describer.js'
import { escapeInvisible, widthOf } from './text.js'
import { withCallResult } from './words/call.js'
import { firstLinePhrases } from './words/first-line.js'
import { responsePhrases } from './words/operation.js'
import { isSegment } from './words/shape.js'
import { detailPhrases } from './words/step.js'
import type { WidthLimit } from './words/width-limit.js'
import { type Phrase, phrase, withSemicolons, wrapPhrases } from './wrap.js'

/** A narrower text takes its source on a line of its own. */
const TEXT_WIDTH_MIN = 40

interface TranscriptLine {
  readonly connection?: string | undefined
  readonly phrases: readonly Phrase[]
  readonly source?: string | undefined
  readonly margin?: number
}

const plain = (text: string, tone?: Phrase['tone']): Phrase => phrase(escapeInvisible(text), tone)

const clauseLine = (phrases: readonly Phrase[]): TranscriptLine => ({ phrases: withSemicolons(phrases) })

class Transcript {
  /** The sources of the requests that each connection has sent and its server has not started. */
  private readonly queued = new Map<string, (string | undefined)[]>()
  private readonly running = new Map<string, string | undefined>()
  private readonly hasSeveralServers: boolean
  private readonly scene: Scene
  private readonly limit: WidthLimit

  constructor(private readonly describer: StepDescriber) {
    const { scene, limit } = describer
    this.scene = scene
    this.limit = limit.wide
    this.hasSeveralServers = new Set(scene.trace.steps.flatMap(({ traffic }) => traffic?.server ?? [])).size > 1
  }

  /** Must be called for each row in order. Empty if the row shows nothing new. */
  linesOf(row: StepRow): TranscriptLine[] {
    const { scene, limit } = this
    const { event, traffic } = row.step
    for (const { connection, source } of traffic?.requests ?? [])
      this.queued.set(connection, [...(this.queued.get(connection) ?? []), source])
    const lines = traffic?.server === undefined ? this.programLines(row) : this.serverLines(row.step)
    if (lines.length === 0 && (isMarked(scene, row) || scene.located.has(row.last)))
      lines.push(
        clauseLine(event.type === 'deliver' ? [this.arrivalOf(row.step)] : firstLinePhrases(scene, row, limit)),
      )
    return [...lines, ...remarkPhrases(scene, row).map((remark) => ({ phrases: [remark] }))]
  }

  private serverLines({ traffic }: TraceStep): TranscriptLine[] {
    const { server, starts, statements = [], rows = [] } = traffic!
    if (starts !== undefined) this.running.set(starts, this.queued.get(starts)?.shift())
    const prefix = this.hasSeveralServers ? `${server}: ` : ''
    const changes = rows.map((text) => plain(text, 'strong'))
    const own = starts ?? statements[0]?.connection
    const lines = statements.map(({ connection, text, outcome }, i): TranscriptLine => {
      const result = outcome === undefined ? [] : [plain(`→ ${outcome}`, 'message')]
      const beside = i === statements.length - 1 && changes.length === 1 ? [phrase('·', 'dim'), changes.pop()!] : []
      return {
        connection,
        phrases: [plain(prefix + text), ...result, ...beside],
        source: connection === own ? this.running.get(connection) : undefined,
      }
    })
    return [...lines, ...changes.map((change) => ({ connection: '', phrases: [change] }))]
  }

  private programLines(row: StepRow): TranscriptLine[] {
    const { scene, limit } = this
    const { step } = row
    const { event, traffic } = step
    const sources = (traffic?.requests ?? []).flatMap(({ source }) => source ?? [])
    const isArrival = event.type === 'deliver' && isSegment(event.message)
    const isShown = ({ body }: SentMessage) => !isSegment(body)
    const rest: TraceStep = {
      ...step,
      sent: step.sent.filter(isShown),
      lost: step.lost.filter((id) => isShown(scene.flights.get(id)?.message ?? ({ body: null } as SentMessage))),
      details: isArrival || traffic !== undefined ? [] : (step.details ?? []),
    }
    const isImmediate = isArrival && this.sentAt(step) === row.first - 1
    const own = this.describer.effectsOf(rest)
    const others = [...detailPhrases(rest), ...responsePhrases(scene, step, limit)]
    const effects = [...(own.length === 0 ? [] : [own]), ...others.map((each) => [each])].map(clauseLine)
    if (isImmediate || (event.type === 'proceed' && (sources.length > 0 || effects.length > 0))) {
      // Without a line for the event, the effects must name their node.
      const node = plain(`${actorOf(event)}:`)
      return own.length === 0 ? effects : effects.with(0, { phrases: [node, ...effects[0]!.phrases] })
    }
    if ('message' in event && isMessageLoss(event) && isSegment(event.message)) {
      const text = `FAULT what ${event.from} sent to ${event.to} in step ${this.sentAt(step)} is LOST`
      return [{ phrases: [plain(text, 'fault')] }]
    }
    const phrases = isArrival ? [this.arrivalOf(step)] : withCallResult(firstLinePhrases(scene, row, limit), row, limit)
    const first = { ...clauseLine(phrases), source: row.call?.source?.location }
    return [first, ...effects.map((line) => ({ ...line, margin: 2 }))]
  }

  private sentAt({ message = '' }: TraceStep): number | undefined {
    return this.scene.flights.get(message)?.sentAt
  }

  private arrivalOf(step: TraceStep): Phrase {
    const { from, to, message } = step.event as Extract<TraceStep['event'], { type: 'deliver' }>
    const { type = '', $answers } = isSegment(message) ? message : {}
    const what = {
      disconnect: `notices that ${from} crashed in`,
      reset: `notices that the connection of ${from} broke in`,
    }[type]
    return plain(`${to} ${what ?? `gets the ${$answers ? 'reply' : 'message'} of`} step ${this.sentAt(step)}`, 'dim')
  }
}

/** `steps` is a prefix of the trace. */
export function transcriptLines(
  describer: StepDescriber,
  steps: readonly TraceStep[],
  width: number,
  pen: Pen,
): string[] {
  const { scene } = describer
  const gutter = new Gutter(scene, width, pen)
  const transcript = new Transcript(describer)
  const rows = describer.rowsOf(steps).map((row) => ({ row, lines: transcript.linesOf(row) }))
  const nameWidth = Math.max(
    0,
    ...rows.flatMap(({ lines }) => lines.map(({ connection = '' }) => widthOf(pen.clean(connection)))),
  )
  return rows.flatMap(({ row, lines }) =>
    gutter.number(
      row,
      lines.flatMap((line) => layOut(line, width - gutter.width, nameWidth, pen)),
    ),
  )
}

/** The source stands at the right edge of the first line that has room for it. */
function layOut(
  { connection, phrases, source, margin = 0 }: TranscriptLine,
  width: number,
  nameWidth: number,
  pen: Pen,
): string[] {
  const hasColumn = connection !== undefined && width - nameWidth >= TEXT_WIDTH_MIN
  const indent = hasColumn ? nameWidth + 2 : margin
  const name = pen.clean(connection ?? '')
  const words = hasColumn || !connection ? phrases : [phrase(name, 'client'), ...phrases]
  const lines = wrapPhrases(words, width - indent, pen, { separator: '', indent: 2 })
  const site = wrapPhrases(source === undefined ? [] : [plain(source, 'dim')], width - indent, pen)
  const roomy = site.length === 1 ? lines.findIndex((line) => line.width + 2 + site[0]!.width <= width - indent) : -1
  const right = (used: number, { printed, width: own }: (typeof site)[number]) =>
    ' '.repeat(width - indent - used - own) + printed
  return [
    ...lines.map((line, i) => (i === roomy ? line.printed + right(line.width, site[0]!) : line.printed)),
    ...(roomy < 0 ? site.map((line) => right(0, line)) : []),
  ].map(
    (text, i) =>
      (i === 0 && hasColumn ? pen.paint(name, 'client') + ' '.repeat(indent - widthOf(name)) : ' '.repeat(indent)) +
      text,
  )
}
