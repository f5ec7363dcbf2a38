/**
 * The contract between the sandbox and the script inside its context. Objects of the host never reach the program:
 * they would fail `instanceof`, and a host function used as a promise reaction would run on the host's microtask queue.
 */

/** A position in one of the program's source files. */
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
  /** The program's frames, innermost first. */
  readonly frames: readonly ProgramLine[]
}

export type ModuleFactory = (module: { exports: unknown }, require: (id: string) => unknown) => void

export interface Host {
  /** Evaluates the bundled program. */
  readonly program: ModuleFactory
  readonly sharedModules: boolean
  /** Returns the compiled code of a file in library/, by its name without extension. */
  libraryPart(name: string): ModuleFactory
  /** Returns one of Node's own modules, for the library to wrap its pure functions. */
  builtin(name: string): unknown
  structuredClone(value: unknown, options: unknown): unknown
  /** `missing` is an optional dependency that is not installed. `computed` is a name that the bundler did not see. */
  classifyImport(id: string): 'builtin' | 'native' | 'missing' | 'computed'
  /** Maps a one-based position in the bundled program to its source. */
  locate(line: number, column: number): ProgramLine | undefined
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
  /** Makes `instance` the running node. */
  enter(instance: NodeInstance): void
  begin(input: string): void
  /** Runs the work that follows a microtask checkpoint. Returns whether another checkpoint is needed. */
  resume(): boolean
  end(): string
  /** Undoes the node's changes to the built-ins. Returns the name of a built-in for which that is impossible. */
  leave(): string | undefined
}

/** The global function through which the bundled program passes the operand of `yield*` in an async generator. */
export const DELEGATE_GLOBAL = '__delegate'

/** The file name of the bundled program in stack frames. */
export const PROGRAM_FILE = 'faultline:program'
