// Preloaded into a command that has a time limit, or gets a signal. It stops the process's clock while one of its threads
// waits for a core, so that the command does the same work before its limit on a busy machine as on an idle one. Only Linux
// reports that wait.
const { existsSync, readdirSync, readFileSync } = require('node:fs')

const SAMPLE_MS = 25
/** Shorter timers are not limits. */
const LIMIT_MS_MIN = 250

const { setTimeout: setWallTimeout, setInterval: setWallInterval, clearInterval } = globalThis
const wallNow = performance.now.bind(performance)
const waitedMsByThread = new Map()
let sampledAt = 0
let pausedMs = 0
let clock = 0

/** The second field of schedstat is the time on a run queue, in nanoseconds. */
function newWaitMs(thread) {
  try {
    const waitedMs = Number(readFileSync(`/proc/self/task/${thread}/schedstat`, 'utf8').split(' ')[1]) / 1e6
    const earlierMs = waitedMsByThread.get(thread) ?? 0
    waitedMsByThread.set(thread, waitedMs)
    return waitedMs - earlierMs
  } catch {
    // The thread has ended.
    return 0
  }
}

function now() {
  const wall = wallNow()
  if (wall - sampledAt >= SAMPLE_MS) {
    pausedMs += Math.min(wall - sampledAt, Math.max(...readdirSync('/proc/self/task').map(newWaitMs)))
    sampledAt = wall
  }
  clock = Math.max(clock, wall - pausedMs)
  return clock
}

function setLimitTimeout(callback, ms, ...args) {
  if (!(ms >= LIMIT_MS_MIN)) return setWallTimeout(callback, ms, ...args)
  const due = now() + ms
  const timer = setWallInterval(() => {
    if (now() < due) return
    clearInterval(timer)
    callback(...args)
  }, 2 * SAMPLE_MS)
  return timer
}

if (existsSync('/proc/self/schedstat')) {
  performance.now = now
  globalThis.setTimeout = setLimitTimeout
}
