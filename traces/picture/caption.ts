/** The caption beside a step: the event, then a summary of its effects. */
import { fitSummary, type SummaryItem, summaryItems } from '../render/words/summary.js'
import type { Report, ReportMessage } from '../report/index.js'
import type { DiagramIndex } from './spans.js'
import { proseWidth } from './widths.js'

export interface StepCaption {
  /** `requestVote from server1 to server2`. */
  readonly event: string
  /** `requestVote server1 → server2`. */
  readonly short: string
  /** `requestVote`, for when only the arrow shows the sender and receiver. */
  readonly bare?: string
  /** The alternative that the handler took, such as an injected error. No rendering of the event includes it. */
  readonly choice?: string
  /** Alternative renderings of the event's arguments: all of them, then only the most informative. */
  readonly details: readonly string[]
  readonly summary: readonly SummaryItem[]
}

/** @param violatedAt The step whose summary starts with the violation. */
export function captionOf(
  report: Report,
  index: DiagramIndex,
  number: number,
  violatedAt: number | undefined,
): StepCaption {
  const {
    notes = [],
    effects = [],
    byRelevance,
    ends = [],
    changes = [],
    lane,
    message,
    choice,
    words,
  } = report.steps[number - 1]!
  const sent = message === undefined ? undefined : report.messages[message]
  const lanePrefix = lane === undefined ? '' : `${report.lanes[lane]?.name}: `
  const bare = (texts: readonly string[]) => texts.map((text) => stripPrefix(text, lanePrefix))
  const { read, other } = byRelevance ?? { read: [], other: effects }
  return {
    ...(sent === undefined ? eventOf(report, index, number) : messageCaption(report, sent, number)),
    // The label of an action or a failed call is the event itself.
    ...(choice !== undefined && words.endsWith(choiceSuffix(choice)) && { choice }),
    summary: [
      ...(number === violatedAt ? [{ text: `✗ ${report.ending}`, kind: 'ending' } as const] : []),
      ...summaryItems({ ends, notes, read: bare(read), effects: bare(other), changes }, index.mentioned),
    ],
  }
}

export const choiceSuffix = (choice: string | undefined): string => (choice === undefined ? '' : ` (choice: ${choice})`)

const FAULT_PREFIXES: Readonly<Record<string, string>> = {
  lose: 'lost: ',
  drop: 'lost in the crash: ',
  duplicate: 'duplicated: ',
}

function messageCaption(report: Report, message: ReportMessage, number: number): Omit<StepCaption, 'summary'> {
  const { type, isSwallowed } = report.steps[number - 1]!
  const { from, to, body, brief, type: name, isForged, form } = message
  const [sender, receiver] = [report.lanes[from]?.name, report.lanes[to]?.name]
  if (form !== undefined) {
    const isArrival = type === 'deliver' && !isSwallowed
    const fate = isArrival ? '' : (FAULT_PREFIXES[type] ?? FAULT_PREFIXES.lose)
    // `db.get returns undefined`, `db receives get(o1) from shop`, `lost: get(o1) from shop to db`.
    const sentence = (text: string) => {
      if (form === 'reply') return `${fate}${sender}.${text}`
      return isArrival ? `${receiver} receives ${text}` : `${fate}${text}`
    }
    const rest = form === 'reply' ? ` to ${receiver}` : ` from ${sender}${isArrival ? '' : ` to ${receiver}`}`
    const short = sentence(brief)
    return { event: sentence(body), short, bare: `${fate}${brief}`, details: [rest] }
  }
  const what = `${FAULT_PREFIXES[type] ?? ''}${isForged ? 'FORGED ' : ''}${name}`
  return {
    event: `${what} from ${sender} to ${receiver}`,
    short: `${what} ${sender} → ${receiver}`,
    bare: what,
    details: [body, brief].map((text) => stripPrefix(text, name)).filter((text) => text !== ''),
  }
}

function eventOf(report: Report, index: DiagramIndex, number: number): Omit<StepCaption, 'summary'> {
  const { words, type, choice } = report.steps[number - 1]!
  const operation = type === 'invoke' ? index.invokedIn(number) : undefined
  const event = stripPrefix(words, 'FAULT ').replace(choiceSuffix(choice), '')
  if (operation === undefined) return { event, short: event, details: [] }
  const [client, node] = [operation.lane, operation.asked ?? -1].map((lane) => report.lanes[lane]?.name)
  const short = `${client}: ${operation.call}`
  const details = node === undefined ? [] : [` at ${node}`]
  return { event: `${client} invokes ${operation.call}`, short, details }
}

const stripPrefix = (text: string, start: string): string => (text.startsWith(start) ? text.slice(start.length) : text)

/** Returns the longest rendering of the event that fits in `width` pixels. It gives up everything else before the choice. */
export function fitEventText(
  { event, short, bare = short, details, choice }: StepCaption,
  size: number,
  width: number,
): string {
  const whole = details.map((each) => (each.startsWith(' ') ? event + each : `${event} ${each}`))
  const plain = [...whole, event, short, bare]
  const candidates = [...plain.map((text) => text + choiceSuffix(choice)), ...plain]
  return candidates.find((text) => proseWidth(text, size) <= width) ?? bare
}

/**
 * Returns the summary clauses that fit in `width` pixels, and at least one.
 * @param eventText The line above the summary. If it had no room for the choice, the summary begins with that.
 */
export function fitSummaryItems(
  { summary, choice }: StepCaption,
  eventText: string,
  size: number,
  width: number,
): readonly SummaryItem[] {
  const omitted: SummaryItem[] = eventText.endsWith(choiceSuffix(choice))
    ? []
    : [{ text: `choice: ${choice}`, kind: 'note' }]
  return fitSummary(
    [...omitted, ...summary],
    (clauses) => clauses.reduce((sum, { text }) => sum + proseWidth(text, size), 0) <= width,
  )
}
