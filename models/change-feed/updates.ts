/**
 * An observer that records the updates of clients, which of them a later one has replaced, and which are in doubt. It looks only at
 * responses and at the values that leaders show, so it does not depend on generations, ancestors or tombstones.
 */
import { Map, Record, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import type { Request } from './configs.js'
import { COUNTER, type Rows, valuesOf } from './revisions.js'

type UpdateFields = {
  key: string
  /** `null` for a deletion. */
  value: number | null
  /** The leader at which it was invoked and, for a deletion, those at which it has visibly taken effect, while they keep their disks. */
  knownAt: Set<NodeId>
  isReplaced: boolean
  /** It may or may not survive, because it is not acknowledged, or because its leader has lost its disk. */
  isInDoubt?: boolean
  /** A leader had it while another update of its key was pending there. That one may or may not have replaced it. */
  isContested?: boolean
  /** While it is pending: the updates that its leader had seen at its invocation, which it must replace once it is acknowledged. */
  seen?: Set<OpId>
}

const FIELDS = { key: '', value: null, knownAt: Set<NodeId>(), isReplaced: false }
/**
 * Stored traces contain these records, so a certain update must keep exactly these fields. Only `UncertainUpdate` has `isInDoubt`,
 * `isContested` and `seen`. Give them defaults when reading them, because the guards refuse a plain read of a missing field.
 */
const Update = Record<UpdateFields>(FIELDS)
const UncertainUpdate = Record<UpdateFields>({ ...FIELDS, isInDoubt: false, isContested: false, seen: Set() })
export type Update = ReturnType<typeof Update>
type Updates = Map<OpId, Update>

interface Step {
  readonly node: NodeId
  readonly event: { readonly type: string; readonly operation?: Request & { readonly id: OpId } }
  readonly before: { readonly rows: Rows }
  readonly after: { readonly rows: Rows }
  readonly completed: readonly { readonly operation: OpId; readonly type: 'ok' | 'fail' }[]
}

const isCertain = ({ isInDoubt = false }: Update): boolean => !isInDoubt

/** Whether it may still be acknowledged. An update that is in doubt because of a lost disk is known nowhere. */
const isPending = ({ isInDoubt = false, knownAt }: Update): boolean => isInDoubt && !knownAt.isEmpty()

const isShown = ({ key, value }: Update, rows: Rows): boolean => value !== null && valuesOf(rows, key).includes(value)

/** A write or a deletion replaces the updates of its key that its leader has seen. Increments replace nothing. */
function addInvocation(updates: Updates, request: Request & { readonly id: OpId }, { node, before }: Step): Updates {
  const key = request.f === 'increment' ? COUNTER : request.key
  const isSeen = (old: Update): boolean => isShown(old, before.rows) || (old.knownAt.has(node) && isCertain(old))
  const seen = Set(updates.filter((old) => key !== COUNTER && old.key === key && isSeen(old)).keys())
  const value = request.f === 'delete' ? null : request.value
  return updates.set(request.id, UncertainUpdate({ key, value, knownAt: Set([node]), isInDoubt: true, seen }))
}

/** An update that a leader has shown has taken effect, even if it is still pending. So those that it had seen are replaced too. */
function markReplaced(updates: Updates, id: OpId): Updates {
  const update = updates.get(id)
  if (update === undefined) return updates
  const { key, value, seen = Set<OpId>() } = update
  return seen.reduce(markReplaced, updates.set(id, Update({ key, value, isReplaced: true })))
}

function addResponse(updates: Updates, { operation, type }: Step['completed'][number]): Updates {
  const update = updates.get(operation)
  if (update === undefined || !isPending(update)) return updates
  if (type === 'fail') return updates.delete(operation)
  const { key, value, knownAt, isContested = false, seen = Set<OpId>() } = update
  const acknowledged = isContested
    ? UncertainUpdate({ key, value, knownAt, isContested })
    : Update({ key, value, knownAt })
  return seen.reduce(markReplaced, updates.set(operation, acknowledged))
}

/** Nothing tells in which step a leader applies a pending update, so it may replace whatever that leader has meanwhile. */
function markContested(updates: Updates, { node, before, after }: Step): Updates {
  const pending = updates.filter((each) => isPending(each) && each.knownAt.has(node) && each.key !== COUNTER)
  if (pending.isEmpty()) return updates
  return updates.map((update, id) => {
    const isHeld = update.knownAt.has(node) || isShown(update, before.rows) || isShown(update, after.rows)
    const hasRival = pending.some((rival, rivalId) => rivalId !== id && rival.key === update.key)
    return isHeld && hasRival && !update.isReplaced
      ? UncertainUpdate({ ...update.toObject(), isContested: true })
      : update
  })
}

/** A leader at which a key vanishes has seen a deletion. Which one is certain only while the key has had no other. */
function noteDeletions(updates: Updates, { node, before, after }: Step): Updates {
  if (before.rows.equals(after.rows)) return updates
  const deletions = updates.filter(({ value }) => value === null)
  const seen = deletions.filter(
    ({ key, knownAt }) =>
      !knownAt.isEmpty() &&
      valuesOf(before.rows, key).length > 0 &&
      valuesOf(after.rows, key).length === 0 &&
      deletions.count((other) => other.key === key) === 1,
  )
  return updates.merge(seen.map((deletion) => deletion.set('knownAt', deletion.knownAt.add(node))))
}

/** An update that only this leader is known to have may be gone, and then the earlier values of its key may return. */
function noteLostDisk(updates: Updates, node: NodeId): Updates {
  const lost = updates.filter(({ knownAt }) => knownAt.equals(Set([node])))
  return updates.map((update, id) => {
    const { key, value, knownAt, isReplaced } = update
    return lost.has(id) || (isReplaced && lost.some((each) => each.key === key))
      ? UncertainUpdate({ key, value, isInDoubt: true })
      : update.set('knownAt', knownAt.delete(node))
  })
}

export const updatesObserver = {
  init: (): Updates => Map(),
  observe(updates: Updates, step: Step): Updates {
    const { type, operation } = step.event
    if (type === 'crash') return updates
    if (type === 'wipe') return noteLostDisk(updates, step.node)
    const noted = operation === undefined ? noteDeletions(updates, step) : addInvocation(updates, operation, step)
    // An update that is answered at its invocation is never pending, and so contests nothing.
    const isAnsweredAtOnce = step.completed.some((each) => each.operation === operation?.id)
    return isAnsweredAtOnce
      ? markContested(step.completed.reduce(addResponse, noted), step)
      : step.completed.reduce(addResponse, markContested(noted, step))
  },
}
