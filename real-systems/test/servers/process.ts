/** Starts and stops single real servers for tests, on loopback and without passwords. Independent of the test runner. */
import { rmSync } from 'node:fs'
import { LocalServer, type ServerOptions } from '../../servers/server.js'
import { Supervisor } from '../../servers/supervisor.js'
import type { ProcessOwner } from '../../servers/supervisor-protocol.js'

export { allocatePort, findProgram, pollUntil, UNPRIVILEGED } from '../../servers/host.js'
export { LOOPBACK } from '../../servers/proxy.js'

/** Shared by all tests of a process, and ended with it. */
let shared: Supervisor | undefined
const sharedSupervisor = (): Supervisor => (shared ??= new Supervisor())

export const serverOptions = (port: number, owner: ProcessOwner = {}): ServerOptions => ({
  supervisor: sharedSupervisor(),
  name: `server${port}`,
  port,
  owner,
})

/** Resolves with the trimmed standard output, and rejects on a non-zero exit code. */
export const runProgram = (
  program: string,
  args: readonly string[],
  options: ProcessOwner & { readonly cwd?: string; readonly input?: string } = {},
): Promise<string> => sharedSupervisor().run({ command: [program, ...args], cwd: process.cwd(), ...options })

/** Owns servers, including those that failed to start. */
export class ServerGroup {
  readonly #servers: LocalServer[] = []

  add<S extends LocalServer>(server: S): S {
    this.#servers.push(server)
    return server
  }

  /** Kills every server and deletes its data. */
  async dispose(): Promise<void> {
    await Promise.all(
      this.#servers.splice(0).map(async (server) => {
        await server.crash()
        rmSync(server.folder, { recursive: true, force: true, maxRetries: 3 })
      }),
    )
  }
}

export interface ConfigurableServer {
  readonly configFile: string
  /** Runs commands with the system's own client, and rejects if the server refuses one. */
  execute(commands: string): Promise<string>
}

/** The base of servers that only tests start. */
export abstract class ManagedServer extends LocalServer implements ConfigurableServer {
  abstract readonly configFile: string

  constructor(port: number, owner: ProcessOwner = {}) {
    super(serverOptions(port, owner))
  }

  abstract execute(commands: string): Promise<string>
}
