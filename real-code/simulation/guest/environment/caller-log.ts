/**
 * Remembers who reads `process.env` while a node starts. Some packages read it thousands of times as they load, a look at
 * the stack is slow, and a search repeats each start often. Equal starts make the same reads in the same order.
 */
import { isCalledByUser } from './stack.js'

/** By the input of the start. */
const logs = new Map<string, boolean[]>()
let log: boolean[] | undefined
let position = 0

/** `start` is the input of the step that begins, if it is the first of a node that loads modules of its own. */
export function beginCallerLog(start: string | undefined): void {
  log = start === undefined ? undefined : (logs.get(start) ?? logs.set(start, []).get(start))
  position = 0
}

export function isReadByUser(accessor: (...args: never[]) => unknown): boolean {
  if (log === undefined) return isCalledByUser(accessor)
  log[position] ??= isCalledByUser(accessor)
  return log[position++]!
}
