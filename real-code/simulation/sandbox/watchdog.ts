/** Limits the time and the memory of one step. */
import { getHeapStatistics } from 'node:v8'
import { createContext, Script } from 'node:vm'
import { BETWEEN_STEPS, ownHeartbeat } from '../../../runner/workers/index.js'

/** The number of loop iterations and calls between two polls. */
export const POLL_INTERVAL = 500
const CHECK_INTERVAL_MS = 5
const MAX_GROWTH_MB = 512
// The guards of the kernel replace the clocks while a handler runs.
const readNanoseconds = process.hrtime.bigint
const { cpuUsage } = process
/** Counts the steps of all sandboxes of this thread, from 1. */
let stepNumber = BETWEEN_STEPS

function readCpuMs(): number {
  const { user, system } = cpuUsage()
  return (user + system) / 1000
}

export const describeEndlessStep = (limit: string): string =>
  `a step did not end within ${limit}: look for an endless loop or chain of promises. ` +
  'The clock stands still during a step, so a loop cannot wait for it'

/** Measures from the first poll of a step, so that a short step does not even read the clock. */
export class StepWatchdog {
  private startMs: number | undefined
  private startHeapBytes: number | undefined
  private startCpuMs: number | undefined
  private nextCheckMs = 0
  private readonly heartbeat = ownHeartbeat()

  constructor(private readonly timeoutMs: number) {}

  reset(): void {
    stepNumber = (stepNumber % 2 ** 30) + 1
    this.heartbeat[0] = stepNumber
    this.startMs = undefined
    this.startHeapBytes = undefined
    this.startCpuMs = undefined
  }

  finish(): void {
    this.heartbeat[0] = BETWEEN_STEPS
  }

  /** Returns a message if the step has exceeded a limit. */
  poll(): string | undefined {
    const nowMs = Number(readNanoseconds()) / 1e6
    if (this.startMs === undefined) {
      this.startMs = nowMs
      this.nextCheckMs = nowMs + CHECK_INTERVAL_MS
    }
    if (nowMs < this.nextCheckMs) return undefined
    this.startCpuMs ??= readCpuMs()
    // A large service loads in one step, and on a busy machine spends most of it waiting for a processor.
    if (nowMs - this.startMs > this.timeoutMs && readCpuMs() - this.startCpuMs > this.timeoutMs)
      return describeEndlessStep(`${this.timeoutMs} ms`)
    const heapBytes = getHeapStatistics().used_heap_size
    this.startHeapBytes ??= heapBytes
    if (heapBytes - this.startHeapBytes > MAX_GROWTH_MB * 2 ** 20)
      return describeEndlessStep(`${MAX_GROWTH_MB} MB of memory`)
    // Only after a passed check, because a report can be lost to a stack overflow that the program catches.
    this.nextCheckMs = nowMs + CHECK_INTERVAL_MS
    return undefined
  }
}

const CALL = new Script('action()')
let callContext: { action?: () => unknown } | undefined

/** For code that does not poll. Throws an error with the code `ERR_SCRIPT_EXECUTION_TIMEOUT`. */
export function runWithHardTimeout<T>(action: () => T, timeoutMs: number): T {
  callContext ??= createContext({})
  callContext.action = action
  return CALL.runInContext(callContext, { timeout: timeoutMs, displayErrors: false })
}
