/** The words of a step beside its picture: the event first, then what else is news. */
import type { Report, ReportMessage } from '../report/index.js'
import type { DiagramIndex } from './spans.js'
import { proseWidth } from './widths.js'

export interface StepCaption {
  /** `requestVote from server1 to server2`. */
  readonly event: string
  /** `requestVote server1 → server2`. */
  readonly short: string
  /** `requestVote`: the arrow says from where to where. */
  readonly bare?: string
  /** The arguments of the event: all, then the most telling one. */
  readonly details: readonly string[]
  readonly news: readonly News[]
}

export interface News {
  readonly text: string
  readonly kind: 'ending' | 'end' | 'note' | 'effect'
}

/** @param violatedAt the step whose news is first of all that the property is violated */
export function captionOf(
  report: Report,
  index: DiagramIndex,
  number: number,
  violatedAt: number | undefined,
): StepCaption {
  const { notes = [], effects = [], ends = [], changes = [], lane, message } = report.steps[number - 1]!
  const sent = message === undefined ? undefined : report.messages[message]
  const place = lane === undefined ? '' : `${report.lanes[lane]?.name}: `
  const fields = new Set(changes.flatMap(({ path }) => path.slice(0, 1)))
  const news = (kind: News['kind'], texts: readonly string[]) => texts.map((text): News => ({ text, kind }))
  return {
    ...(sent === undefined ? eventOf(report, index, number) : transmission(report, sent, number)),
    news: [
      ...news('ending', number === violatedAt ? [`✗ ${report.ending}`] : []),
      ...news('end', ends),
      ...news('note', notes),
      ...news(
        'effect',
        effects
          .map((text) => without(text, place))
          .filter((text) => !isDrawn(text))
          .map((text) => mentionedFirst(text, fields, index.mentioned)),
      ),
    ],
  }
}

/** A row has room for one or two changes: of a list of changed fields, those that Why names go first. */
function mentionedFirst(text: string, fields: ReadonlySet<string>, mentioned: ReadonlySet<string>): string {
  const parts = partsOf(text).map((part) => ({ part, field: /^(\w+)[^ :]* /.exec(part)?.[1] ?? '' }))
  if (!parts.every(({ field }) => fields.has(field))) return text
  parts.sort((a, b) => Number(mentioned.has(b.field)) - Number(mentioned.has(a.field)))
  return parts.map(({ part }) => part).join(', ')
}

const FATES: Readonly<Record<string, string>> = { lose: 'lost: ', duplicate: 'duplicated: ' }

function transmission(report: Report, message: ReportMessage, number: number): Omit<StepCaption, 'news'> {
  const { type, choice } = report.steps[number - 1]!
  const { from, to, body, brief, type: name, isForged } = message
  const [sender, receiver] = [report.lanes[from]?.name, report.lanes[to]?.name]
  const what = `${FATES[type] ?? ''}${isForged ? 'FORGED ' : ''}${name}`
  const taken = choice === undefined ? '' : ` [${choice}]`
  return {
    event: `${what} from ${sender} to ${receiver}${taken}`,
    short: `${what} ${sender} → ${receiver}`,
    bare: what,
    details: [body, brief].map((text) => without(text, name)).filter((text) => text !== ''),
  }
}

function eventOf(report: Report, index: DiagramIndex, number: number): Omit<StepCaption, 'news'> {
  const { words, type } = report.steps[number - 1]!
  const operation = type === 'invoke' ? index.invokedIn(number) : undefined
  const event = without(words, 'FAULT ')
  if (operation === undefined) return { event, short: event, details: [] }
  const [client, node] = [operation.lane, operation.asked ?? -1].map((lane) => report.lanes[lane]?.name)
  const short = `${client}: ${operation.call}`
  return { event: `${client} invokes ${operation.call}`, short, details: node === undefined ? [] : [` at ${node}`] }
}

const without = (text: string, start: string): string => (text.startsWith(start) ? text.slice(start.length) : text)

/** What is sent has a line of its own, which says so where it ends. */
const isDrawn = (effect: string): boolean => /^(?:[^ ]+: )?sends /.test(effect)

/** The event with as many of its arguments as there is room for. */
export function eventIn({ event, short, bare = short, details }: StepCaption, size: number, width: number): string {
  const whole = details.map((each) => (each.startsWith(' ') ? event + each : `${event} ${each}`))
  return [...whole, event, short].find((text) => proseWidth(text, size) <= width) ?? bare
}

/** `… +2 more` */
const IS_REST = /^… \+\d+ more$/

/** As many whole pieces of news as there is room for, and at least one. */
export function newsIn({ news }: StepCaption, size: number, width: number): readonly News[] {
  const kept: News[] = []
  let left = width
  for (const { text, kind } of news.filter((each) => !IS_REST.test(each.text))) {
    for (const [i, part] of partsOf(text).entries()) {
      const piece = kept.length === 0 ? part : `${i === 0 ? ';' : ','} ${part}`
      left -= proseWidth(piece, size)
      if (left < 0 && kept.length > 0) return kept
      kept.push({ text: piece, kind })
    }
  }
  return kept
}

/** `role ∅→leader, votes {a, b}` at the comma that is in no brackets. */
function partsOf(text: string): readonly string[] {
  const parts: string[] = []
  let [depth, begin] = [0, 0]
  for (let i = 0; i < text.length; i += 1) {
    const character = text[i]!
    if ('([{'.includes(character)) depth += 1
    else if (')]}'.includes(character)) depth -= 1
    else if (depth === 0 && character === ',' && text[i + 1] === ' ') {
      parts.push(text.slice(begin, i))
      begin = i + 2
    }
  }
  return [...parts, text.slice(begin)]
}
