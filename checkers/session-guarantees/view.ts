/** Tracks the versions that a session's reads oblige it to see. One instance is reused for all sessions. */
import { SparseVector } from '../../kernel/base/integers/index.js'
import type { OrderConstraints, OrderRule } from './order.js'
import { NO_INDEX, READ, type SessionLog, WRITE } from './session-log.js'
import type { Versions } from './versions.js'

export class SessionView {
  /** Auxiliary node per key that follows all visible versions and precedes the session's later accesses. */
  readonly #point: SparseVector
  /** 1 if the key's node has an outgoing edge, so that newly visible versions need a fresh node. */
  readonly #isClosed: SparseVector
  /** The session's last relevant access per key. */
  readonly #last: SparseVector
  /** Length of the observed list prefix per key. */
  readonly #length: SparseVector

  constructor(
    private readonly log: SessionLog,
    private readonly versions: Versions,
    private readonly order: OrderConstraints,
  ) {
    const sparse = (usual: number) => new SparseVector(log.keyCount, usual)
    this.#point = sparse(NO_INDEX)
    this.#isClosed = sparse(0)
    this.#last = sparse(NO_INDEX)
    this.#length = sparse(0)
  }

  /** Resets the view for a session. `uses` selects the relevant accesses. */
  begin(session: number, uses: (at: number) => boolean): void {
    const { starts, keys } = this.log
    for (const each of [this.#point, this.#isClosed, this.#last, this.#length]) each.clear()
    for (let at = starts[session]!; at < starts[session + 1]!; at += 1) if (uses(at)) this.#last.set(keys[at]!, at)
  }

  isUsedAfter(key: number, at: number): boolean {
    return this.#last.at(key) > at
  }

  /** Returns the appends that a list read newly observes, or the write that a register read observes. */
  newlyFound(read: number): readonly number[] {
    const { writeOf, of, shown } = this.versions
    const key = this.log.keys[read]!
    if (shown === undefined) {
      const write = writeOf[of[read]!]!
      return write === NO_INDEX ? [] : [write]
    }
    const length = shown.lengths[read]!
    const found = Array.from(shown.orders[key]!.subarray(this.#length.at(key), length))
    if (length > this.#length.at(key)) this.#length.set(key, length)
    return [...found, ...ownAppends(this.log, this.versions, read)]
  }

  /** Orders a node before the session's later accesses to the key. */
  demand(key: number, node: number, by: number): void {
    if (this.#point.at(key) === NO_INDEX || this.#isClosed.at(key) === 1) {
      const next = this.order.point()
      if (this.#point.at(key) !== NO_INDEX) this.order.before(this.#point.at(key), next, 'through')
      this.#point.set(key, next)
      this.#isClosed.set(key, 0)
    }
    this.order.before(node, this.#point.at(key), 'through', by)
  }

  /** Orders the visible versions of a key before the version that access `at` reads or writes. */
  orderVisibleBefore(at: number, rule: OrderRule): void {
    const key = this.log.keys[at]!
    const point = this.#point.at(key)
    if (point === NO_INDEX) return
    this.order.before(point, this.versions.of[at]!, rule, at)
    this.#isClosed.set(key, 1)
  }
}

export function ownAppends(log: SessionLog, { shown }: Versions, read: number): readonly number[] {
  const { kinds, units, previousOnKey } = log
  const own: number[] = []
  if (kinds[read] !== READ || log.lists[log.values[read]!]!.length === shown!.lengths[read]) return own
  for (let before = previousOnKey[read]!; before !== NO_INDEX && units[before] === units[read];) {
    if (kinds[before] === WRITE) own.push(before)
    before = previousOnKey[before]!
  }
  return own
}
