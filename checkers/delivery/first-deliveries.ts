/**
 * Decides whether the first deliveries of some messages can have been in the order of their sends.
 *
 * A delivery happens at some instant of its operation, and those of one batch happen in the order of the list. So any of
 * the overlapping deliveries of a message may have been its first. A sweep delivers each message as early as its batch and
 * the earlier sends allow. That never blocks another delivery, so an order exists unless an operation ends with one left.
 */
import type { Operation, Value } from '../history/index.js'
import { isAcknowledgedBefore, sweepOperations } from '../tally/index.js'
import type { Delivery } from './messages.js'
import type { Owed } from './receivers.js'

/** A send and its deliveries to one receiver. */
export interface Sent extends Owed {
  readonly value: Value
  readonly send: Operation
  readonly deliveries: readonly Delivery[]
}

export interface LaneViolation extends Sent {
  readonly what: string
  readonly operations: readonly Operation[]
  readonly detail?: Readonly<Record<string, Value>>
}

/**
 * Returns the messages that were delivered before an earlier one. All must have a delivery.
 * @param unseen requests with an unknown outcome, in the order of their invocations. Each may have been a first delivery at
 * any time after it began, and a drain may have been many. One is spent only when no other order remains.
 */
export function findOvertakings(
  messages: readonly Sent[],
  unseen: readonly Operation[] = [],
): readonly LaneViolation[] {
  const batches = batchesOf(messages)
  const byAcknowledgement = messages
    .filter(({ send }) => send.status === 'ok')
    .sort((a, b) => a.send.completed! - b.send.completed!)
  const delivered = new Set<Sent>()
  let oldest = 0
  /** Returns an earlier message that has not been delivered yet. */
  const blockerOf = (sent: Sent): Sent | undefined => {
    while (delivered.has(byAcknowledgement[oldest]!)) oldest += 1
    const waiting = byAcknowledgement[oldest]
    return waiting && !delivered.has(sent) && isAcknowledgedBefore(waiting.send, sent.send) ? waiting : undefined
  }
  /** The rest of each batch whose operation is running. */
  const running = new Set<Sent[]>()
  const deliverUnblocked = (): void => {
    for (let before = -1; before < delivered.size;) {
      before = delivered.size
      for (const rest of running)
        while (rest.length > 0 && blockerOf(rest.at(-1)!) === undefined) delivered.add(rest.pop()!)
    }
  }
  const violations: LaneViolation[] = []
  let spent = 0
  sweepOperations(
    [...batches.keys()].sort((a, b) => a.invoked - b.invoked),
    (operation) => running.add(batches.get(operation)!),
    (operation) => {
      const rest = batches.get(operation)!
      for (deliverUnblocked(); rest.length > 0; deliverUnblocked()) {
        const request = unseen[spent]
        if (request !== undefined && request.invoked < operation.completed!) {
          delivered.add(blockerOf(rest.at(-1)!)!)
          if (request.f !== 'drain') spent += 1
          continue
        }
        const sent = rest.pop()!
        violations.push(overtaking(sent, blockerOf(sent)!, operation))
        delivered.add(sent)
      }
      running.delete(rest)
    },
  )
  return violations
}

/** Returns the messages of each operation as a stack, with its first message on top. */
function batchesOf(messages: readonly Sent[]): ReadonlyMap<Operation, Sent[]> {
  const ranked = messages.flatMap((sent) => sent.deliveries.map(({ operation, rank }) => ({ sent, operation, rank })))
  const batches = new Map<Operation, Sent[]>()
  for (const { sent, operation } of ranked.sort((a, b) => b.rank - a.rank))
    batches.getOrInsertComputed(operation, () => []).push(sent)
  return batches
}

function overtaking(sent: Sent, earlier: Sent, delivery: Operation): LaneViolation {
  const firstBegun = earlier.deliveries
    .map(({ operation }) => operation)
    .reduce((first, each) => (each.invoked < first.invoked ? each : first))
  const violation = { ...sent, what: 'out-of-order', operations: [earlier.send, sent.send, delivery] }
  return firstBegun.invoked > delivery.completed!
    ? { ...violation, operations: [...violation.operations, firstBegun] }
    : { ...violation, detail: { earlier: earlier.value } }
}
