/** The bundled programs of a simulation: the one that its roles share, and one for each entry file. */
import { hash } from 'node:crypto'
import { realpathSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { ModelError } from '../../kernel/index.js'
import { isFilePath } from './sandbox/aliases.js'
import { Sandbox } from './sandbox/sandbox.js'
import type { ErasedOptions, SimulationScenario } from './scenario.js'

/** The characters of code up to which a process counts as small. */
const SMALL_CODE_LENGTH = 500_000

export class ProgramSandboxes {
  readonly byRole = new Map<string, Sandbox>()
  /** The folder of the program, or else of the file that calls `simulation`. Aliases and source lines start from it. */
  readonly sourceFolder: string
  readonly firstPath: string
  private readonly shared: Sandbox | undefined

  constructor(
    private readonly options: ErasedOptions,
    private readonly scenario: SimulationScenario,
    callingFile: string | undefined,
  ) {
    const { name, file, alias, env, sharedModules } = options
    const base = resolve(callingFile === undefined ? '.' : dirname(callingFile))
    const pathOf = (given: typeof file) => {
      const address = typeof given === 'string' ? given : given?.href
      if (typeof address !== 'string')
        throw new ModelError(name, `expected file to be the URL or the path of the program, got ${String(given)}`)
      return address.startsWith('file:') ? fileURLToPath(address) : resolve(base, address)
    }
    const [firstService] = scenario.processes.values()
    const needsFile = file !== undefined || scenario.programRoles.length > 0 || firstService === undefined
    this.firstPath = pathOf(needsFile ? file : firstService.entry)
    this.shared = needsFile ? new Sandbox(this.firstPath, { alias, env, sharedModules }) : undefined
    this.sourceFolder = this.shared?.bundle.folder ?? realpathSync(base)
    for (const role of scenario.programRoles) this.byRole.set(role, this.shared!)
    const rebased = Object.entries(alias ?? {}).map(([id, to]) => [
      id,
      isFilePath(to) ? resolve(this.sourceFolder, to) : to,
    ])
    for (const [role, service] of scenario.processes) {
      const own = { alias: Object.fromEntries(rebased), env: (env ?? service.env) && { ...env, ...service.env } }
      this.byRole.set(role, new Sandbox(pathOf(service.entry), { ...own, isMain: true }))
    }
  }

  recordSources(): void {
    for (const sandbox of new Set([this.shared, ...this.byRole.values()])) sandbox?.recordSources()
  }

  /** Judged by the size of the code, since a measured time would make results depend on the machine. */
  startCost(): number {
    const lengths = Array.from(this.scenario.processes.keys(), (role) => this.byRole.get(role)!.bundle.code.length)
    return Math.ceil(Math.max(1, ...lengths) / SMALL_CODE_LENGTH)
  }

  digest(): string {
    const { hosts } = this.options
    const services = Array.from(this.scenario.processes, ([role, { port }]) => [
      role,
      port,
      this.byRole.get(role)!.digest(),
    ])
    if (services.length === 0 && hosts === undefined) return this.shared!.digest()
    return hash('sha256', JSON.stringify([this.shared?.digest(), services, hosts]))
  }

  formerDigest(): string | undefined {
    return this.scenario.processes.size === 0 && this.options.hosts === undefined
      ? this.shared!.formerDigest()
      : undefined
  }
}
