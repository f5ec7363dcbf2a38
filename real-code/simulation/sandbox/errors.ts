/** The errors of the sandbox, and the explanation of a refusal. */
import { resolve } from 'node:path'
import type { Metafile } from 'esbuild'
import type { Refusal } from '../guest/environment/boundary.js'
import { packageFolderOf, packageOf } from './module-paths.js'
import { adviceForNative, declaresNativeCode, isAddonLoader } from './native-packages.js'

/** The program cannot be simulated. The message gives the cause and the fix. */
export class SandboxError extends Error {
  override readonly name = 'SandboxError'
}

/** The program can be simulated, but the check cannot go on. The verdict is `unknown`. */
export class InconclusiveError extends SandboxError {}

/** This machine lacks a tool for one of the program's steps. */
export class MissingToolError extends InconclusiveError {}

/** The program has asked for a module that the bundle lacks. The step may be repeated with a larger bundle. */
export class UnbundledFileError extends SandboxError {
  constructor(
    message: string,
    readonly file: string,
  ) {
    super(message)
  }
}

/** The shortest import chain from `entry` to each file, nearest files first. */
function importChains(entry: string, modules: Metafile['inputs']): Map<string, string[]> {
  const chains = new Map([[entry, [entry]]])
  for (const [file, chain] of chains)
    for (const { path, external } of modules[file]?.imports ?? [])
      if (!external && !chains.has(path)) chains.set(path, [...chain, path])
  return chains
}

const withoutFolder = (file: string): string => file.replace(/.*node_modules\//, '')

/** The name by which the chain imports its last package. Replacing an earlier one would remove code under test. */
function lastPackageOf(chain: readonly string[], modules: Metafile['inputs']): string | undefined {
  const name = packageOf(chain.at(-1)!)
  if (name === undefined) return undefined
  const first = chain.findLastIndex((file) => packageOf(file) !== name) + 1
  const written = modules[chain[first - 1]!]?.imports.find(({ path }) => path === chain[first])?.original
  return written?.startsWith(name) ? written : name
}

/** The client that Prisma generates may lie anywhere in a project. */
const PRISMA_RUNTIME = /(^|\/)runtime\/(library|binary)\.m?js$/

/** The package whose native code the refusal is about. Several packages share a loader, so that is never the one. */
function nativePackageOf({ isNative, module, frames }: Refusal, folder: string): string | undefined {
  if (isNative && module !== undefined && !module.endsWith('.node') && !/\b(linux|darwin|win32)-/.test(module))
    return module
  const position = frames.findIndex(({ file }) => !isAddonLoader(file))
  const file = frames[position]?.file ?? ''
  if (isNative && PRISMA_RUNTIME.test(file)) return '@prisma/client'
  const owner = packageFolderOf(file)
  return owner !== undefined && (isNative || position > 0 || declaresNativeCode(resolve(folder, owner)))
    ? packageOf(file)
    : undefined
}

interface ImportGraph {
  readonly folder: string
  readonly entry: string
  readonly modules: Metafile['inputs']
}

export function explainRefusal(refusal: Refusal, { folder, entry, modules }: ImportGraph): string {
  const { message, module, frames, isUnsimulated, isUnbundled } = refusal
  const site = frames.find(({ file }) => !file.includes('node_modules/')) ?? frames[0]
  const headline = site === undefined ? message : `${message} (at ${withoutFolder(site.file)}:${site.line})`
  if (!isUnsimulated) return headline
  const native = nativePackageOf(refusal, folder)
  if (native !== undefined)
    return `${native} has native code, which cannot run here: ${headline}. ${adviceForNative(native)}`
  const chains = importChains(entry, modules)
  const importsModule = (file: string) =>
    modules[file]?.imports.some(({ path, external }) => external && path.replace(/^node:/, '') === module)
  const onStack = frames.map(({ file }) => file)
  const importer = [...onStack, ...chains.keys()].find(importsModule) ?? onStack[0] ?? entry
  const chain = chains.get(importer) ?? [importer]
  const name = lastPackageOf(chain, modules) ?? module
  if (name === undefined) return headline
  const addition = /^(\.|\/|file:)/.test(module ?? '') ? 'an import of that file' : `import '${module}'`
  const remedy = isUnbundled ? `Add ${addition} to your program, or else replace ${name}` : 'Replace it'
  return [
    headline,
    `Import chain: ${[...chain.map(withoutFolder), ...(module === undefined ? [] : [module])].join(' > ')}`,
    `${remedy} with a fake in the options of the simulation: alias: { '${name}': './fake.ts' }`,
  ].join('\n')
}
