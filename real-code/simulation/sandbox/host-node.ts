/** What the sandbox takes from the Node that runs it: its modules, their source, and the names of its globals. */
import { createRequire } from 'node:module'
import { type Context, compileFunction } from 'node:vm'
import { PACKAGE } from '../../../runner/platform/index.js'
import { DELEGATE_GLOBAL, type Host } from '../guest/environment/boundary.js'

const require = createRequire(PACKAGE)

/** The files in which Node defines its globals. */
const BOOTSTRAP = /^internal\/(bootstrap\/web\/|process\/pre_execution$)/
/** Node's style puts the head of such a loop on a line of its own. */
const FOR_AWAIT = /^( *for await \(.+? of )(.+)(\) \{)$/gm

let sources: Readonly<Record<string, string>> | undefined

export function withoutDeprecationWarnings<T>(action: () => T): T {
  if (process.noDeprecation) return action()
  process.noDeprecation = true
  try {
    return action()
  } finally {
    delete process.noDeprecation
  }
}

export const requireBuiltin = (name: string): unknown => withoutDeprecationWarnings(() => require(`node:${name}`))

/** No other API gives the source of Node's modules. */
function loadSources(): Readonly<Record<string, string>> {
  const { binding } = process as unknown as { binding(name: 'natives'): Record<string, string> }
  sources ??= withoutDeprecationWarnings(() => binding('natives'))
  return sources
}

/** A test environment or a script may have added other classes, which the program must not see. */
export function listGlobalClasses(): string[] {
  const all = loadSources()
  const bootstrap = Object.keys(all).flatMap((id) => (BOOTSTRAP.test(id) ? all[id]! : []))
  return Object.getOwnPropertyNames(globalThis).filter(
    (name) => /^[A-Z]/.test(name) && bootstrap.some((source) => source.includes(`'${name}'`)),
  )
}

export function compileNodeSource(id: string, parsingContext: Context): ReturnType<Host['nodeSource']> {
  const source = loadSources()[id]?.replace(FOR_AWAIT, `$1${DELEGATE_GLOBAL}($2)$3`)
  if (source === undefined) return undefined
  const variables = id.startsWith('internal/per_context/')
    ? ['privateSymbols', 'perIsolateSymbols']
    : ['require', 'module', 'process', 'internalBinding']
  const options = { parsingContext, filename: `faultline:node/${id}` }
  return compileFunction(source, ['exports', 'primordials', ...variables], options) as never
}
