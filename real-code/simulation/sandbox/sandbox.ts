/**
 * Runs an async program as a synchronous function from input text to output text. The sandbox provides determinism; it
 * is not a security boundary.
 */
import { hash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
// Not a named import, which Deno would reject before `simulation` can say that it needs Node.
import v8 from 'node:v8'
import { type Context, compileFunction, constants, createContext, runInContext, Script } from 'node:vm'
import { declareSecrets, rememberSecretsInSource, secretsInEnvironment } from '../../../kernel/base/secrets/index.js'
import { recordProgram } from '../../../runner/loading/index.js'
import {
  type Guest,
  type Host,
  type ModuleFactory,
  type NodeInstance,
  PROGRAM_FILE,
  type ProgramLine,
  type Refusal,
} from '../guest/environment/boundary.js'
import { fsAliasOf } from './aliases.js'
import { bundleProgram, type ProgramBundle } from './bundle.js'
import { explainRefusal, SandboxError, UnbundledFileError } from './errors.js'
import { FileProbes } from './file-probes.js'
import { formerDigestOf } from './former-digest.js'
import { loadGuestCode } from './guest-code.js'
import { compileNodeSource, listGlobalClasses, requireBuiltin, withoutDeprecationWarnings } from './host-node.js'
import { ImportClassifier } from './import-classifier.js'
import { COUNTDOWN_DECLARATION } from './instrument.js'
import { ModulePaths } from './module-paths.js'
import { OBSERVER_DECLARATION, observeValues } from './observe-values.js'
import { isPoolPackage } from './pool-packages.js'
import { ProgramFiles } from './program-files.js'
import { RequestedFiles, requestedNameOf } from './requested-files.js'
import { STRICT_BANNER } from './sloppy-mode.js'
import { createLocator } from './source-lines.js'
import { describeEndlessStep, POLL_INTERVAL, runWithHardTimeout, StepWatchdog } from './watchdog.js'

export interface SandboxOptions {
  /** Replacements for imports: a package name, or a path from the folder of the program. */
  readonly alias?: Readonly<Record<string, string>> | undefined
  /** The initial `process.env`. If given, environment files count as absent. */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined
  /** Evaluate the program's modules once, not once for each node. */
  readonly sharedModules?: boolean | undefined
  /** Whether the program is the entry file of a process. */
  readonly isMain?: boolean | undefined
  /** The wall time allowed for one step. */
  readonly timeoutMs?: number | undefined
}

/** After any script, a context in the mode `afterEvaluate` runs its own microtasks until none is left. */
const CHECKPOINT = new Script('')
/** Also matches a computed name and destructuring. */
const LEGACY_REGEXP = /\bRegExp\)*(\.(\$|input|last|left|right)|\[)|\} = RegExp\b/

function memoized<T>(compute: (name: string) => T): (name: string) => T {
  const values = new Map<string, T>()
  return (name) => values.get(name) ?? values.set(name, compute(name)).get(name)!
}

function describeUnsetVariable(name: string | undefined): string {
  const [read, unset] =
    name === undefined ? ['all of process.env', 'no other variable is set'] : [`process.env.${name}`, 'it is not set']
  return `the program reads ${read}, and the result covers only the case that ${unset} (option env)`
}

export class Sandbox {
  /** Replaced by `include`, which makes all earlier nodes unusable. */
  bundle!: ProgramBundle
  /** Maps a position in the bundle to its source. */
  locate!: Host['locate']
  /** What the program has been told does not exist, as sentences for the result. */
  readonly absences = new Set<string>()
  /** The same for environment variables, by name. */
  readonly unsetVariables = new Map<string, string>()
  private files!: ProgramFiles
  private requests!: RequestedFiles
  /** The path of the program as the model names it. Absent in a copy. */
  private readonly source: string | undefined
  private readonly timeoutMs: number
  private readonly watchdog: StepWatchdog
  private context!: Context
  private guest!: Guest
  /** The first refusal of the current run. */
  private refusal: Refusal | undefined
  /** The module whose absence from the bundle has caused that refusal. */
  private unbundled: string | undefined
  /** Set once the context may hold leftovers of a node, after which no result can be trusted. */
  private failure: SandboxError | undefined
  private isRunning = false
  /** The node whose changes to the built-ins are in place. */
  private entered: NodeInstance | undefined

  constructor(
    program: URL | string | ProgramBundle,
    private readonly options: SandboxOptions = {},
  ) {
    const { alias = {}, isMain = false, timeoutMs = 10_000 } = options
    const source = program instanceof URL ? fileURLToPath(program) : program
    this.source = typeof source === 'string' ? resolve(source) : undefined
    declareSecrets(secretsInEnvironment(options.env ?? {}))
    this.timeoutMs = timeoutMs
    this.watchdog = new StepWatchdog(timeoutMs)
    this.load(typeof source === 'string' ? bundleProgram(source, alias, isMain) : source)
  }

  /**
   * Adds a file that the program has asked for. It runs only on request, so earlier histories keep their outputs, but
   * they must be replayed on new nodes. Throws `SandboxError` if the file cannot be bundled.
   */
  include(file: string): void {
    const { alias = {}, isMain = false } = this.options
    const adding = (files: readonly string[]) =>
      bundleProgram(this.source!, alias, isMain, [...new Set([...this.bundle.requested, file, ...files])].sort())
    const likely = this.requests.likelyWith(file)
    try {
      this.load(adding(likely))
    } catch (error) {
      if (!(error instanceof SandboxError) || likely.length === 0) throw error
      this.load(adding([]))
    }
  }

  /** Starts a new context. */
  private load(bundle: ProgramBundle): void {
    const { options } = this
    const { alias = {}, env = {}, sharedModules = false, isMain = false } = options
    const paths = new ModulePaths(bundle.folder, Object.keys(bundle.modules), alias)
    this.bundle = bundle
    for (const file of bundle.files)
      if (!file.includes('node_modules') && existsSync(file)) rememberSecretsInSource(readFileSync(file, 'utf8'))
    this.locate = createLocator(bundle.sourceMap)
    this.files ??= new ProgramFiles(paths, fsAliasOf(alias) === undefined)
    this.files.paths = paths
    this.requests = new RequestedFiles(bundle, this.files, alias)
    this.entered = undefined
    // An ordinary global object is much faster than one that forwards to a host object.
    this.context = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' })
    const fileProbes = new FileProbes(bundle, paths, options, this.absences)
    const imports = new ImportClassifier(bundle, alias, this.absences)
    runInContext(COUNTDOWN_DECLARATION, this.context)(() => this.poll())
    const { core, library } = loadGuestCode()
    const module = { exports: {} as { bootGuest(host: Host): Guest } }
    this.compile(STRICT_BANNER + core, 'faultline:core')(module, () => undefined)
    this.guest = module.exports.bootGuest({
      program: this.compile(this.bundle.code, PROGRAM_FILE),
      sharedModules,
      mainPath: isMain ? paths.pathOf(this.bundle.entry) : undefined,
      variables: JSON.stringify(env),
      usesLegacyRegExp: LEGACY_REGEXP.test(this.bundle.code),
      isEnvironmentPattern: memoized((text) =>
        [core, ...Object.values(library)].some((code) => code.includes(`/${text}/`)),
      ),
      libraryPart: memoized((name) => this.compile(STRICT_BANNER + library[name]!, `faultline:${name}`)),
      builtin: memoized(requireBuiltin),
      nodeSource: memoized((id) => compileNodeSource(id, this.context)),
      globalClassNames: listGlobalClasses(),
      global: (name) => Reflect.get(globalThis, name),
      withoutDeprecationWarnings,
      structuredClone: (value, options) => structuredClone(value, options as undefined),
      classifyImport: (id, callers) => imports.classify(id, callers),
      findHasher: (id, callers) => imports.findHasher(id, callers()),
      findProjectModule: (id, callers) => this.findProjectModule(id, callers()[0]),
      probeFile: (path, frames) => fileProbes.probe(path, frames),
      readFile: (path) => this.files.read(path),
      isPool: memoized((folder) => isPoolPackage(resolve(this.bundle.folder, folder))),
      noteUnsetVariable: (name) => {
        if (name === undefined) this.absences.add(describeUnsetVariable(name))
        else this.unsetVariables.set(name, describeUnsetVariable(name))
      },
      noteAssumption: (sentence) => void this.absences.add(sentence),
      locate: this.locate,
      pathOf: (file) => paths.pathOf(file),
      refuse: (refusal) => {
        this.refusal ??= refusal
      },
    })
  }

  /** Identifies the program by its code, its variables, and the contents of the project's files that it has read so far. */
  digest(): string {
    const { env } = this.options
    const contents = [...this.files.ownEntries.values()].flatMap((entry) => (entry.kind === 'file' ? entry.bytes : []))
    const isPlain = env === undefined && contents.length === 0
    return isPlain ? this.bundle.digest : hash('sha256', JSON.stringify([this.bundle.digest, env, contents]))
  }

  /** The digest under which the first release knew this program, if it could run it. */
  formerDigest(): string | undefined {
    const { alias = {}, env } = this.options
    return env === undefined ? formerDigestOf(this.bundle, alias) : undefined
  }

  /** Adds the files that the program has read so far to the modules that another machine needs. */
  recordSources(): void {
    const read = [...this.files.ownEntries].flatMap(([path, { kind }]) => (kind === 'file' ? path : []))
    const aliases = Object.values(this.options.alias ?? {})
    if (this.source !== undefined)
      recordProgram({ entry: this.source, files: [...this.bundle.files, ...read], aliases })
  }

  /** Returns a second sandbox for the program, in which it passes each value that it reads through `observe`. */
  observed(observe: <T>(value: T) => T): Sandbox {
    const copy = new Sandbox({ ...this.bundle, code: observeValues(this.bundle.code) }, this.options)
    runInContext(OBSERVER_DECLARATION, copy.context)(observe)
    return copy
  }

  create(): NodeInstance {
    return this.guest.create()
  }

  /**
   * Applies each input in turn, and returns the outputs. Each call has a fixed cost, so pass a whole replay at once.
   * Throws a `SandboxError` after a refusal or a timeout; `instance` is then unusable. `stays` puts off restoring the
   * built-ins, which is most of that cost, until another node runs.
   */
  run(instance: NodeInstance, inputs: readonly string[], stays = false): string[] {
    // An outer watchdog skips `finally` blocks.
    if (this.isRunning) this.failure ??= new SandboxError('an earlier step of the program was interrupted')
    if (this.failure !== undefined) throw this.failure
    this.isRunning = true
    this.refusal = undefined
    this.unbundled = undefined
    const stopHooks = v8.promiseHooks.createHook(this.guest.promiseHooks)
    const timeoutMs = 2 * this.timeoutMs
    try {
      if (!this.bundle.hasOpaqueCode) return this.runSteps(instance, inputs, stays)
      return runWithHardTimeout(() => this.runSteps(instance, inputs, stays), timeoutMs)
    } catch (error) {
      if ((error as { code?: string } | undefined)?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT')
        this.failure = new SandboxError(describeEndlessStep(`${timeoutMs} ms`))
      throw this.failure ?? this.refusalError() ?? error
    } finally {
      stopHooks()
      this.watchdog.finish()
      this.isRunning = false
    }
  }

  private runSteps(instance: NodeInstance, inputs: readonly string[], stays: boolean): string[] {
    if (this.entered !== instance) {
      this.leave()
      if (this.failure !== undefined) throw this.failure
      this.guest.enter(instance)
      this.entered = instance
    }
    const outputs = inputs.map((input) => this.step(input))
    if (!stays) this.leave()
    if (this.failure !== undefined) throw this.failure
    return outputs
  }

  private leave(): void {
    if (this.entered === undefined) return
    this.entered = undefined
    const changed = this.guest.leave()
    if (changed !== undefined)
      this.failure = new SandboxError(
        `the program froze ${changed} or replaced its prototype. All nodes share the built-ins, so a change must be ` +
          'reversible: remove it, or set sharedModules',
      )
  }

  private step(input: string): string {
    this.watchdog.reset()
    this.guest.begin(input)
    do CHECKPOINT.runInContext(this.context)
    while (this.guest.resume())
    const output = this.guest.end()
    if (this.refusal !== undefined) throw this.refusalError()
    return output
  }

  private findProjectModule(id: string, caller: ProgramLine | undefined): string | undefined {
    const file = this.requests.find(id, caller)
    if (file === undefined) return undefined
    const canInclude = this.source !== undefined && !this.bundle.requested.includes(file)
    if (canInclude && this.refusal === undefined) this.unbundled = file
    return requestedNameOf(this.bundle.folder, file)
  }

  private compile(code: string, filename: string): ModuleFactory {
    const options = { parsingContext: this.context, filename }
    try {
      return compileFunction(code, ['module', 'require'], options) as ModuleFactory
    } catch (error) {
      // The bundler puts a file without imports and exports among the ES modules, unless it is required.
      throw new SandboxError(
        `an imported file of ${this.bundle.entry} is not valid in strict mode: ${(error as Error).message}. Load it with require`,
      )
    }
  }

  /** Renews the program's countdown. Past a limit it throws each time, so that no loop or call can continue. */
  private poll(): number {
    const message = this.failure?.message ?? this.watchdog.poll()
    if (message === undefined) return POLL_INTERVAL
    try {
      return this.guest.refuse(message)
    } finally {
      // Later runs fail at once, instead of waiting for the same loop again.
      this.failure ??= this.refusalError()
    }
  }

  private refusalError(): SandboxError | undefined {
    if (this.refusal === undefined) return undefined
    const message = explainRefusal(this.refusal, this.bundle)
    return this.unbundled === undefined ? new SandboxError(message) : new UnbundledFileError(message, this.unbundled)
  }
}
