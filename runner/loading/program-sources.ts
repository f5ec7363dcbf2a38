/** Lets a protocol declare the files of the programs that it bundles. A model does not import them, but needs them to load on another machine. */
import { watchInVitest } from '../host/index.js'

export interface ProgramSources {
  /** The absolute path of the entry file as the model names it, which may contain symbolic links. */
  readonly entry: string
  /** The real paths of all bundled files. */
  readonly files: readonly string[]
  /** The packages and paths that replace imports. */
  readonly aliases: readonly string[]
}

/** Global, because a model may use its own copy of Faultline. */
const REGISTRY = Symbol.for('faultline.programSources')

function registry(): Map<string, ProgramSources> {
  const holder = globalThis as { [REGISTRY]?: Map<string, ProgramSources> }
  holder[REGISTRY] ??= new Map()
  return holder[REGISTRY]
}

export function recordProgram(sources: ProgramSources): void {
  registry().set(JSON.stringify([sources.entry, sources.aliases]), sources)
  watchInVitest(sources.files)
}

/** Returns the programs of all simulations that this thread has loaded, whether or not a suite exports them. */
export const loadedPrograms = (): ProgramSources[] => [...registry().values()]
