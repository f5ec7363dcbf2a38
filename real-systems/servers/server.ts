/** One server process on loopback, with a private folder for its files. */
import { chownSync, mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { BusyPortError, ClusterError, withLogTail } from './errors.js'
import { allocatePort, isPortFree, pollUntil } from './host.js'
import { LOOPBACK } from './proxy.js'
import type { SupervisedProgram, Supervisor } from './supervisor.js'
import type { ProcessOwner, ProgramSpec } from './supervisor-protocol.js'

export interface ServerOptions {
  readonly supervisor: Supervisor
  /** Names the server in messages, such as `n1`. */
  readonly name: string
  readonly port: number
  readonly owner?: ProcessOwner
  /** Required of every client. It is removed from logs. */
  readonly password?: string
  /** Added to the environment of the server's process. */
  readonly env?: ProgramSpec['env'] | undefined
  /** Called if the server exits, after a successful start, without having been told to. */
  readonly onDeath?: (error: ClusterError) => void
}

interface Incarnation {
  readonly program: SupervisedProgram
  /** Resolves with the description of the exit. */
  readonly ended: Promise<ClusterError>
  isExitExpected: boolean
}

export abstract class LocalServer {
  readonly name: string
  readonly port: number
  readonly folder: string
  protected readonly crashSignal: NodeJS.Signals = 'SIGKILL'
  protected readonly stopSignal: NodeJS.Signals = 'SIGTERM'
  #running: Incarnation | undefined

  constructor(protected readonly options: ServerOptions) {
    this.name = options.name
    this.port = options.port
    this.folder = mkdtempSync(join(options.supervisor.folder, `${options.name}-`))
    this.#giveToOwner(this.folder)
  }

  protected abstract commandLine(): ProgramSpec['command']
  /** Rejects until the server accepts requests. */
  protected abstract ping(): Promise<unknown>

  protected listeningPorts(): readonly number[] {
    return [this.port]
  }

  get isRunning(): boolean {
    return this.#running !== undefined
  }

  /** Starts or restarts the server with its current files, and waits until it is ready. */
  async start(): Promise<void> {
    if (this.#running !== undefined) throw new Error(`${this.name} is already running`)
    for (const port of this.listeningPorts())
      if (!(await isPortFree(port)))
        throw new BusyPortError(`${this.name} cannot start: another program is using its port, ${LOOPBACK}:${port}`)
    const running = this.#spawn()
    await this.waitUntil('to accept requests', () => this.ping().then(() => true), running)
    running.isExitExpected = false
  }

  /** Polls `condition`, treating a rejection as false. Fails with the server's log if it exits or time runs out. */
  async waitUntil(description: string, condition: () => Promise<boolean>, running = this.#running): Promise<void> {
    if (running === undefined) throw new ClusterError(`${this.name} is not running`)
    try {
      await pollUntil(`${this.name} ${description}`, async () => {
        const isMet = await condition().catch(() => false)
        if (this.#running !== running) throw await running.ended
        return isMet
      })
    } catch (error) {
      if (this.#running !== running) throw error
      throw new ClusterError(this.#withLog((error as Error).message, String(await running.program.perform('log'))))
    }
  }

  stop(): Promise<void> {
    return this.#terminate({ signal: this.stopSignal })
  }

  /** Loses what the process has buffered. Unlike a power loss, it keeps what the operating system has buffered. */
  crash(): Promise<void> {
    return this.#terminate('crash')
  }

  /** Suspends the server and all its descendants. Resolves with their number once each of them has stopped. */
  async pause(): Promise<number> {
    return ((await this.#running?.program.perform('pause')) as number | undefined) ?? 0
  }

  async resume(): Promise<void> {
    await this.#running?.program.perform('resume')
  }

  /** Writes a file that only the server's user can read. */
  protected writePrivateFile(path: string, text: string): void {
    writeFileSync(path, text, { mode: 0o600 })
    this.#giveToOwner(path)
  }

  protected runTool(spec: Pick<ProgramSpec, 'command' | 'env' | 'input'>, timeoutMs?: number): Promise<string> {
    return this.options.supervisor.run({ ...spec, ...this.options.owner, cwd: this.folder }, timeoutMs)
  }

  #giveToOwner(path: string): void {
    const { uid, gid = -1 } = this.options.owner ?? {}
    if (uid !== undefined) chownSync(path, uid, gid)
  }

  #spawn(): Incarnation {
    const { supervisor, owner, onDeath, env = {} } = this.options
    const { folder: cwd, crashSignal } = this
    const program = supervisor.spawn({ command: this.commandLine(), ...owner, cwd, crashSignal, env })
    const ended = program.exited
      .then(
        ({ code, signal, log }) => {
          const how =
            signal !== null
              ? `was ended by ${signal}`
              : code === null
                ? 'could not be started'
                : `exited with code ${code}`
          const Failure = /address already in use/i.test(log) ? BusyPortError : ClusterError
          const summary = `server ${this.name} ${how}`
          return new Failure(this.#withLog(summary, log), summary)
        },
        (error: ClusterError) => error,
      )
      .then((error) => {
        this.#running = undefined
        if (!running.isExitExpected) onDeath?.(error)
        return error
      })
    // An exit before the server is ready is reported by `start`, not by `onDeath`.
    const running: Incarnation = { program, ended, isExitExpected: true }
    this.#running = running
    return running
  }

  async #terminate(action: 'crash' | { readonly signal: NodeJS.Signals }): Promise<void> {
    const running = this.#running
    if (running === undefined) return
    running.isExitExpected = true
    await running.program.perform(action)
    await running.ended
  }

  #withLog(message: string, log: string): string {
    const { password } = this.options
    return withLogTail(message, password === undefined ? log : log.replaceAll(password, '***'))
  }
}

const START_ATTEMPTS = 3

/** Starts a single server. Another process may take the port between its allocation and the start. */
export async function startOnFreePort<Server extends LocalServer>(
  create: (port: number) => Server | Promise<Server>,
): Promise<Server> {
  for (let attempt = 1; ; attempt++) {
    const server = await create(await allocatePort())
    try {
      await server.start()
      return server
    } catch (error) {
      if (!(error instanceof BusyPortError) || attempt === START_ATTEMPTS) throw error
    }
  }
}
