/** Structural diff of two states. */
import { compareJson, type Json } from '../kernel/index.js'
import { entriesOf } from './entries.js'
import type { StateChange } from './trace.js'

type Change = Omit<StateChange, 'node'>
type Entries = ReadonlyMap<string, Json>

/** Lists the changes by path, descending into records, maps, sets and lists while both sides have the same kind. */
export function changesBetween(before: Json, after: Json, path: readonly string[] = []): Change[] {
  if (compareJson(before, after) === 0) return []
  const [left, right] = [entriesOf(before), entriesOf(after)]
  if (path.length > 0 && (!left || !right || left.kind !== right.kind)) return [{ path, before, after }]
  return entryChanges(left?.entries ?? new Map(), right?.entries ?? new Map(), path)
}

/** Unlike a node, an observer may hold a single value, such as a number. Its change has an empty path. */
export function observedChanges(before: Json, after: Json): Change[] {
  const isSingleValue = entriesOf(before) === undefined && entriesOf(after) === undefined
  return isSingleValue && before !== after ? [{ path: [], before, after }] : changesBetween(before, after)
}

function entryChanges(left: Entries, right: Entries, path: readonly string[]): Change[] {
  const names = [...new Set([...left.keys(), ...right.keys()])]
  return names.flatMap((name): Change[] => {
    const [before, after] = [left.get(name), right.get(name)]
    const at = [...path, name]
    if (before === undefined) return [{ path: at, after: after! }]
    if (after === undefined) return [{ path: at, before }]
    return changesBetween(before, after, at)
  })
}
