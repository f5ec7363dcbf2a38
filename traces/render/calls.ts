/**
 * Folds a call of a simulated program into the row that delivers it. That row gets the source line, and the result if the
 * callee answers at once. The steps that only send the request or receive that answer get no row.
 */
import { eventDefinitionOf } from '../../kernel/base/events/index.js'
import type { Json } from '../../kernel/index.js'
import { citedSteps, sentencesOf } from '../explanation/index.js'
import { loggingSteps } from '../logs/index.js'
import type { SentMessage, TraceStep } from '../trace.js'
import { neededOvertakes } from './ingredients.js'
import type { FoldedCall, StepRow } from './rows.js'
import { actorOf, type Flight, type Scene } from './scene.js'

/** The trace format has the source of a call only as a sentence of the step that sends it. */
const SOURCE_DETAIL = /^at (.+?:\d+)(?:: |$)/

interface Exchange {
  /** As the caller sent it, even if a copy was delivered. */
  readonly request: Flight
  /** Absent unless the step that delivers the request answers it. */
  readonly reply: Flight | undefined
  readonly isRequestLate: boolean
}

const fieldOf = ({ body }: SentMessage, name: string): Json | undefined =>
  (body as { readonly [field: string]: Json } | null)?.[name]

/** Returns the rows to draw, in order. Their steps lack what another row shows. */
export function foldCalls(scene: Scene, rows: readonly StepRow[]): readonly StepRow[] {
  const exchanges = new Map(rows.flatMap((row) => exchangesIn(scene, row).map((each) => [row, each] as const)))
  if (exchanges.size === 0) return rows
  const all = [...exchanges.values()]
  const delivered = new Set(all.map(({ request }) => request.message.id))
  const late = new Set(all.flatMap(({ request, isRequestLate }) => (isRequestLate ? request.message.id : [])))
  const replies = all.flatMap(({ reply }) => reply ?? [])
  const ordinaryReplies = new Set(replies.flatMap((each) => (isOrdinaryReply(scene, each) ? each.message.id : [])))
  const referenced = referencedSteps(scene)
  return rows.flatMap((given) => {
    const exchange = exchanges.get(given)
    const row = exchange === undefined ? given : callRow(scene, given, exchange)
    const request = onlyRequestOf(given.step)
    if (request === undefined || !delivered.has(request.id)) return row
    const source = sourceOf(given.step)
    const step = { ...row.step, details: (row.step.details ?? []).filter((text) => text !== source?.detail) }
    if (late.has(request.id) || referenced.has(row.last)) return { ...row, step }
    // A summary names timers only where a step would look idle without them.
    const rest = { ...step, sent: step.sent.filter((each) => each !== request), timers: [] }
    const { event, message = '' } = step
    const isRoutine = (event.type === 'proceed' || ordinaryReplies.has(message)) && !hasChoice(step)
    return isRoutine && !hasEffects(rest) ? [] : { ...row, step: rest }
  })
}

/** At most one. An HTTP request of the workload is an operation, whose own rows show its result. */
function exchangesIn(scene: Scene, { step, last }: StepRow): Exchange[] {
  const flight = scene.flights.get(step.message ?? '')
  if (flight === undefined || step.event.type !== 'deliver' || step.swallowed) return []
  const request = flight.original ?? flight
  const { message } = request
  const id = fieldOf(message, '$call')
  if (id === undefined || isReply(message) || fieldOf(message, '$operation') !== undefined) return []
  const replies = step.sent.filter((each) => isReply(each) && each.to === message.from && fieldOf(each, '$call') === id)
  const reply = replies.length === 1 ? scene.flights.get(replies[0]!.id) : undefined
  const isRequestLate = flight !== request || flight.late || isInterrupted(scene, message.from, request.sentAt, last)
  return [{ request, reply, isRequestLate }]
}

function callRow({ trace }: Scene, row: StepRow, { request, reply, isRequestLate }: Exchange): StepRow {
  const sending = trace.steps[request.sentAt - 1]
  // Without the id of its message, a row does not refer to the step that sent it.
  const { message: _, ...prompt } = row.step
  const sent = row.step.sent.filter((each) => each !== reply?.message)
  const call: FoldedCall = {
    reply: reply?.message.body,
    isUndelivered: reply !== undefined && reply.end === undefined && row.last < trace.steps.length,
    source: sending && sourceOf(sending),
  }
  // A step with details, even none, is never said to change nothing.
  return { ...row, step: { details: [], ...(isRequestLate ? row.step : prompt), sent }, call }
}

const isReply = (message: SentMessage): boolean => fieldOf(message, '$method') !== undefined

/** The sources of several requests cannot be matched with them, so such a step is drawn as it is. */
function onlyRequestOf({ sent }: TraceStep): SentMessage | undefined {
  const requests = sent.filter((each) => !isReply(each) && each.copyOf === undefined)
  return requests.length === 1 ? requests[0] : undefined
}

function sourceOf(step: TraceStep): FoldedCall['source'] {
  const [detail, ...others] = (step.details ?? []).filter((text) => SOURCE_DETAIL.test(text))
  if (detail === undefined || others.length > 0 || onlyRequestOf(step) === undefined) return undefined
  return { detail, location: SOURCE_DETAIL.exec(detail)![1]! }
}

function isOrdinaryReply(scene: Scene, { message, sentAt, end, late }: Flight): boolean {
  if (end?.how !== 'delivered' || late || fieldOf(message, 'error') !== undefined) return false
  return !isInterrupted(scene, message.to, sentAt, end.step)
}

/**
 * Whether the caller acts, time passes or a fault occurs between two steps. Otherwise the caller only waits while others
 * work, and the order of the calls tells the whole story.
 */
function isInterrupted({ trace }: Scene, caller: string, after: number, before: number): boolean {
  return trace.steps.slice(after, before - 1).some(({ event }) => {
    const isTime = event.type === 'tick' || event.type === 'timeout'
    return isTime || actorOf(event) === caller || eventDefinitionOf(event)?.isFault
  })
}

const hasChoice = ({ event }: TraceStep): boolean => 'choice' in event && event.choice !== undefined

export const hasEffects = ({ sent, lost, changes, observed, client, details = [], skews = [] }: TraceStep): boolean =>
  [sent, lost, changes, observed, client, details, skews].some(({ length }) => length > 0)

/** The steps that some other text points to. */
export function referencedSteps(scene: Scene): Set<number> {
  const { trace, located, remarks } = scene
  return new Set([
    ...located,
    ...citedSteps(sentencesOf(trace)),
    ...loggingSteps(trace),
    ...remarks.flatMap(({ step }) => step ?? []),
    ...neededOvertakes(scene).flatMap(({ step, overtaken }) => [step, overtaken.sentAt]),
    ...(trace.lasso === undefined ? [] : [trace.lasso.start, trace.lasso.start + 1]),
  ])
}
