/**
 * Delivery counts: `at-most-once`, `at-least-once` and their conjunction, `exactly-once`. See `messages.ts` for the
 * operations. The history must continue until no message is in flight. Findings:
 *
 * - `repeated` (except at-least-once): more deliveries than send attempts had begun;
 * - `undelivered` (except at-most-once): an acknowledged send has no delivery of its own that ended after it began;
 * - `never-sent`: a delivery before any send began, or of a message whose sends all failed.
 *
 * The verdict is `unknown` if indeterminate deliveries could account for all missing messages, or if a drain failed and
 * none succeeded after their sends.
 */
import { type Operation, showValue, type Value } from '../history/index.js'
import {
  type FindingPhrases,
  type Findings,
  listingReason,
  mayRemainAfter,
  mentionsOf,
  type ObjectResult,
  plural,
  unmatchedInsertions,
} from '../tally/index.js'
import { type DeliveredMessages, type DeliveryOptions, type Message, messageChecker } from './messages.js'
import type { Owed, Receivers } from './receivers.js'

type Guarantee = 'at-most-once' | 'at-least-once' | 'exactly-once'

const phrases: FindingPhrases = {
  undelivered: {
    reason: listingReason('acknowledged message', 'not delivered', 'was'),
    sentence: ({ operations: [send], detail }, format) => {
      const receiver = detail?.receiver ?? null
      const name = typeof receiver === 'number' ? format.client({ process: receiver }) : showValue(receiver)
      const to = receiver === null ? '' : ` to ${name}`
      return `${format.operation(send!)} was acknowledged, but not delivered${to}`
    },
  },
  repeated: {
    reason: listingReason('message', 'delivered again', 'was'),
    sentence: ({ value, operations: [again, before] }, format) =>
      `${format.operation(again!)} got ${showValue(value!)}, which ${format.operation(before!)} had already received`,
  },
}

const checker =
  (name: Guarantee) =>
  (options: DeliveryOptions = {}) =>
    messageChecker(name, phrases, options, (messages, findings) => judge(name, messages, findings))

/** All three checkers run in O(n log n). */
export const atMostOnce = /* @__PURE__ */ checker('at-most-once')
export const atLeastOnce = /* @__PURE__ */ checker('at-least-once')
export const exactlyOnce = /* @__PURE__ */ checker('exactly-once')

function judge(name: Guarantee, messages: DeliveredMessages, findings: Findings): ObjectResult {
  const { counts } = messages
  if (name !== 'at-least-once') for (const message of messages.all) findRepeated(message, findings)
  const result = { counts, findings, ...(name === 'at-most-once' ? {} : judgeMissing(messages, findings)) }
  if (name !== 'at-least-once' && counts.delivered > 0) return result
  if (name !== 'at-most-once' && counts.acknowledged > 0) return result
  return { ...result, vacuous: name === 'at-least-once' ? 'no acknowledged message' : 'no message was delivered' }
}

interface Missing extends Owed {
  readonly value: Value
  readonly send: Operation
}

function judgeMissing(
  { all, receivers }: DeliveredMessages,
  findings: Findings,
): Pick<ObjectResult, 'unknown' | 'unchecked'> {
  const missing = all.flatMap((message) => missingOf(message, receivers))
  if (missing.length === 0) {
    const acknowledged = all.filter(({ sends }) => sends.some(({ status }) => status === 'ok'))
    const groups = new Set(acknowledged.map(({ group }) => group))
    return { unchecked: groups.size === 0 ? undefined : receivers.findUnanswered(groups) }
  }
  const isDrained = drainTest(receivers)
  const drained = all.flatMap((message) => missingOf(message, receivers, isDrained))
  for (const { value, send, receiver } of receivers.certainlyMissing(drained)) {
    const name = receivers.nameOf(receiver)
    const detail = name === undefined ? {} : { detail: { receiver: name } }
    findings.addOnce('undelivered', send, () => ({ value, operations: mentionsOf(send), ...detail }))
  }
  const subject = plural(new Set(missing.map(({ send }) => send)).size, 'acknowledged message', 'was')
  const excuse =
    drained.length < missing.length
      ? 'but no drain succeeded afterwards'
      : 'unless by a delivery with an unknown outcome'
  return { unknown: `${subject} not delivered, ${excuse}` }
}

type SendTest = (send: Operation, owed: Owed) => boolean

function missingOf(
  { value, group, sends, deliveries }: Message,
  receivers: Receivers,
  isCounted: SendTest = () => true,
): readonly Missing[] {
  return receivers.of(group).flatMap((receiver) => {
    const counted = sends.filter((send) => isCounted(send, { group, receiver }))
    const received = deliveries.filter((each) => each.receiver === receiver).map(({ operation }) => operation)
    return unmatchedInsertions(counted, received).map((send) => ({ value, send, group, receiver }))
  })
}

/** The test rejects the sends whose messages a failed drain may have left behind. */
function drainTest(receivers: Receivers): SendTest {
  const tests = new Map<string, (send: Operation) => boolean>()
  return (send, owed) => {
    const mayRemain = tests.getOrInsertComputed(`${owed.group} ${owed.receiver}`, () =>
      mayRemainAfter(receivers.requestsFor(owed).filter(({ f }) => f === 'drain')),
    )
    return !mayRemain(send)
  }
}

function findRepeated(message: Message, findings: Findings): void {
  const { value, sends, deliveries } = message
  if (deliveries.length < 2) return
  const received = new Map<number, Operation[]>()
  for (const { operation, receiver } of deliveries) {
    // A delivery before the first send is another finding.
    if (sends.length === 0 || sends[0]!.invoked > operation.completed!) continue
    const before = received.getOrInsertComputed(receiver, () => [])
    const send = sends[before.length]
    if (send !== undefined && send.invoked < operation.completed!) before.push(operation)
    else findings.addOnce('repeated', message, () => ({ value, operations: mentionsOf(operation, before[0]!) }))
  }
}
