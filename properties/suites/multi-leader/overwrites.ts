/**
 * Finds the writes that a client has seen and then overwritten. A history does not say which write a read returned, or which one
 * a leader holds, and several may have the same value. So a value counts as stale only if no choice of those writes explains it.
 */
import type { ViewOf } from '../../../kernel/index.js'
import type { multiLeader } from '../../../models/multi-leader/index.js'
import { operationSpans } from '../../oracles/operations.js'
import { isSticky, usesOneLeader } from './levels.js'

type View = ViewOf<typeof multiLeader>
type Operation = ReturnType<typeof keyedOperations>[number]

export interface StaleValue {
  readonly key: string
  readonly value: unknown
  /** The acknowledged writes that should have replaced it. */
  readonly overwrites: readonly Operation[]
}

export const keyedOperations = (view: View) =>
  operationSpans(view).map(({ key, ...span }) => ({ key: String(key ?? 'cart'), ...span }))

/**
 * The values that a leader holds more often than they were written and not overwritten. A client sees a write by one of the
 * operations in `seenBy`.
 */
export function staleValues(
  view: View,
  { rows }: View['nodes']['leader'][number],
  seenBy: readonly ('read' | 'write')[],
): StaleValue[] {
  const all = keyedOperations(view)
  return [...rows].flatMap(([key, revisions]) => {
    const held = [...revisions].map(({ value }) => value)
    const operations = all.filter((each) => each.key === key)
    return [...new Set(held)].flatMap((value) => {
      const involved = operations.filter((each) => [each.value].flat().includes(value))
      const writes = involved.filter(({ f }) => f !== 'read')
      const witnesses = involved.filter(({ f, isOk }) => isOk && seenBy.includes(f === 'read' ? 'read' : 'write'))
      const overwritesOf = (write: Operation): Operation[] =>
        witnesses
          .filter((witness) => hasSeen(view, witness, write, writes))
          .flatMap((witness) => operations.filter((later) => isLaterWrite(later, witness)))
      const overwrites = writes.map(overwritesOf)
      const explained = overwrites.filter(({ length }) => length === 0).length
      const isStale = explained < writes.length && held.filter((each) => each === value).length > explained
      return isStale ? { key, value, overwrites: [...new Set(overwrites.flat())] } : []
    })
  })
}

const isLaterWrite = (later: Operation, earlier: Operation): boolean =>
  later.f === 'write' && later.isOk && later.process === earlier.process && later.begin > earlier.end

/** Whether the leader of `witness` had certainly applied `write`, which is one of the `writes` of a value that `witness` has. */
function hasSeen({ config }: View, witness: Operation, write: Operation, writes: readonly Operation[]): boolean {
  const follows = (later: Operation): boolean =>
    later === write ||
    (write.end < later.begin && (usesOneLeader(config) || (isSticky(config) && later.process === write.process)))
  if (follows(witness)) return true
  const sources = witness.f === 'read' ? writes.filter(({ begin }) => begin < witness.end) : []
  return sources.length > 0 && sources.every(follows)
}
