/** Lets one process at a time build the site. It uses no package, since it also guards their installation. */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'

/** @param {number} pid */
function isRunning(pid) {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/**
 * Each process announces itself with a file in `folder`, and proceeds only if it then sees no other that is running.
 * A process that was killed therefore blocks nobody.
 * @param {string} folder
 * @param {() => Promise<void>} action
 */
export async function withLock(folder, action) {
  const own = join(folder, String(process.pid))
  mkdirSync(folder, { recursive: true })
  for (;;) {
    writeFileSync(own, '')
    for (const pid of readdirSync(folder)) if (!isRunning(Number(pid))) rmSync(join(folder, pid), { force: true })
    if (readdirSync(folder).length === 1) break
    rmSync(own, { force: true })
    await setTimeout(100 + 400 * Math.random())
  }
  try {
    await action()
  } finally {
    rmSync(own, { force: true })
  }
}
