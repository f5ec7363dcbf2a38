/**
 * The queue behind `navigator.locks`, whose interface is Node's own. Locks belong to one process, and so to one node.
 * Source: the Web Locks API, section "Algorithms".
 */
import { perNode, refuseUse } from '../core.js'

type Mode = 'exclusive' | 'shared'

interface LockRequest {
  readonly name: string
  readonly mode: Mode
  readonly clientId: string
  readonly callback: (lock: { name: string; mode: Mode } | null) => unknown
  /** Settles when the callback has finished, or the lock is stolen. */
  readonly outcome: PromiseWithResolvers<unknown>
}

export const LOCK_MODE_EXCLUSIVE = 'exclusive'
export const LOCK_MODE_SHARED = 'shared'
export const LOCK_STOLEN_ERROR = 'LOCK_STOLEN'

const held = perNode(() => new Set<LockRequest>())
const pending = perNode((): LockRequest[] => [])
/** Node never releases a lock whose callback throws at once, although the standard says that it must. */
const leaked = new WeakSet<LockRequest>()

const conflicts = (a: LockRequest, b: LockRequest): boolean =>
  a.name === b.name && (a.mode === 'exclusive' || b.mode === 'exclusive')

/** `earlier` are the requests that wait before it. */
function isGrantable(lock: LockRequest, earlier: readonly LockRequest[]): boolean {
  const obstacles = [...held(), ...earlier].filter((other) => conflicts(lock, other))
  if (obstacles.some((other) => leaked.has(other)))
    refuseUse(
      `navigator.locks is not simulated after a callback has thrown, since Node 26 then never releases the lock '${lock.name}': make that callback async`,
    )
  return obstacles.length === 0
}

function call(lock: LockRequest, isGranted: boolean): void {
  const { name, mode, callback, outcome } = lock
  const finish = (settle: (value: unknown) => void) => (value: unknown) => {
    held().delete(lock)
    settle(value)
    grantWaiting()
  }
  if (isGranted) held().add(lock)
  let result: unknown
  try {
    result = callback(isGranted ? { name, mode } : null)
  } catch (error) {
    if (isGranted) leaked.add(lock)
    outcome.reject(error)
    return
  }
  if (result instanceof Promise) result.then(finish(outcome.resolve), finish(outcome.reject))
  else finish(outcome.resolve)(result)
}

function grantWaiting(): void {
  const queue = pending()
  for (;;) {
    const index = queue.findIndex((lock, i) => isGrantable(lock, queue.slice(0, i)))
    if (index < 0) return
    call(queue.splice(index, 1)[0]!, true)
  }
}

export function request(
  name: string,
  clientId: string,
  mode: Mode,
  steals: boolean,
  isOptional: boolean,
  callback: LockRequest['callback'],
): Promise<unknown> {
  const lock = { name, mode, clientId, callback, outcome: Promise.withResolvers() }
  if (steals) {
    for (const other of held())
      if (other.name === name && held().delete(other)) other.outcome.reject(new Error(LOCK_STOLEN_ERROR))
    call(lock, true)
  } else if (isOptional) call(lock, isGrantable(lock, pending()))
  else pending().push(lock)
  grantWaiting()
  return lock.outcome.promise
}

const describe = ({ name, mode, clientId }: LockRequest) => ({ name, mode, clientId })

export const query = async () => ({ held: Array.from(held(), describe), pending: pending().map(describe) })
