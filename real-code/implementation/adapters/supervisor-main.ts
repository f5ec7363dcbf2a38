/**
 * Owns one adapter process, which shares this process's standard input and output. The checking thread blocks while it
 * waits for a reply and may be killed at any time, so it can neither keep a time limit nor clean up on its own.
 */
import { spawn } from 'node:child_process'
import { write, writeSync } from 'node:fs'
import { Socket } from 'node:net'
import { CONTROL_FD, type ExitReport, TICK, TICK_MS } from './supervision.js'

const STDERR_KEPT = 4096
/** The time that an adapter gets to remove its files after the end of its input. */
const GRACE_MS = 200
/** A process that has left the group may keep the standard error open. */
const DRAIN_MS = 500

const [command, ...args] = process.argv.slice(2)
const adapter = spawn(command!, args, { stdio: [0, 1, 'pipe'], detached: true })
let stderr = ''
let isTicking = false

function killAdapter(): void {
  try {
    if (adapter.pid !== undefined) process.kill(-adapter.pid, 'SIGKILL')
  } catch {} // The group has ended already.
}

function finish(end: Omit<ExitReport, 'stderr'>): void {
  try {
    writeSync(CONTROL_FD, JSON.stringify({ ...end, stderr } satisfies ExitReport))
  } catch {} // The checking thread has ended.
  // A normal exit would wait for a tick that nobody reads.
  process.kill(process.pid, 'SIGKILL')
}

adapter.stderr?.setEncoding('utf8').on('data', (text: string) => {
  stderr = (stderr + text).slice(-STDERR_KEPT)
})
adapter.on('error', ({ code, message }: NodeJS.ErrnoException) => finish({ startError: code ?? message }))
adapter.on('exit', (code, signal) => {
  killAdapter()
  setTimeout(finish, DRAIN_MS, { code, signal })
})
adapter.on('close', (code, signal) => finish({ code, signal }))

new Socket({ fd: CONTROL_FD, readable: true, writable: false, allowHalfOpen: true })
  .on('data', killAdapter)
  .on('end', () => setTimeout(killAdapter, GRACE_MS))
  .on('error', killAdapter)
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, killAdapter)

setInterval(() => {
  if (isTicking) return
  isTicking = true
  write(1, TICK, () => {
    isTicking = false
  })
}, TICK_MS)
