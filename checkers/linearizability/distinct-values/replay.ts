/**
 * Replays an order that a fast algorithm has built, so that its pass rests on the definition and not on its proof.
 *
 * The objects here hold value ids. The steps of a specification would not do: the columnar route has no operation
 * objects, and a step of the queue copies its state, which takes quadratic time for a long queue.
 */
import { INSERT, NIL, type OperationColumns, REMOVE } from './columns.js'

/** Whether the order is a linearization of a register. O(operations). */
export function isRegisterOrder(columns: OperationColumns, order: Int32Array): boolean {
  const { role, value } = columns
  let stored = columns.initial
  for (let at = 0; at < order.length; at += 1) {
    const i = order[at]!
    if (role[i] === INSERT) stored = value[i]!
    else if (value[i] !== stored) return false
  }
  return isCompleteInRealTime(columns, order)
}

/** Whether the order is a linearization of a queue that starts empty. O(operations). */
export function isQueueOrder(columns: OperationColumns, order: Int32Array): boolean {
  const { role, value, isEnded } = columns
  const queue = new Int32Array(order.length)
  let [front, back] = [0, 0]
  for (let at = 0; at < order.length; at += 1) {
    const i = order[at]!
    if (role[i] === INSERT) {
      queue[back++] = value[i]!
      continue
    }
    const oldest = front < back ? queue[front]! : NIL
    if (isEnded[i] && value[i] !== oldest) return false
    if (role[i] === REMOVE && oldest !== NIL) front += 1
  }
  return isCompleteInRealTime(columns, order)
}

/** Whether the order has every completed operation, none twice, and none after one that began when it had ended. */
function isCompleteInRealTime({ count, first, last, isEnded }: OperationColumns, order: Int32Array): boolean {
  const isPlaced = new Uint8Array(count)
  let now = 0
  for (let at = 0; at < order.length; at += 1) {
    const i = order[at]!
    now = Math.max(now, first[i]!)
    if (isPlaced[i] || last[i]! < now) return false
    isPlaced[i] = 1
  }
  for (let i = 0; i < count; i += 1) if (isEnded[i] && !isPlaced[i]) return false
  return true
}
