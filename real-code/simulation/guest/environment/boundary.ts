/**
 * The contract between the sandbox and the script inside its context. Objects of the host never reach the program:
 * they would fail `instanceof`, and a host function used as a promise reaction would run on the host's microtask queue.
 */

import type { Encoded } from './codec.js'

export interface ProgramLine {
  /** Relative to the folder of the program's entry file, with forward slashes. */
  readonly file: string
  readonly line: number
}

/** An attempt to use something that is not simulated. */
export interface Refusal {
  readonly message: string
  /** The module that the program used, such as `fs`, if any. */
  readonly module: string | undefined
  /** Whether the program used an API that the sandbox lacks, so that replacing the caller helps. */
  readonly isUnsimulated?: boolean
  /** Whether the program was loading or choosing a native binary. */
  readonly isNative?: boolean
  /** Whether `module` is missing only because the bundler did not see its name. */
  readonly isUnbundled?: boolean
  /** The program's frames, innermost first. */
  readonly frames: readonly ProgramLine[]
}

export type ModuleFactory = (module: { exports: unknown }, require: (id: string) => unknown) => void

/**
 * - `missing`, `missing-esm`: not installed, and loaded with `require` or with `import`.
 * - `ambiguous`: Node finds it from some importer, but it is not in the bundle.
 * - `computed`: a name that the bundler did not see.
 */
export type ImportKind = 'builtin' | 'native' | 'missing' | 'missing-esm' | 'ambiguous' | 'computed'

/** `bytes` is Latin-1 text. */
export type FileEntry = (
  | { readonly kind: 'file'; readonly bytes: string }
  /** A folder without `names` cannot be listed. */
  | { readonly kind: 'folder'; readonly names?: readonly string[] }
  | { readonly kind: 'missing' }
) & {
  /** Whether it belongs to the user's project, and not to a package. */
  readonly isOwn?: true
}

/** Why a path that cannot be read cannot be reported as absent either. */
export interface FileObstacle {
  readonly reason: string
  /** What to do, unless that is to replace `fs`. */
  readonly advice?: string
  /** Whether packages read the file to choose a native binary. */
  readonly isNative?: boolean
}

export interface NativeCall {
  readonly member: string
  readonly args: readonly Encoded[]
  readonly hasCallback: boolean
  /** Determines the salt, for a function that may make one. */
  readonly seed?: string
}

export type NativeResult =
  | { readonly refusal: string }
  | ({ readonly timing: 'now' | 'promise' | 'callback' } & ({ readonly value: Encoded } | { readonly error: Encoded }))

/** Takes a `NativeCall` and returns a `NativeResult`, both as JSON text. Without a call, it describes the exports. */
export type NativePackage = (call: string | undefined) => string

export interface Host {
  readonly program: ModuleFactory
  readonly sharedModules: boolean
  /** The path of the entry file, if the program is a process. */
  readonly mainPath: string | undefined
  /** The initial `process.env`, as JSON text. */
  readonly variables: string
  /** Whether the program's code names `RegExp.$1` or one of its relatives. */
  readonly usesLegacyRegExp: boolean
  /** Whether the environment's own code has a regular expression with this source. */
  isEnvironmentPattern(source: string): boolean
  /** Returns the compiled code of a file in library/, by its name without extension. */
  libraryPart(name: string): ModuleFactory
  /** Returns one of Node's own modules, for the library to wrap its pure functions. */
  builtin(name: string): unknown
  /**
   * Returns the compiled source of one of Node's own modules, if it has that module. The function takes `exports` and
   * `primordials`, and then the other variables that Node gives to a module of its kind.
   */
  nodeSource(id: string): ((exports: object, primordials: object, ...others: unknown[]) => void) | undefined
  /** The names of the classes that Node adds to the globals of the language. */
  readonly globalClassNames: readonly string[]
  /** Returns a global of the host. Reading one may load a large part of Node. */
  global(name: string): unknown
  /** Runs an action that calls a deprecated function of Node, whose warning would end up in the report. */
  withoutDeprecationWarnings<T>(action: () => T): T
  structuredClone(value: unknown, options: unknown): unknown
  /** `callers` returns the program's frames. */
  classifyImport(id: string, callers: () => readonly ProgramLine[]): ImportKind
  /** Returns the password hasher that `id` names, if any. */
  findHasher(id: string, callers: () => readonly ProgramLine[]): NativePackage | undefined
  /**
   * Returns the name under which the bundle offers the file of the project that `id` names, if there is such a file. If the
   * bundle lacks it, the refusal that follows makes the host add it.
   */
  findProjectModule(id: string, callers: () => readonly ProgramLine[]): string | undefined
  /** `frames` are those of the caller. */
  probeFile(path: string, frames: readonly ProgramLine[]): FileObstacle | undefined
  /** Returns `undefined` for a path outside the bundled packages that is withheld or not found. */
  readFile(path: string): FileEntry | undefined
  /** Whether the package in this folder keeps a pool of connections. */
  isPool(folder: string): boolean
  /** Records that the program read an environment variable that is not set, or without a name, that it listed them. */
  noteUnsetVariable(name: string | undefined): void
  /** Adds a sentence to the notes of the result. */
  noteAssumption(sentence: string): void
  /** Maps a one-based position in the bundled program to its source. */
  locate(line: number, column: number): ProgramLine | undefined
  /** The absolute path in the sandbox for the `file` of a `ProgramLine`. */
  pathOf(file: string): string
  /** Fails the current step, whatever the program does next. */
  refuse(refusal: Refusal): void
}

export interface PromiseHookSet {
  init(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void
  before(promise: Promise<unknown>): void
  settled(promise: Promise<unknown>): void
}

/** A running node. Opaque to the host. */
export interface NodeInstance {
  readonly isNodeInstance: true
}

export interface Guest {
  readonly promiseHooks: PromiseHookSet
  create(): NodeInstance
  /** Refuses the step at the program's current line, and throws into the program. */
  refuse(message: string): never
  enter(instance: NodeInstance): void
  begin(input: string): void
  /** Runs the work that follows a microtask checkpoint. Returns whether another checkpoint is needed. */
  resume(): boolean
  end(): string
  /** Undoes the node's changes to the built-ins. Returns the name of a built-in for which that is impossible. */
  leave(): string | undefined
}

/** The global function through which the bundled program passes the operand of `for await` or an async `yield*`. */
export const DELEGATE_GLOBAL = '__delegate'

/** The global function to which the bundled program passes each value that a `catch` clause receives. */
export const CAUGHT_GLOBAL = '__caught'

/** The global function that makes the `import.meta` of a bundled module, from its URL and whether it is the main module. */
export const IMPORT_META_GLOBAL = '__importMeta'

export const PROGRAM_FILE = 'faultline:program'

/** The project's folder. Its ancestors stand for the real ones, so that `..` reaches the other packages of a workspace. */
export const PROJECT_MOUNT = '/_/_/_/_/_'
