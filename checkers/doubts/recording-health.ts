/**
 * Decides whether a history written by `record` tested enough for a pass to mean something. It uses only the file, so
 * `history` reaches the same verdict later.
 */
import type { HistoryEvent, Value } from '../history/index.js'
import { expandRangeReads } from '../history/range-reads.js'
import { isTransaction } from '../history/steps.js'
import { plural } from '../tally/index.js'
import type { CheckedHistory } from './checked-history.js'

const SUCCESSES_MIN = 10
const SUCCESS_SHARE_MIN = 0.05
/** Shorter gaps at the end of a run are contention, not an outage. */
const OUTAGE_MIN_MS = 1000

interface Activity {
  invoked: number
  succeeded: number
  hasRead: boolean
  hasWritten: boolean
  /** Whether a read returned anything but an absent key or an empty collection. */
  hasObserved: boolean
  /** Times of the workload, without final reads. */
  firstInvokedAt: number | undefined
  lastInvokedAt: number
  lastWrittenAt: number
  /** Undefined until a read of the workload succeeds. */
  lastReadAt: number | undefined
  lastError: string | undefined
  /** The outcome of the last final read; undefined if there was none. */
  isFinalReadOk: boolean | undefined
  /** Keys that an operation may have written, and that no final read has returned since. */
  readonly unreadKeys: Set<Value>
  /** For each kind of `essentialOperationName` that was invoked, whether one took effect. */
  readonly essentials: Map<string, boolean>
}

/** Returns why a pass would say too little. Completes "no violation was found, but". O(events). */
export function findRecordingProblem({ view, defaults: { recording, stopped } }: CheckedHistory): string | undefined {
  const incomplete = stopped === undefined ? undefined : `the recording is incomplete: ${stopped}`
  if (recording === undefined) return incomplete
  const activity: Activity = {
    ...{ invoked: 0, succeeded: 0, hasRead: false, hasWritten: false, hasObserved: false },
    ...{ firstInvokedAt: undefined, lastInvokedAt: 0, lastWrittenAt: 0, lastReadAt: undefined },
    ...{ lastError: undefined, isFinalReadOk: undefined, unreadKeys: new Set(), essentials: new Map() },
  }
  for (let at = 0; at < view.length; at += 1) addEvent(activity, view.event(at))
  return activity.isFinalReadOk === false ? findProblem(activity) : (incomplete ?? findProblem(activity))
}

const isRead = (name: Value): boolean => name === 'r' || name === 'rp'

/** Names an operation without which its workload degenerates to plain reads and writes. */
function essentialOperationName(f: string, value: Value): string | undefined {
  if (f === 'cas') return value === false ? undefined : 'compare-and-set'
  const isCompoundWrite =
    f === 'txn' && isTransaction(value) && value.length > 1 && value.some(([name]) => !isRead(name))
  return isCompoundWrite ? 'transaction with a write and another step' : undefined
}

function addEvent(activity: Activity, { type, f, key, value = null, time = 0, error, final }: HistoryEvent): void {
  if (final) activity.isFinalReadOk = type === 'ok'
  activity.lastError = error ?? activity.lastError
  if (type === 'invoke' && !final) {
    activity.invoked += 1
    activity.firstInvokedAt ??= time
    activity.lastInvokedAt = time
  }
  const kind = essentialOperationName(f, value)
  if (kind !== undefined && !activity.essentials.get(kind)) activity.essentials.set(kind, type === 'ok')
  const steps = f === 'txn' && isTransaction(value) ? value : [[f === 'read' ? 'r' : f, key ?? null, value] as const]
  for (const [name, stepKey] of final ? expandRangeReads(steps) : steps) {
    if (!isRead(name)) activity.unreadKeys.add(stepKey)
    else if (final && type === 'ok') activity.unreadKeys.delete(stepKey)
  }
  if (type !== 'ok') return
  if (!final) activity.succeeded += 1
  for (const [name, , result] of steps) {
    if (isRead(name)) {
      // The reads before and after the workload do not count, except for sets, which may have no others.
      activity.hasRead ||= activity.hasWritten && (!final || (f === 'read' && Array.isArray(value)))
      if (activity.hasWritten && !final) activity.lastReadAt = time
      activity.hasObserved ||= result !== null && !(Array.isArray(result) && result.length === 0)
    } else if (result !== false) {
      activity.hasWritten = true
      activity.lastWrittenAt = time
    }
  }
}

function findProblem(activity: Activity): string | undefined {
  const { invoked, succeeded, firstInvokedAt = 0, lastInvokedAt, lastWrittenAt, lastReadAt, lastError } = activity
  const cause = lastError === undefined ? '' : ` (last error: ${lastError})`
  if (succeeded < Math.max(SUCCESSES_MIN, SUCCESS_SHARE_MIN * invoked))
    return `only ${succeeded} of ${plural(invoked, 'operation')} succeeded${cause}`
  if (!activity.hasWritten) return `no write succeeded${cause}`
  if (activity.isFinalReadOk === false) return `the system did not answer the final reads${cause}`
  if (activity.hasRead && !activity.hasObserved) return 'no read returned a written value'
  if (activity.unreadKeys.size > 0) return 'the recording ends before its final reads, so durability was not checked'
  if (!activity.hasRead) return `no read succeeded during the workload${cause}`
  for (const [kind, hasSucceeded] of activity.essentials) if (!hasSucceeded) return `no ${kind} succeeded${cause}`
  const totalMs = lastInvokedAt - firstInvokedAt
  // Sets may not be read during the workload.
  for (const [kind, lastAt] of Object.entries({ write: lastWrittenAt, read: lastReadAt ?? lastInvokedAt })) {
    const workingMs = lastAt - firstInvokedAt
    if (totalMs - workingMs < Math.max(OUTAGE_MIN_MS, totalMs / 2)) continue
    return `no ${kind} succeeded after the first ${(workingMs / 1000).toFixed(1)} s of ${(totalMs / 1000).toFixed(1)} s${cause}`
  }
  return undefined
}
