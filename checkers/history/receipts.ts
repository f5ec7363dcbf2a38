/**
 * A set's `add` or `remove` may answer `true` to say that the set changed, or only to acknowledge the call. `record` cannot
 * know which, so it marks these answers, and the reader decides from the whole history.
 */
import { valueKey } from '../../kernel/base/index.js'
import type { Collector } from './recorded.js'
import type { EventTable } from './table.js'

export const isSetUpdate = (f: string): boolean => f === 'add' || f === 'remove'

/** An operation, by the positions of its events. */
interface Update {
  readonly invoked: number
  readonly completed: number
}

/**
 * Takes the answers of the operation `f` for receipts if it never answers `false`, and answers `true` to a repeat that
 * cannot have changed the set. Concurrent calls are no such evidence, because two of them that answer `true` are how a race
 * shows. A user's specification gets the answers as they were recorded. O(events).
 */
export function dropReceipts(collector: Collector, f: string): void {
  const { table } = collector
  const { updates, repeat } = collector.own === undefined ? findUpdates(table, f) : { updates: [] }
  if (repeat === undefined || updates.some(({ completed }) => table.event(completed).value === false)) return
  for (const { invoked, completed } of updates) table.replaceValue(completed, table.event(invoked).value ?? null)
  collector.isInterpreted = true
  collector.note(`results of ${f} are not judged: it answers true even to a repeat (line ${table.lines[repeat]})`)
}

/** What has happened to one element so far. */
interface ElementUpdates {
  /** The latest successful call of the operation. */
  latest?: Update
  /** The number of calls of the opposite operation that may still take effect. */
  openOpposites: number
  /** The position of the latest event of such a call. */
  lastOpposite: number
}

/** Lists the successful calls of `f`. `repeat` is the completion of the first that must have found its work done already. */
function findUpdates(table: EventTable, f: string): { updates: Update[]; repeat?: number | undefined } {
  const updates: Update[] = []
  let repeat: number | undefined
  const elements = new Map<string, ElementUpdates>()
  const invocations = new Map<number, number>()
  for (let at = 0; at < table.length; at += 1) {
    const { process, type, f: name } = table.event(at)
    if (type === 'invoke') invocations.set(process, at)
    const invoked = invocations.get(process)
    if (invoked === undefined || !isSetUpdate(name) || type === 'info') continue
    const { key = null, value = null } = table.event(invoked)
    const element = elements.getOrInsertComputed(
      valueKey([key, value]),
      (): ElementUpdates => ({ openOpposites: 0, lastOpposite: -1 }),
    )
    if (name !== f) {
      element.openOpposites += type === 'invoke' ? 1 : -1
      element.lastOpposite = at
    } else if (type === 'ok') {
      const { latest, openOpposites, lastOpposite } = element
      if (latest && latest.completed < invoked && openOpposites === 0 && lastOpposite < latest.invoked) repeat ??= at
      element.latest = { invoked, completed: at }
      updates.push(element.latest)
    }
  }
  return { updates, repeat }
}
