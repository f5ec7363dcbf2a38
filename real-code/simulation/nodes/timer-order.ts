/**
 * Decides which timers of a node may fire next when the protocol has no clock. Any time may pass between two steps, and
 * timers fire in the order of their deadlines, the older one first in a tie. The constraints on the times of the steps
 * that armed them form a difference bound matrix (Dill, "Timing assumptions and verification of finite-state concurrent
 * systems", 1989), so exactly the orders that some timing produces are allowed.
 */

interface Timer {
  /** Increases in the order of arming. */
  readonly id: number
  readonly delayMs: number
  readonly kind?: string | undefined
}

interface ArmedTimer extends Timer {
  /** The row of the step that armed it. */
  readonly step: number
}

export class TimerOrder {
  static readonly EMPTY = new TimerOrder([], [[0]])

  private constructor(
    private readonly timers: readonly ArmedTimer[],
    /** `bounds[i][j]` is the most by which step `i` can follow step `j`, in milliseconds. The last row is the latest step. */
    private readonly bounds: readonly (readonly number[])[],
  ) {}

  mayFire(id: number): boolean {
    const timer = this.timers.find((each) => each.id === id)!
    return this.timers.every((other) => this.bounds[other.step]![timer.step]! + slack(timer, other) >= 0)
  }

  /** Returns the order after a step that fired the timer `firedId`, if any, and left `pending` armed. */
  after(firedId: number | undefined, pending: readonly Timer[]): TimerOrder {
    if (pending.length === 0) return TimerOrder.EMPTY
    const fired = this.timers.find(({ id }) => id === firedId)
    const known = fired === undefined ? this.bounds : this.withFirst(fired)
    const latest = known.length
    const bounds = [
      ...known.map((row) => [...row, Math.min(row[latest - 1]!, fired ? row[fired.step]! - fired.delayMs : Infinity)]),
      [...known.map(() => Infinity), 0],
    ]
    const stepOf = (id: number) => this.timers.find((timer) => timer.id === id)?.step ?? latest
    const kept = [...new Set([...pending.map(({ id }) => stepOf(id)), latest])].sort((a, b) => a - b)
    return new TimerOrder(
      pending.map(({ id, delayMs, kind }) => ({ id, delayMs, kind, step: kept.indexOf(stepOf(id)) })),
      kept.map((i) => kept.map((j) => bounds[i]![j]!)),
    )
  }

  /** Adds that `first` is due before every other timer. All new edges leave one step, so one pass closes the matrix. */
  private withFirst(first: ArmedTimer): number[][] {
    const { bounds, timers } = this
    const onward = bounds.map((_, j) =>
      Math.min(...timers.map((other) => slack(first, other) + bounds[other.step]![j]!)),
    )
    return bounds.map((row) => row.map((bound, j) => Math.min(bound, row[first.step]! + onward[j]!)))
  }
}

/** The most by which `timer` can be armed after `other` and still fire before it. */
function slack(timer: Timer, other: Timer): number {
  if (other.kind === 'late-immediate' && timer.delayMs > 0) return 1 - timer.delayMs
  return other.delayMs - timer.delayMs - (other.id < timer.id ? 1 : 0)
}
