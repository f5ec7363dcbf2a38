/** The NEEDS section: the faults, timeouts and ticks of a counterexample. */
import type { SentencePart } from '../explanation/index.js'
import type { Trace } from '../trace.js'
import { rowsOf, type StepRow } from './rows.js'
import { escapeInvisible } from './text.js'
import { isSegment } from './words/shape.js'
import { formatSigned, tickParts, tickWords } from './words/time.js'
import { citingPhrase, type Phrase, phrase } from './wrap.js'

/**
 * Lists the events and states only what the shrinker proved: that the property holds without each, or that one is not
 * needed by itself. Deliveries are only counted, since each has its own row in the diagram.
 */
export function needsPhrases(trace: Trace, isSummary = false): Phrase[] {
  if (trace.verdict !== undefined) return []
  if (trace.steps.length === 0) return [phrase('no steps: the initial state violates the property')]
  const found = rowsOf(trace.steps, trace.lasso).flatMap((row) => {
    const what = describeNeededRow(row)
    if (what === null) return []
    const isIdle = trace.needs !== undefined && !numbers(row).every((step) => trace.needs!.includes(step))
    return [{ what: isIdle ? [...what, ' (not needed by itself)'] : what, count: isIdle ? 0 : numbers(row).length }]
  })
  // A summary omits what was proved, but keeps the caveat of an unshrunk trace.
  const isProved = trace.needs !== undefined || trace.minimality !== 'unshrunk'
  const proof =
    isSummary && isProved
      ? []
      : necessityPhrases(
          trace,
          found.reduce((sum, { count }) => sum + count, 0),
        )
  if (found.length === 0) {
    const hasDelivery = trace.steps.some(({ event }) => event.type === 'deliver')
    const order = phrase(
      `no fault and no timeout${hasDelivery ? ': the order in which messages arrive is enough' : ''}`,
    )
    return trace.needs === undefined ? [order] : [order, ...proof]
  }
  return [
    ...found.map(({ what }, i) => citingPhrase(found.length === 1 ? what : [`${i + 1} `, ...what], 'fault')),
    ...proof,
  ]
}

const numbers = ({ first, last }: StepRow): number[] => Array.from({ length: last - first + 1 }, (_, i) => first + i)

function describeNeededRow(row: StepRow): SentencePart[] | null {
  if (row.first < row.last) return ['each tick of ', ...tickParts(row)]
  const what = describeNeededEvent(row)
  return what === null ? null : [`${what} `, { step: row.last }]
}

function describeNeededEvent(row: StepRow): string | null {
  const { event, sent, traffic } = row.step
  // A transcript does not number the messages of a connection.
  const message =
    'to' in event && isSegment(event.message)
      ? `what ${event.from} sent to ${event.to}`
      : (row.step.message ?? 'a message')
  switch (event.type) {
    case 'lose':
      return `loss of ${message}`
    case 'duplicate':
      return `duplication of ${message}`
    case 'forge':
      return `lie ${sent[0]?.id ?? ''} of ${event.from}`
    case 'timeout':
      if (traffic?.server !== undefined && event.choice) return `${escapeInvisible(event.choice)} at ${event.node}`
      return `timeout [${escapeInvisible(event.timer)}] at ${event.node}`
    case 'tick':
      return tickWords(row)
    case 'clock':
      return `clock jump ${formatSigned(event.by)} at ${event.node}`
    case 'crash':
      return `${event.unsynced ? 'unsynced crash' : 'crash'} of ${event.node}`
    case 'gray':
    case 'slow':
      return `${event.node} turning ${event.type}`
    case 'partition':
      return event.oneWay ? 'one-way partition' : event.bridge === undefined ? 'partition' : 'partition with a bridge'
    case 'giveUp':
      return `${event.client} giving up`
    case 'callFailure':
      return `failed call of ${event.node}`
    case 'deliver':
    case 'invoke':
      if (row.step.swallowed !== 'down') return null
      return `loss of ${event.type === 'invoke' ? `${event.client}'s request` : message} in the crash`
    case 'proceed':
    case 'act':
      return null
    default:
      return 'node' in event ? `${event.type} of ${event.node}` : event.type
  }
}

/** @param count Number of listed events that are necessary. */
function necessityPhrases({ needs: proved, minimality, steps, lasso }: Trace, count: number): Phrase[] {
  // Every step of a cycle is needed to close it.
  if (lasso !== undefined) return []
  if (proved === undefined && minimality === 'unshrunk')
    return [phrase('not shrunk: some of this may not be needed', 'dim')]
  const listed = count === 1 ? 'without it the property holds' : 'removing any one of them makes the property hold'
  const arrivals = (proved ?? []).filter((step) => steps[step - 1]?.event.type === 'deliver').length
  const arriving =
    arrivals === 1 ? 'the message that arrives is needed' : `each of the ${arrivals} messages that arrive is needed`
  return [...(count === 0 ? [] : [listed]), ...(arrivals === 0 ? [] : [arriving])].map((text) => phrase(text, 'dim'))
}
