/**
 * An observer that records the updates of clients, and which of them a later one has replaced. It looks only at the values
 * that leaders show, so it does not depend on generations, ancestors or tombstones.
 */
import { Map, Record, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import type { Request } from './configs.js'
import { COUNTER, type Rows, valuesOf } from './revisions.js'

const Update = Record({
  key: '',
  /** `null` for a deletion. */
  value: null as number | null,
  /** The leader that accepted it and, for a deletion, those at which it has visibly taken effect. */
  knownAt: Set<NodeId>(),
  isReplaced: false,
})
export type Update = ReturnType<typeof Update>
type Updates = Map<OpId, Update>

interface Step {
  readonly node: NodeId
  readonly event: { readonly type: string; readonly operation?: Request & { readonly id: OpId } }
  readonly before: { readonly rows: Rows }
  readonly after: { readonly rows: Rows }
  readonly completed: readonly { readonly operation: OpId; readonly type: 'ok' | 'fail' }[]
}

/** A write or a deletion replaces the updates of its key that its leader has seen. Increments replace nothing. */
function addUpdate(updates: Updates, request: Request & { readonly id: OpId }, { node, before }: Step): Updates {
  const key = request.f === 'increment' ? COUNTER : request.key
  const shown = valuesOf(before.rows, key)
  const isSeen = ({ value, knownAt }: Update): boolean => knownAt.has(node) || shown.some((each) => each === value)
  return updates
    .map((old) =>
      key !== COUNTER && old.key === key && isSeen(old) ? Update({ key, value: old.value, isReplaced: true }) : old,
    )
    .set(request.id, Update({ key, value: request.f === 'delete' ? null : request.value, knownAt: Set([node]) }))
}

/** A leader at which a key vanishes has seen a deletion. Which one is certain only while the key has had no other. */
function noteDeletions(updates: Updates, { node, before, after }: Step): Updates {
  if (before.rows.equals(after.rows)) return updates
  const deletions = updates.filter(({ value }) => value === null)
  const seen = deletions.filter(
    ({ key, isReplaced }) =>
      !isReplaced &&
      valuesOf(before.rows, key).length > 0 &&
      valuesOf(after.rows, key).length === 0 &&
      deletions.count((other) => other.key === key) === 1,
  )
  return updates.merge(seen.map((deletion) => deletion.set('knownAt', deletion.knownAt.add(node))))
}

export const updatesObserver = {
  init: (): Updates => Map(),
  observe(updates: Updates, step: Step): Updates {
    const { type, operation } = step.event
    if (operation === undefined) return type === 'crash' ? updates : noteDeletions(updates, step)
    const isRefused = step.completed.some((each) => each.operation === operation.id && each.type === 'fail')
    return isRefused ? updates : addUpdate(updates, operation, step)
  },
}
