/**
 * Gives process numbers to operations whose file names no client. These numbers say nothing about who made an operation,
 * so they must neither break a rule of pairing nor create an order that a checker could hold against the history.
 */
import { HistoryError } from '../error.js'
import type { Collector } from '../recorded.js'
import { sourceLocation } from '../source.js'
import { isTransaction } from '../steps.js'
import { ABSENT, type EventTable } from '../table.js'

const [INVOKE, INFO] = [0, 3]

/** Allocates process numbers from 0. It reuses them where it can, so that a drawing needs few lanes. */
export class UnnamedClients {
  readonly #free: number[] = []
  #count = 0

  constructor(private readonly collector: Collector) {}

  take(): number {
    this.collector.hasUnnamedClients = true
    return this.#free.pop() ?? this.#count++
  }

  /**
   * Ends the operation of a process. A process cannot continue after an unknown outcome. Nor does it after a transaction,
   * because isolation levels would take the two for one session.
   * @param type that of the completion
   * @param input the code of the operation's argument
   */
  release(process: number, type: number, input: number): void {
    const { collector } = this
    if (hasSteps(collector.table, input))
      collector.note('no client is named, so each transaction is a session of its own')
    else if (type !== INFO) this.#free.push(process)
  }
}

function hasSteps(table: EventTable, code: number): boolean {
  // An odd code is an integer.
  if (code === ABSENT || (code & 1) === 1) return false
  const value = table.valueOf(code)
  return isTransaction(value) && value.length > 0
}

/**
 * Numbers the processes of invocations and completions that name none. O(events).
 * @throws HistoryError if operations overlap, or a completion has no invocation
 */
export function numberUnnamedEvents(collector: Collector): void {
  const { table, source } = collector
  const clients = new UnnamedClients(collector)
  let invoked: number | undefined
  let process = 0
  for (let at = 0; at < table.length; at += 1) {
    const isInvocation = table.types[at] === INVOKE
    if (isInvocation !== (invoked === undefined))
      throw new HistoryError({
        place: sourceLocation(source, table.lines[at]!, 1),
        expected: 'each invocation to be followed by its completion, since no event names a process',
        got: isInvocation
          ? `an invocation while that of line ${table.lines[invoked!]} is open`
          : 'a completion without one',
        hint: 'give each event a process if operations overlap',
      })
    if (isInvocation) process = clients.take()
    else clients.release(process, table.types[at]!, table.values[invoked!]!)
    table.processes[at] = table.processCode(process)
    invoked = isInvocation ? at : undefined
  }
}
