/**
 * Runs jobs in a child process, so that a job can print, crash or exhaust memory without harming the worker.
 *
 * A module cannot be unloaded, so each `check` gets a fresh process. Histories share one, until its memory limit or a
 * file of the user's specification changes.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isModelFile, modelFiles } from '../../runner/loading/index.js'
import { optionTypes } from '../../runner/options/index.js'
import { fileFingerprint } from '../../runner/platform/internal.js'
import { TIMER_MAX_MS } from '../../runner/workers/index.js'
import { type BatchJob, errorLine } from './job.js'

/** Time beyond twice its limit after which a job counts as hung. It covers the start on a busy machine. */
const HANG_GRACE_MS = 30_000

interface HostProcess {
  readonly child: ChildProcess
  /** Jobs with the same settings may share the process. */
  readonly settings: string
  /** The specification and its imports, and their state when the process started. */
  readonly files: readonly string[]
  readonly stamp: string
}

export class JobHost {
  readonly #program: URL
  #process: HostProcess | undefined

  /** `program` answers each job that it is sent with one line. */
  constructor(program: URL) {
    this.#program = program
  }

  /** Resolves with the line that answers the job. One job runs at a time. */
  async run(job: BatchJob): Promise<string> {
    const isShared = job.command !== 'check'
    if (!isShared) this.stop()
    const child = await this.#processFor(job)
    const line = await requestAnswer(child, job)
    if (!isShared || child.killed) this.stop()
    return line
  }

  /** Kills the process, even inside user code. */
  stop(): void {
    this.#process?.child.kill('SIGKILL')
    this.#process = undefined
  }

  async #processFor({ command, files: paths, options = {} }: BatchJob): Promise<ChildProcess> {
    const model = optionTypes.path.parse(options.model)
    const specification = model !== undefined && isModelFile(model) ? resolve(model) : undefined
    // Other jobs run in threads, to which the API applies the limit.
    const heap = command === 'check' || paths !== undefined ? undefined : optionTypes.memory.parse(options.memoryLimit)
    const settings = JSON.stringify([specification, heap])
    const known = this.#process
    if (known?.child.connected && known.settings === settings && known.stamp === stampOf(known.files))
      return known.child
    this.stop()
    const files = specification === undefined ? [] : await modelFiles([specification])
    const limit = heap === undefined ? [] : [`--max-old-space-size=${Math.round(heap / 2 ** 20)}`]
    const child = fork(fileURLToPath(this.#program), {
      stdio: ['ignore', 2, 2, 'ipc'],
      serialization: 'advanced',
      execArgv: [...process.execArgv, ...limit],
    })
    this.#process = { child, settings, files, stamp: stampOf(files) }
    return child
  }
}

function requestAnswer(child: ChildProcess, job: BatchJob): Promise<string> {
  return new Promise((settle) => {
    const finish = (line: string): void => {
      clearTimeout(watchdog)
      child.off('message', onMessage).off('exit', onExit).off('error', onError)
      settle(line)
    }
    const crash = (message: string): void => {
      child.on('error', () => {}).kill('SIGKILL')
      finish(errorLine(job.id, 'crash', message))
    }
    // A dependency of a model may send messages of its own.
    const prefix = `{"id":${JSON.stringify(job.id)},`
    const onMessage = (line: unknown): void => {
      if (typeof line === 'string' && line.startsWith(prefix)) finish(line)
    }
    const onExit = (code: number | null, signal: string | null): void => {
      const hint = signal === 'SIGABRT' || signal === 'SIGKILL' ? ', probably out of memory' : ''
      crash(`the job's process ended with ${signal ?? `exit code ${code}`} before it had a result${hint}`)
    }
    const onError = (error: Error): void => crash(`the job's process failed: ${error.message}`)
    const hangMs = 2 * timeLimitOf(job) + HANG_GRACE_MS
    const watchdog =
      hangMs > TIMER_MAX_MS ? undefined : setTimeout(() => crash('the job did not stop at its time limit'), hangMs)
    child.on('message', onMessage).on('exit', onExit).on('error', onError)
    try {
      child.send(job)
    } catch (error) {
      finish(errorLine(job.id, 'input', `the job cannot be passed on: ${(error as Error).message}`))
    }
  })
}

const timeLimitOf = ({ options }: BatchJob): number => optionTypes.duration.parse(options?.timeLimit) ?? Infinity

const stampOf = (files: readonly string[]): string => files.map(fileFingerprint).join()
