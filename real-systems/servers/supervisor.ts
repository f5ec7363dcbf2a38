/** Runs programs through a supervisor process, which removes them and their folder however this process ends. */
import { type ChildProcess, fork } from 'node:child_process'
import { chmodSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { programUrl } from '../../runner/platform/index.js'
import { ClusterError, withLogTail } from './errors.js'
import { expectPosixSystem } from './host.js'
import type {
  ProgramAction,
  ProgramExit,
  ProgramSpec,
  SupervisorReply,
  SupervisorRequest,
} from './supervisor-protocol.js'

const RUN_TIMEOUT_MS = 240_000

export interface SupervisedProgram {
  readonly exited: Promise<ProgramExit>
  /** Does nothing once the program has exited. */
  perform(action: ProgramAction): Promise<unknown>
}

export class Supervisor {
  /** A new temporary folder. Other users can pass through it, because servers may run as `nobody`, but not list it. */
  readonly folder: string
  readonly #child: ChildProcess
  readonly #exited: Promise<void>
  readonly #pending = new Map<number, (reply: SupervisorReply) => void>()
  #nextId = 0
  #isDisposed = false
  #endReason: string | undefined

  constructor(parentFolder = tmpdir()) {
    expectPosixSystem()
    try {
      this.folder = mkdtempSync(join(resolve(parentFolder), 'faultline-cluster-'))
    } catch (error) {
      throw new ClusterError(
        `cannot create the cluster's folder: ${(error as Error).message}. Set TMPDIR to a writable folder`,
      )
    }
    chmodSync(this.folder, 0o711)
    this.#child = fork(fileURLToPath(programUrl('real-systems/servers/supervisor-main')), [this.folder], {
      // In a session of its own, it is spared by Ctrl-C and by signals to this process group.
      detached: true,
      cwd: '/',
      execArgv: [],
      // Excludes variables such as PGHOSTADDR and ETCD_*, which could point a program at another server.
      env: { PATH: process.env.PATH, LC_ALL: 'C' },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    this.#child.on('message', (reply: SupervisorReply) => this.#pending.get(reply.id)?.(reply))
    this.#exited = new Promise((done) => {
      const onEnd = (): void => {
        this.#endReason = this.#isDisposed
          ? 'the local cluster was stopped'
          : `the supervisor of the local cluster ended unexpectedly; if it was killed, servers may still run in ${this.folder}`
        for (const [id, settle] of this.#pending) settle({ id, error: this.#endReason })
        done()
      }
      this.#child.on('exit', onEnd).on('error', onEnd)
    })
    this.#updateReference()
  }

  spawn(spec: ProgramSpec): SupervisedProgram {
    const target = this.#nextId
    const exited = this.request({ spawn: spec }) as Promise<ProgramExit>
    return { exited, perform: (action) => this.request({ target, action }) }
  }

  /** Resolves with the trimmed standard output, and rejects unless the exit code is 0. */
  async run(spec: ProgramSpec, timeoutMs = RUN_TIMEOUT_MS): Promise<string> {
    const program = this.spawn(spec)
    const timer = setTimeout(() => program.perform('crash').catch(() => {}), timeoutMs)
    const { code, stdout, log } = await program.exited.finally(() => clearTimeout(timer))
    if (code !== 0) throw new ClusterError(withLogTail(`${basename(spec.command[0])} failed`, log))
    return stdout.trim()
  }

  /** Kills all programs and removes the folder. Pending requests reject. */
  async dispose(): Promise<void> {
    this.#isDisposed = true
    this.#updateReference()
    if (this.#child.connected) this.#child.disconnect()
    await this.#exited
    if (existsSync(this.folder)) rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 })
  }

  request(request: SupervisorRequest): Promise<unknown> {
    const id = this.#nextId++
    return new Promise((done, fail) => {
      if (this.#endReason !== undefined) return fail(new ClusterError(this.#endReason))
      this.#pending.set(id, ({ result, error }) => {
        this.#pending.delete(id)
        this.#updateReference()
        if (error === undefined) done(result)
        else fail(new ClusterError(error))
      })
      this.#updateReference()
      // If the channel is closed, the supervisor's exit rejects the request.
      this.#child.send({ id, request }, () => {})
    })
  }

  /** An idle supervisor does not keep this process alive. */
  #updateReference(): void {
    const method = this.#pending.size > 0 || this.#isDisposed ? 'ref' : 'unref'
    this.#child[method]()
    this.#child.channel?.[method]()
  }
}
