/** The pending timers of one node. The host decides which of them may fire. */
import type { Located, NodeOutput, WireTimer } from '../../wire.js'
import type { TimerRequest } from '../environment/port.js'
import { afterMicrotasks } from '../environment/tasks.js'
import type { NodeClock } from './clock.js'
import type { DriverTimers } from './driver-timers.js'

interface PendingTimer {
  /** The id that the program holds, which an interval keeps. */
  readonly handle: number
  readonly id: number
  readonly dueMs: number
  readonly request: TimerRequest
  readonly origin: Located | undefined
  readonly kind: WireTimer['kind']
  /** The package that set it, if it may be a driver's housekeeping. */
  readonly owner: string | undefined
}

export class TimerQueue {
  lastId = 0
  /** Whether Node's event loop reaches its timers before its immediates, as after the start and after an immediate. */
  areTimersNext = false
  private readonly pending = new Map<number, PendingTimer>()

  constructor(
    private readonly clock: NodeClock,
    private readonly drivers: DriverTimers | undefined,
  ) {}

  /** Returns the handle of the timer. */
  arm(request: TimerRequest, origin: Located | undefined, handle = this.lastId + 1): number {
    const dueMs = this.clock.deadlineAfter(request.delayMs)
    const isLate = request.delayMs === 0 && this.areTimersNext
    const kind = request.isPooled ? 'pooled' : isLate ? 'late-immediate' : undefined
    const owner = this.drivers?.ownerOf(request)
    this.pending.set(handle, { handle, id: ++this.lastId, dueMs, request, origin, kind, owner })
    if (request.delayMs === 0 && this.drivers?.isDriver(owner))
      afterMicrotasks(() => this.pending.delete(handle) && request.callback())
    return handle
  }

  clear(handle: number): void {
    this.pending.delete(handle)
  }

  fire(id: number): void {
    const { handle, dueMs, request, origin } = [...this.pending.values()].find((timer) => timer.id === id)!
    this.clock.advanceTo(dueMs)
    this.clear(handle)
    this.areTimersNext = request.delayMs === 0 && !request.isPooled
    if (request.repeats) this.arm(request, origin, handle)
    request.callback()
  }

  /**
   * The timers of drivers are dormant, unless they may time a request that awaits its reply, or only a timer can end an
   * operation, as when a pool is exhausted. `isStuck` says that an operation is pending, and no reply is.
   */
  list(isStuck: boolean, awaitsServer: boolean): Pick<NodeOutput, 'timers' | 'dormantOwners'> {
    const all = [...this.pending.values()].sort((a, b) => a.dueMs - b.dueMs || a.id - b.id)
    const ofDrivers = all.filter(({ owner, request }) => request.delayMs > 0 && this.drivers?.isDriver(owner))
    const dormant = ofDrivers.filter(({ owner, request }) =>
      isStuck && ofDrivers.length === all.length
        ? request.repeats
        : !(awaitsServer && this.drivers!.mayTimeRequest(owner, request)),
    )
    const owners = new Set(dormant.map(({ owner }) => owner!.replace(/.*node_modules\//, '')))
    return {
      timers: all.filter((timer) => !dormant.includes(timer)).map((timer) => this.describe(timer)),
      dormantOwners: owners.size === 0 ? undefined : [...owners],
    }
  }

  private describe({ id, dueMs, request: { delayMs, poll }, origin, kind }: PendingTimer): WireTimer {
    const dueTick = this.clock.tickAt(dueMs)
    return {
      id,
      delayMs,
      ...(dueTick !== undefined && { dueTick }),
      ...(kind && { kind }),
      ...(poll && { poll }),
      ...origin,
    }
  }
}
