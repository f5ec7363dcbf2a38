/**
 * Per-key order and completeness: `ordered-delivery` and `no-gaps`. See `messages.ts` for the operations. A send
 * precedes another if it was acknowledged before the other began; concurrent sends are unordered. Only first deliveries
 * count. Findings:
 *
 * - `out-of-order` (ordered-delivery): a message's delivery began after that of a later message had ended;
 * - `gap` (no-gaps): a message was never delivered, but a later one was;
 * - `never-sent`: a delivery before any send began, or of a message whose sends all failed.
 *
 * Messages sent more than once cannot be matched to their deliveries. They are skipped, and make an otherwise valid
 * history `unknown`. So do gaps, if indeterminate deliveries could have filled them all.
 */
import { type Operation, showValue, type Value, valueKey } from '../history/index.js'
import {
  type FindingPhrases,
  type Findings,
  listingReason,
  mentionsOf,
  type ObjectResult,
  plural,
} from '../tally/index.js'
import {
  type DeliveredMessages,
  type DeliveryOptions,
  type Message,
  messageChecker,
  unseenDeliveries,
} from './messages.js'

export interface OrderOptions extends DeliveryOptions {
  /** Scope of the order: all messages of a key (`together`, the default), or those of one sending process (`each`). */
  readonly senders?: 'together' | 'each'
}

const phrases: FindingPhrases = {
  'out-of-order': {
    reason: listingReason('message', 'delivered before one that was sent earlier', 'was'),
    sentence: ({ operations: [first, second, secondGot, firstGot] }, format) =>
      `${format.operation(first!)} ended before ${format.operation(second!)} began${format.start(second!)}, but ${format.operation(secondGot!)} ended before ${format.operation(firstGot!)} began${format.start(firstGot!)}`,
  },
  gap: {
    reason: listingReason('message', 'skipped, although later ones were delivered', 'was'),
    sentence: ({ value, operations: [missing, later, delivery] }, format) =>
      `${format.operation(missing!)} ended before ${format.operation(later!)} began${format.start(later!)}, which ${format.operation(delivery!)} got; ${showValue(value!)} was never delivered`,
  },
}

const checker =
  (name: 'ordered-delivery' | 'no-gaps', checkLane: typeof checkOrder) =>
  (options: OrderOptions = {}) =>
    messageChecker(name, phrases, options, (messages, findings) => judge(messages, findings, options, checkLane))

/** O(n log n). */
export const orderedDelivery = /* @__PURE__ */ checker('ordered-delivery', checkOrder)
/** O(n log n). */
export const noGaps = /* @__PURE__ */ checker('no-gaps', checkGaps)

/** A send and its first delivery to one receiver. */
interface Sent {
  readonly value: Value
  readonly send: Operation
  readonly delivery: Operation | undefined
}

function judge(
  messages: DeliveredMessages,
  findings: Findings,
  options: OrderOptions,
  checkLane: typeof checkOrder,
): ObjectResult {
  const { counts } = messages
  const violations: Violation[] = []
  let isTested = false
  for (const lane of groupIntoLanes(messages, options)) {
    const judged = checkLane(lane)
    isTested ||= judged.isTested
    for (const each of judged.violations) violations.push(each)
  }
  const gaps = violations.filter(({ what }) => what === 'gap').length
  if (gaps > 0 && gaps <= unseenDeliveries(messages) && findings.count('never-sent') === 0) {
    const unknown = `${plural(gaps, 'message', 'was')} skipped, unless received by an operation with an unknown outcome`
    return { counts, findings, unknown }
  }
  for (const { what, value, operations } of violations)
    findings.add(what, () => ({ value, operations: mentionsOf(...operations) }))
  const repeated = messages.all.find(({ sends }) => sends.length > 1)
  if (repeated)
    return {
      counts,
      findings,
      unknown: `${showValue(repeated.value)} was sent several times, so its deliveries cannot be matched to sends`,
    }
  if (isTested) return { counts, findings }
  return { counts, findings, vacuous: 'no delivered message of a key was sent after another one' }
}

interface Violation {
  readonly what: string
  readonly value: Value
  readonly operations: readonly Operation[]
}

/** Groups messages into ordered lanes by key, receiver and, with `senders: 'each'`, sender. */
function groupIntoLanes(messages: DeliveredMessages, { senders }: OrderOptions): Iterable<readonly Sent[]> {
  const lanes = new Map<string, Sent[]>()
  for (const message of messages.all) {
    const send = message.sends[0]
    if (send === undefined || message.sends.length > 1) continue
    for (const receiver of messages.receiversOf(message)) {
      const delivery = message.deliveries.find((each) => each.receiver === receiver)?.operation
      const lane = `${keyOf(message)} ${receiver} ${senders === 'each' ? send.process : ''}`
      const sent = { value: message.value, send, delivery }
      if (!lanes.get(lane)?.push(sent)) lanes.set(lane, [sent])
    }
  }
  return lanes.values()
}

const keyOf = ({ sends }: Message) => (sends[0]!.key === undefined ? '' : valueKey(sends[0]!.key))

const byBegin = (a: Sent, b: Sent) => a.send.invoked - b.send.invoked
const byEnd = (a: Sent, b: Sent) => a.send.completed! - b.send.completed!
const isAcknowledged = ({ send }: Sent) => send.status === 'ok'

/** Sweeps in send order, comparing each message with the predecessor whose delivery began last. */
function checkOrder(lane: readonly Sent[]): { readonly violations: readonly Violation[]; readonly isTested: boolean } {
  const delivered = lane.filter(({ delivery }) => delivery !== undefined).sort(byBegin)
  const ended = delivered.filter(isAcknowledged).sort(byEnd)
  const violations: Violation[] = []
  let [next, latest]: [number, Sent | undefined] = [0, undefined]
  for (const sent of delivered) {
    for (; next < ended.length && ended[next]!.send.completed! < sent.send.invoked; next += 1) {
      if (latest === undefined || ended[next]!.delivery!.invoked > latest.delivery!.invoked) latest = ended[next]
    }
    if (latest === undefined || sent.delivery!.completed! >= latest.delivery!.invoked) continue
    const operations = [latest.send, sent.send, sent.delivery!, latest.delivery!]
    violations.push({ what: 'out-of-order', value: sent.value, operations })
  }
  return { violations, isTested: next > 0 }
}

function checkGaps(lane: readonly Sent[]): { readonly violations: readonly Violation[]; readonly isTested: boolean } {
  const delivered = lane.filter(({ delivery }) => delivery !== undefined)
  let last = delivered[0]
  for (const sent of delivered) if (byBegin(sent, last!) > 0) last = sent
  if (last === undefined) return { violations: [], isTested: false }
  const earlier = lane.filter((sent) => isAcknowledged(sent) && sent.send.completed! < last.send.invoked)
  const missing = earlier.filter(({ delivery }) => delivery === undefined)
  const violations = missing.map(({ value, send }): Violation => {
    return { what: 'gap', value, operations: [send, last.send, last.delivery!] }
  })
  return { violations, isTested: earlier.length > 0 }
}
