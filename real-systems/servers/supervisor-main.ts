/**
 * The supervisor process: the parent of every server of a local cluster. When its channel to Faultline closes, for
 * whatever reason, it kills them and removes their folder. That also covers `kill -9` of Faultline, which no handler
 * inside Faultline could.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { rmSync } from 'node:fs'
import { ProxyLinks } from './links.js'
import { freezeTree, listProcesses, type ProcessEntry, signalProcess } from './process-tree.js'
import type {
  ProgramAction,
  ProgramExit,
  ProgramSpec,
  SupervisorReply,
  SupervisorRequest,
} from './supervisor-protocol.js'

const LOG_TAIL_CHARS = 4_000
const STDOUT_CHARS_MAX = 1_000_000
/** Time that a crash signal gets before SIGKILL follows. */
const CRASH_GRACE_MS = 5_000

class Program {
  /** Resolves once the output pipes are closed too, which means that the descendants have exited. */
  readonly exited: Promise<ProgramExit>
  readonly #child: ChildProcessWithoutNullStreams
  readonly #root: ProcessEntry | undefined
  #log = ''
  /** The suspended processes, parents first. */
  #frozen: ProcessEntry[] = []
  #lastAction: Promise<unknown> = Promise.resolve()

  constructor(private readonly spec: ProgramSpec) {
    const { command, input = '', env, crashSignal: _, ...options } = spec
    const child = spawn(command[0], command.slice(1), { ...options, env: { ...process.env, ...env } })
    this.#child = child
    // The pid cannot have been reused yet: this process reaps its children only between callbacks.
    this.#root = child.pid === undefined ? undefined : listProcesses(child.pid)[0]
    let stdout = ''
    const append = (text: unknown): void => {
      this.#log = `${this.#log}${text}`.slice(-LOG_TAIL_CHARS)
    }
    child.on('error', append)
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', append)
    child.stdout.on('data', (text) => {
      if (stdout.length < STDOUT_CHARS_MAX) stdout += text
    })
    // The program may exit without reading its input.
    child.stdin.on('error', () => {}).end(input)
    // Suspended descendants cannot notice that their parent has died.
    child.on('exit', () => this.#signalDescendants('SIGKILL'))
    this.exited = new Promise((resolve) =>
      child.on('close', (code, signal) =>
        resolve({ code: child.pid === undefined ? null : code, signal, stdout, log: this.#log }),
      ),
    )
  }

  /** Actions run one at a time, in order. */
  perform(action: ProgramAction): Promise<unknown> {
    const result = this.#lastAction.then(() => this.#perform(action))
    this.#lastAction = result.catch(() => {})
    return result
  }

  async #perform(action: ProgramAction): Promise<unknown> {
    if (action === 'log') return this.#log
    if (action === 'pause') return this.#freeze()
    if (action === 'resume') return this.#resume()
    if (action !== 'crash') return this.#child.kill(action.signal)
    await this.#freeze().catch(() => {})
    this.#signalDescendants('SIGKILL')
    this.#child.kill(this.spec.crashSignal ?? 'SIGKILL')
    this.#child.kill('SIGCONT')
    const timer = setTimeout(() => this.#child.kill('SIGKILL'), CRASH_GRACE_MS)
    await this.exited
    return clearTimeout(timer)
  }

  /** Returns the number of suspended processes. */
  async #freeze(): Promise<number> {
    if (this.#root !== undefined && this.#frozen.length === 0)
      await freezeTree(this.#root, (entry) => this.#frozen.push(entry))
    return this.#frozen.length
  }

  #resume(): void {
    this.#signalDescendants('SIGCONT')
    this.#child.kill('SIGCONT')
    this.#frozen = []
  }

  #signalDescendants(signal: NodeJS.Signals): void {
    for (const entry of this.#frozen.slice(1).reverse()) signalProcess(entry, signal)
  }
}

const folder = process.argv[2]!
const programs = new Map<number, Program>()
const links = new ProxyLinks()
let isShuttingDown = false

async function handle(id: number, request: SupervisorRequest): Promise<unknown> {
  if (isShuttingDown) throw new Error('the local cluster was stopped')
  if ('network' in request) return links.handle(request.network)
  if ('action' in request) return programs.get(request.target)?.perform(request.action)
  const program = new Program(request.spawn)
  programs.set(id, program)
  return program.exited.finally(() => programs.delete(id))
}

async function shutDown(): Promise<void> {
  if (isShuttingDown) return
  isShuttingDown = true
  await Promise.allSettled([...programs.values()].map((program) => program.perform('crash')))
  try {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  } finally {
    process.exit()
  }
}

process.on('message', ({ id, request }: { id: number; request: SupervisorRequest }) => {
  // The callback swallows the error of a closed channel.
  const reply = (message: SupervisorReply): unknown => process.send!(message, () => {})
  handle(id, request).then(
    (result) => reply({ id, result }),
    (error: Error) => reply({ id, error: error.message }),
  )
})
for (const event of ['disconnect', 'SIGINT', 'SIGTERM', 'SIGHUP', 'uncaughtException']) process.on(event, shutDown)
// Faultline may have died while this program was loading.
if (!process.connected) await shutDown()
