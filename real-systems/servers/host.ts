/** Resources of this machine that a local cluster needs: programs, ports and a user. */
import { randomInt } from 'node:crypto'
import { createServer } from 'node:net'
import { delimiter } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { findExecutable } from '../../runner/platform/index.js'
import { BusyPortError, ClusterError } from './errors.js'
import { LOOPBACK } from './proxy.js'
import type { ProcessOwner } from './supervisor-protocol.js'

/** `nobody` if this process runs as root, which PostgreSQL refuses; otherwise the current user. */
export const UNPRIVILEGED: ProcessOwner = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {}

/** Below the ephemeral ports of Linux and macOS, so that no outgoing connection takes the port of a killed server. */
const [PORT_MIN, PORT_MAX] = [20_000, 32_000]
const PORT_ATTEMPTS = 200
const POLL_TIMEOUT_MS = 180_000

export function expectPosixSystem(): void {
  if (process.platform === 'win32')
    throw new ClusterError(
      'real servers and local clusters need POSIX signals, which Windows lacks: run Faultline in WSL',
    )
}

/**
 * Searches PATH, then `fallbacks`.
 * @param hint how to install the program
 */
export function findProgram(name: string, fallbacks: readonly string[] = [], hint = 'Install it'): string {
  // Installing the program would not help there.
  expectPosixSystem()
  const folders = [...(process.env.PATH ?? '').split(delimiter).filter(Boolean), ...fallbacks, '/usr/sbin']
  const path = findExecutable(name, folders)
  if (path === undefined) throw new ClusterError(`${name} was not found on PATH. ${hint}, or add its folder to PATH`)
  return path
}

export function isPortFree(port: number): Promise<boolean> {
  return new Promise((done) => {
    const listener = createServer((socket) => socket.destroy())
    listener.on('error', () => done(false)).listen(port, LOOPBACK, () => listener.close(() => done(true)))
  })
}

const allocatedPorts = new Set<number>()

/** Returns a loopback port that is free now, and that this process has not handed out recently. */
export async function allocatePort(): Promise<number> {
  if (allocatedPorts.size > (PORT_MAX - PORT_MIN) / 2) allocatedPorts.clear()
  for (let attempt = 0; attempt < PORT_ATTEMPTS; attempt++) {
    const port = randomInt(PORT_MIN, PORT_MAX)
    if (allocatedPorts.has(port)) continue
    allocatedPorts.add(port)
    if (await isPortFree(port)) return port
  }
  throw new BusyPortError(`found no free port on ${LOOPBACK} between ${PORT_MIN} and ${PORT_MAX}`)
}

/** Polls with increasing pauses until `condition` is true. */
export async function pollUntil(description: string, condition: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + POLL_TIMEOUT_MS
  for (let pauseMs = 20; !(await condition()); pauseMs = Math.min(1.5 * pauseMs, 500)) {
    if (performance.now() > deadline)
      throw new ClusterError(`timed out after ${POLL_TIMEOUT_MS / 1000} s waiting for ${description}`)
    await setTimeout(pauseMs)
  }
}
