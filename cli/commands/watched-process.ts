/** The watcher's handle on the child process that makes its checks (see `watched-checks.ts`). */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout } from 'node:timers/promises'
import { ownImage } from '../../runner/platform/image/index.js'
import { arePackagesUnchanged } from '../../runner/workers/reloading/index.js'
import type { IdleNotice, WatcherRequest } from './watched-checks.js'

const WATCHER = 'FAULTLINE_WATCHER'
/** A check that does not end within this time of being cancelled counts as hanging. */
const CANCEL_TIMEOUT_MS = 1_000

/** Whether this process is one that a `WatchedProcess` has started. */
export const isWatched = (): boolean => process.env[WATCHER] === String(process.ppid)

export class WatchedProcess {
  /** Undefined once it has exited. */
  #child: ChildProcess | undefined
  /** Present while the child waits for a request. */
  #idle: IdleNotice | undefined
  /** Called when the running check ends. */
  #onEnd: (() => void) | undefined

  constructor(private readonly args: readonly string[]) {}

  /** Starts a check, in a new process if there is no fit one. `onEnd` is not called for a check that is cancelled or killed. */
  async check(onEnd: () => void): Promise<void> {
    const isFit = this.#idle !== undefined && arePackagesUnchanged(this.#idle.packageFiles)
    if (!isFit) await this.kill()
    this.#idle = undefined
    this.#onEnd = onEnd
    if (isFit) this.#send('check')
    else this.#start()
  }

  /** Ends the running check, if there is one. The process survives if it stops soon. */
  async cancel(): Promise<void> {
    if (this.#child?.connected && this.#idle === undefined) {
      const ended = new Promise<void>((settle) => {
        this.#onEnd = settle
      })
      this.#send('cancel')
      await Promise.race([ended, setTimeout(CANCEL_TIMEOUT_MS, undefined, { ref: false })])
    }
    if (this.#idle === undefined) await this.kill()
  }

  async kill(): Promise<void> {
    this.#onEnd = undefined
    if (this.#child === undefined) return
    const exited = once(this.#child, 'exit')
    this.#child.kill()
    await exited
  }

  #start(): void {
    // Only the image's loader can load a model again. Without a channel, the child makes a single check.
    const channel = ownImage === undefined ? [] : (['ipc'] as const)
    this.#child = spawn(process.execPath, [...process.execArgv, process.argv[1]!, ...this.args], {
      stdio: ['inherit', 'inherit', 'inherit', ...channel],
      env: { ...process.env, [WATCHER]: String(process.pid) },
    })
    this.#child.on('message', (notice: Partial<IdleNotice> | null) => {
      // A model may use the channel too, as a program does that reports to a process manager.
      if (notice?.packageFiles === undefined) return
      this.#idle = notice as IdleNotice
      this.#endCheck()
    })
    this.#child.once('exit', (_, signal) => {
      this.#child = undefined
      this.#idle = undefined
      if (signal === null) this.#endCheck()
    })
  }

  #endCheck(): void {
    this.#onEnd?.()
    this.#onEnd = undefined
  }

  #send(request: WatcherRequest): void {
    // It fails only if the child has just exited, which its own event reports.
    this.#child?.send(request, () => {})
  }
}
