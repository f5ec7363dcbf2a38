/** Infers a sequential specification from the operation names in a history. */
import { inferableModels } from '../accepted-operations.js'
import type { EventTable } from '../table.js'
import { operationNames } from './fields.js'

const OK = 1

/** Returns the specification's name, or `undefined` if the user must choose. O(events). */
export function suggestedModel(table: EventTable): string | undefined {
  const [first] = inferableModels(operationNames(table))
  return first === 'counter' ? counterOrSet(table) : first
}

/** A set accepts the operations of a counter too, so only the result of a read tells them apart. */
function counterOrSet(table: EventTable): string | undefined {
  for (let at = 0; at < table.length; at += 1) {
    const { type, f, value } = table.types[at] === OK ? table.event(at) : { type: 'invoke', f: '' }
    if (type === 'ok' && f === 'read' && value !== undefined && value !== null) {
      return Array.isArray(value) ? 'set' : typeof value === 'number' ? 'counter' : undefined
    }
  }
  return undefined
}
