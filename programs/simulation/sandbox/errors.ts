/** The errors of the sandbox, and the explanation of a refusal. */
import type { Metafile } from 'esbuild'
import type { Refusal } from '../guest/environment/boundary.js'

/** The program cannot be simulated. The message gives the cause and the fix. */
export class SandboxError extends Error {
  override readonly name = 'SandboxError'
}

/** The program can be simulated, but the check cannot go on. The verdict is `unknown`. */
export class InconclusiveError extends SandboxError {}

/** This machine lacks a tool for one of the program's steps. */
export class MissingToolError extends InconclusiveError {}

/** The shortest import chain from `entry` to each file, nearest files first. */
function importChains(entry: string, modules: Metafile['inputs']): Map<string, string[]> {
  const chains = new Map([[entry, [entry]]])
  for (const [file, chain] of chains)
    for (const { path, external } of modules[file]?.imports ?? [])
      if (!external && !chains.has(path)) chains.set(path, [...chain, path])
  return chains
}

/** Native packages that have a replacement in JavaScript with the same interface. */
const PORTABLE_PACKAGES: Readonly<Record<string, string>> = { bcrypt: 'bcryptjs' }

const withoutFolder = (file: string): string => file.replace(/.*node_modules\//, '')

const ADDON_LOADER = /node_modules\/(@mapbox\/)?(node-pre-gyp|node-gyp-build|bindings)\//

const packageOf = (file: string): string | undefined => /.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(file)?.[1]

/** The name by which the chain imports its last package. Replacing an earlier one would remove code under test. */
function lastPackageOf(chain: readonly string[], modules: Metafile['inputs']): string | undefined {
  const name = packageOf(chain.at(-1)!)
  if (name === undefined) return undefined
  const first = chain.findLastIndex((file) => packageOf(file) !== name) + 1
  const written = modules[chain[first - 1]!]?.imports.find(({ path }) => path === chain[first])?.original
  return written?.startsWith(name) ? written : name
}

export function explainRefusal(refusal: Refusal, entry: string, modules: Metafile['inputs']) {
  const { message, module, frames, isUnsimulated } = refusal
  const site = frames.find(({ file }) => !file.includes('node_modules/')) ?? frames[0]
  const headline = site === undefined ? message : `${message} (at ${withoutFolder(site.file)}:${site.line})`
  if (!isUnsimulated) return headline
  const chains = importChains(entry, modules)
  const importsModule = (file: string) =>
    modules[file]?.imports.some(({ path, external }) => external && path.replace(/^node:/, '') === module)
  const onStack = frames.map(({ file }) => file)
  const importer = [...onStack, ...chains.keys()].find(importsModule) ?? onStack[0] ?? entry
  const whole = chains.get(importer) ?? [importer]
  // Blame the package that called the add-on loader: several packages share the loader, so aliasing it would not help.
  const caller = onStack.find((file) => !ADDON_LOADER.test(file))
  const chain = (ADDON_LOADER.test(importer) && chains.get(caller!)) || whole
  const portable = chain.map(packageOf).find((each) => each !== undefined && Object.hasOwn(PORTABLE_PACKAGES, each))
  const name = portable ?? lastPackageOf(chain, modules) ?? module
  if (name === undefined) return headline
  return [
    headline,
    `Import chain: ${[...chain.map(withoutFolder), ...(module === undefined ? [] : [module])].join(' > ')}`,
    portable === undefined
      ? `Replace it with a fake in the options of the simulation: alias: { '${name}': './fake.ts' }`
      : `Install ${PORTABLE_PACKAGES[name]}, and name it in the options of the simulation: alias: { ${name}: '${PORTABLE_PACKAGES[name]}' }`,
  ].join('\n')
}
