/**
 * The timeouts of a node's polls of a partitioned log. The log lets a poll with `wait: false` time out at once, but only a
 * few times in a row. After that the poll waits, and a timer of the node ends it, as in a client library.
 */
import { POLL_TIMEOUT, type PollTimeout, PROMPT_TIMEOUTS_MAX, type WireResult } from '../../wire.js'
import type { Encoded } from '../environment/codec.js'
import type { TimerRequest } from '../environment/port.js'

const DELAY_MAX_MS = 2 ** 31 - 1

interface PollingNode {
  /** The nodes that are logs. */
  readonly logs: readonly string[]
  readonly hasTicks: boolean
  setTimer(request: TimerRequest): number
  clearTimer(handle: number): void
  send(to: string, method: string, request: PollTimeout): void
}

export class PollTimers {
  /** By group and log: how many of the latest polls have returned nothing. */
  private readonly timeouts = new Map<string, number>()
  /** By the id of the call. */
  private readonly pending = new Map<string, { readonly name: string; readonly timer: number | undefined }>()

  constructor(private readonly node: PollingNode) {}

  noteCall(to: string, method: string, [request]: readonly Encoded[], call: string): void {
    const { node } = this
    if (method !== 'poll' || !node.logs.includes(to)) return
    const { group, wait } = Object(request) as { group: string; wait?: boolean }
    const name = `${group} at ${to}`
    const earlierTimers = (this.timeouts.get(name) ?? 0) - PROMPT_TIMEOUTS_MAX
    const callback = () => node.send(to, POLL_TIMEOUT, { group, call })
    const timer =
      wait === false && earlierTimers >= 0
        ? node.setTimer({ callback, delayMs: this.delayAfter(earlierTimers), repeats: false, poll: name })
        : undefined
    this.pending.set(call, { name, timer })
  }

  noteReply(call: string, result: WireResult): void {
    const poll = this.pending.get(call)
    if (poll === undefined) return
    this.pending.delete(call)
    if (poll.timer !== undefined) this.node.clearTimer(poll.timer)
    const isEmpty =
      'value' in result && Object.values<unknown[]>(result.value as never).every(({ length }) => length === 0)
    this.timeouts.set(poll.name, isEmpty ? (this.timeouts.get(poll.name) ?? 0) + 1 : 0)
  }

  /**
   * A poll names no duration. Without ticks only timers move the clock, so a few of these must outlast any age at which a
   * buffer is flushed. With ticks they start short, so that many fit before the horizon.
   */
  private delayAfter(earlierTimers: number): number {
    return Math.min(DELAY_MAX_MS, this.node.hasTicks ? 2 ** earlierTimers : 1000 * 8 ** earlierTimers)
  }
}
