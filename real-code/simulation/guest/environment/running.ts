/** The state that the environment keeps about the host and the running node. */
import type { Host } from './boundary.js'
import type { BuiltInChange } from './built-ins.js'
import type { NodePort } from './port.js'

export type ProgramExports = Record<string, unknown>

/** The loaded code of one node, or of all nodes if they share their modules. */
export interface ModuleScope {
  /** A promise while a top-level `await` is pending. */
  program: ProgramExports | Promise<ProgramExports> | undefined
  /** Loads the bundled modules that the program asks for by a computed name. */
  imports?: Readonly<Record<string, () => unknown>>
  /** The exports of library parts by `./name.js`, and of `node:` modules by name. */
  readonly modules: Map<string, unknown>
  /** The value of `process.env.TZ`. */
  timeZone: string | undefined
  /** The changes that this code made to the global object and the built-ins. */
  changes: readonly BuiltInChange[]
}

/** The store of each `AsyncLocalStorage`. */
export type AsyncContext = ReadonlyMap<object, unknown> | undefined

export const running = {
  host: undefined,
  node: undefined,
  scope: undefined,
  context: undefined,
  fileUses: new Map(),
} as unknown as {
  host: Host
  node: NodePort
  scope: ModuleScope
  context: AsyncContext
  /** Whether any node reads or writes a file, by path. */
  fileUses: Map<string, 'reads' | 'writes'>
}

/** Returns a getter for a value that each node creates on first use, even if modules are shared. */
export function perNode<T>(create: () => T): () => T {
  const values = new WeakMap<NodePort, T>()
  return () => {
    if (!values.has(running.node)) values.set(running.node, create())
    return values.get(running.node)!
  }
}
