/**
 * Writes follow reads: a write is visible only together with everything that its session had read.
 *
 * `b` *follows* `a` if a session read `a` and later wrote `b`, or transitively so. The guarantee holds if each key has
 * a version order, initial version first, such that whenever `b` follows `a`:
 *
 * 1. if both have the same key, `a` precedes `b`, so nothing follows itself;
 * 2. a session that has read `b` later reads `a` or a newer version from `a`'s key;
 * 3. if both are in one register and `b` follows `a` directly, no session reads `b` and later `a`.
 *
 * For lists, condition 1 covers condition 3. Where monotonic writes is required too, a write also brings its session's earlier
 * writes with it, so a chain in conditions 1 and 2 may have links of both kinds.
 *
 * Source: Terry et al., "Session guarantees for weakly consistent replicated data" (1994), section 3.3. As for
 * monotonic writes, a session's reads stand in for one server's state.
 */
import { Int32Vector, SparseVector } from '../../kernel/base/integers/index.js'
import {
  type GuaranteeContext,
  type GuaranteeEncoder,
  isEffectiveWrite,
  isObserved,
  isResolvedRead,
  type Overwritten,
} from './guarantee.js'
import type { OrderConstraints } from './order.js'
import { ReaderIndex } from './reader-index.js'
import { NO_INDEX } from './session-log.js'
import { ownAppends, SessionView } from './view.js'

/** O(accesses × sessions); O(accesses) if sessions rarely read from each other. */
export const writesFollowReads: GuaranteeEncoder = (context, order) => {
  const { log, versions, guarantees } = context
  const pointOf = pointsOfReads(context, order)
  if (guarantees.includes('monotonic-writes')) addPointsOfWrites(context, order, pointOf.points)
  const overwritten = log.type === 'register' ? findOverwritten(context) : undefined
  const isTested = pointOf.isUsed && isObserved(log, versions)
  if (overwritten) return { isTested, overwritten }
  return addVisibility(context, order, pointOf.points) ? { isTested } : undefined
}

/** Creates, for each read that precedes a write of its session, a node after all versions of the key read so far. */
function pointsOfReads(
  { log, versions }: GuaranteeContext,
  order: OrderConstraints,
): { points: Int32Array; isUsed: boolean } {
  const points = new Int32Array(log.count).fill(NO_INDEX)
  const lastWrite = new Int32Array(log.sessions).fill(NO_INDEX)
  for (let at = 0; at < log.count; at += 1) {
    if (isEffectiveWrite(log, versions, at)) lastWrite[log.sessionOf[at]!] = at
  }
  let isUsed = false
  for (const first of log.firstOnKey) {
    let before = NO_INDEX
    const last = lastWrite[log.sessionOf[first]!]!
    for (let at = first; at !== NO_INDEX && at < last; at = log.nextOnKey[at]!) {
      if (!isResolvedRead(log, versions, at)) continue
      isUsed = true
      points[at] = order.point()
      if (before !== NO_INDEX) order.before(points[before]!, points[at]!, 'through')
      order.before(versions.of[at]!, points[at]!, 'through', at)
      before = at
    }
  }
  return { points, isUsed }
}

/** Creates a node after the version of each write. Its edge names the write, with which an explanation begins. */
function addPointsOfWrites({ log, versions }: GuaranteeContext, order: OrderConstraints, points: Int32Array): void {
  for (let at = 0; at < log.count; at += 1) {
    if (!isEffectiveWrite(log, versions, at)) continue
    points[at] = order.point()
    order.before(versions.of[at]!, points[at]!, 'through', at)
  }
}

/** Checks condition 3. */
function findOverwritten({ log, versions }: GuaranteeContext): Overwritten | undefined {
  const readers = new ReaderIndex(log, versions)
  /** Latest observed write per writing session. `readOf` holds the observing read. */
  const latest = new SparseVector(log.sessions, NO_INDEX)
  const readOf = new Int32Array(log.sessions)
  for (const first of log.firstOnKey) {
    latest.clear()
    for (let at = first; at !== NO_INDEX; at = log.nextOnKey[at]!) {
      if (!isResolvedRead(log, versions, at)) continue
      const version = versions.of[at]!
      const found = readers.before(version, latest)
      if (found !== NO_INDEX) {
        const writer = log.sessionOf[found]!
        return { rule: 'followed', accesses: [found, latest.at(writer), readOf[writer]!, at] }
      }
      const write = versions.writeOf[version]!
      if (write === NO_INDEX || latest.at(log.sessionOf[write]!) >= write) continue
      latest.set(log.sessionOf[write]!, write)
      readOf[log.sessionOf[write]!] = at
    }
  }
  return undefined
}

/** Adds conditions 1 and 2. Returns `false` if stopped. */
function addVisibility(context: GuaranteeContext, order: OrderConstraints, points: Int32Array): boolean {
  const { log, versions, shouldStop } = context
  const view = new SessionView(log, versions, order)
  const lastPoint = new SparseVector(log.keyCount, NO_INDEX)
  const closure = new DependencyClosure(context, view, points)
  for (let session = 0; session < log.sessions; session += 1) {
    lastPoint.clear()
    closure.clear()
    view.begin(session, (at) => isResolvedRead(log, versions, at) || isEffectiveWrite(log, versions, at))
    for (let at = log.starts[session]!; at < log.starts[session + 1]!; at += 1) {
      if (shouldStop()) return false
      const key = log.keys[at]!
      if (isEffectiveWrite(log, versions, at)) {
        view.orderVisibleBefore(at, 'followed')
        if (lastPoint.at(key) !== NO_INDEX) order.before(lastPoint.at(key), versions.of[at]!, 'followed', at)
      } else if (isResolvedRead(log, versions, at)) {
        view.orderVisibleBefore(at, 'seen-followed')
        if (points[at] !== NO_INDEX) lastPoint.set(key, points[at]!)
        for (const write of view.newlyFound(at)) closure.makeVisible(write, at)
      }
    }
  }
  return true
}

/** Adds the transitive dependencies of observed writes to a session's view. */
class DependencyClosure {
  /** End of the visible prefix of each session's accesses. */
  readonly #inView: SparseVector
  /** Length of the list prefix already expanded, per key. */
  readonly #length: SparseVector
  /** The last round with a read of each key, at `2 * key`, and with a write, at `2 * key + 1`. */
  readonly #roundOf: Int32Array
  #round = 0
  readonly #writes = new Int32Vector()

  constructor(
    private readonly context: GuaranteeContext,
    private readonly view: SessionView,
    private readonly points: Int32Array,
  ) {
    const { sessions, keyCount } = context.log
    this.#inView = new SparseVector(sessions, NO_INDEX)
    this.#length = new SparseVector(keyCount, 0)
    this.#roundOf = new Int32Array(2 * keyCount)
  }

  clear(): void {
    this.#inView.clear()
    this.#length.clear()
  }

  makeVisible(found: number, by: number): void {
    const { log, versions } = this.context
    this.#writes.push(found)
    while (this.#writes.length > 0) {
      const write = this.#writes.pop()
      const session = log.sessionOf[write]!
      const from = Math.max(this.#inView.at(session), log.starts[session]!)
      if (write <= from) continue
      this.#inView.set(session, write)
      this.#round += 1
      for (let at = write - 1; at >= from; at -= 1) {
        if (this.points[at] === NO_INDEX) continue
        const [key, isRead] = [log.keys[at]!, isResolvedRead(log, versions, at)]
        if (isRead) this.#findWrites(at)
        // The last read and the last write of a key suffice, because their nodes follow those of the earlier ones.
        const slot = 2 * key + (isRead ? 0 : 1)
        if (this.#roundOf[slot] === this.#round) continue
        this.#roundOf[slot] = this.#round
        if (this.view.isUsedAfter(key, by)) this.view.demand(key, this.points[at]!, by)
      }
    }
  }

  /** Queues the writes that a read observed, to expand their dependencies in turn. */
  #findWrites(read: number): void {
    const { log, versions } = this.context
    const { shown, writeOf, of } = versions
    if (shown === undefined) {
      const write = writeOf[of[read]!]!
      if (write !== NO_INDEX) this.#writes.push(write)
      return
    }
    const key = log.keys[read]!
    for (let i = this.#length.at(key); i < shown.lengths[read]!; i += 1) this.#writes.push(shown.orders[key]![i]!)
    if (shown.lengths[read]! > this.#length.at(key)) this.#length.set(key, shown.lengths[read]!)
    for (const own of ownAppends(log, versions, read)) this.#writes.push(own)
  }
}
