/**
 * Finds the modules that the bundler misses because their names are computed: the driver that an ORM loads for its dialect,
 * and a file whose path starts from `__dirname`.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { posix, resolve } from 'node:path'
import type { Metafile } from 'esbuild'
import type { BuildInputs } from '../../../runner/compiler/index.js'
import type { Aliases } from './aliases.js'
import { type ModulePaths, moduleStartsOf, packageFolderOf } from './module-paths.js'

/** What to bundle for each name that a program may pass to `require`. */
export type ComputedImports = Readonly<Record<string, string>>

/** `require(__dirname + '/a')`, which the bundler folds into one string, the same as a template, and `require(path.join(__dirname, 'a'))`. */
const LOCATED_REQUIRE =
  /(?<![\w$.])require\((?:[\w$.]+\.(?:join|resolve)\()?(?:`\$\{)?["`]__faultline_dirname__(?:"\})?([^"`$]*["`](?:(?:,| \+) "[^"]*")*)\)/g
const COMPUTED_REQUIRE = /(?<![\w$.])require\([\w$]/
/** These are peers of a package's command line. They are larger than most services, and a bundle is compiled already. */
const COMPILERS = ['typescript', 'ts-node', 'tsx', '@swc/core', '@babel/core']

function dependenciesOf(manifest: string): { peers: string[]; own: string[] } {
  try {
    const { peerDependencies, peerDependenciesMeta, dependencies } = JSON.parse(readFileSync(manifest, 'utf8'))
    return {
      peers: Object.keys({ ...peerDependencies, ...peerDependenciesMeta }),
      own: Object.keys({ ...dependencies }),
    }
  } catch {
    return { peers: [], own: [] }
  }
}

function resolveFrom(importer: string, name: string, inputs: BuildInputs): string | undefined {
  inputs.addImport(name, importer)
  try {
    const found = createRequire(importer).resolve(name)
    return found === name ? undefined : found
  } catch {
    return undefined
  }
}

/**
 * The dependencies that the bundled `code` of the package in `loader` quotes, and its installed peer dependencies unless it
 * imports them by name. The rest usually serve only its command line.
 */
function dependencyImportsOf(
  loader: string,
  code: string,
  modules: Metafile['inputs'],
  folder: string,
  aliased: readonly string[],
  inputs: BuildInputs,
): [string, string][] {
  const imports = Object.entries(modules).flatMap(([file, module]) =>
    file.startsWith(`${loader}/`) ? module.imports : [],
  )
  const manifest = resolve(folder, loader, 'package.json')
  const { peers, own } = dependenciesOf(manifest)
  const quoted = [...own, ...peers].filter((name) => code.includes(`"${name}"`))
  return [...new Set([...quoted, ...peers.filter((name) => !COMPILERS.includes(name))])].flatMap((name) => {
    const bundled = imports.find(
      ({ original, kind, external }) => original === name && kind === 'require-call' && !external,
    )
    if (bundled !== undefined && quoted.includes(name)) return [[name, resolve(folder, bundled.path)]]
    if (imports.some(({ original, path }) => `${original ?? path}/`.startsWith(`${name}/`))) return []
    // By name, the program shares the module and its alias. In a workspace, only the loader may be able to see it.
    const [shared, nested] = [resolve(folder, 'program.js'), manifest].map((from) => resolveFrom(from, name, inputs))
    const isShared = shared !== undefined && (shared === nested || peers.includes(name))
    const target = isShared || (nested !== undefined && aliased.includes(name)) ? name : nested
    return target === undefined ? [] : [[name, target]]
  })
}

function locatedImportsOf(
  file: string,
  text: string,
  folder: string,
  paths: ModulePaths,
  inputs: BuildInputs,
): [string, string][] {
  return [...text.matchAll(LOCATED_REQUIRE)].flatMap(([, rest]) => {
    const path = `./${rest!.replace(/["`], "/g, '/').replace(/["`]( \+ ")?/g, '')}`
    const target = resolveFrom(resolve(folder, file), posix.normalize(path).replace(/^(?!\.\.\/)/, './'), inputs)
    return target === undefined ? [] : [[posix.join(posix.dirname(paths.pathOf(file)), path), target]]
  })
}

/** The bundled code of each module. */
export function moduleTextsOf(code: string, modules: Metafile['inputs']): (readonly [file: string, text: string])[] {
  const lines = code.split('\n')
  return moduleStartsOf(code, Object.keys(modules)).map(
    ([start, file], i, starts) => [file, lines.slice(start, starts[i + 1]?.[0]).join('\n')] as const,
  )
}

export function findComputedImports(
  texts: ReturnType<typeof moduleTextsOf>,
  modules: Metafile['inputs'],
  folder: string,
  paths: ModulePaths,
  aliased: readonly string[],
  inputs: BuildInputs,
): ComputedImports {
  const loaders = texts.flatMap(([file, text]) => (COMPUTED_REQUIRE.test(text) ? (packageFolderOf(file) ?? []) : []))
  const codeOf = (loader: string) =>
    texts.flatMap(([file, text]) => (packageFolderOf(file) === loader ? text : [])).join('')
  return Object.fromEntries([
    ...[...new Set(loaders)].flatMap((loader) =>
      dependencyImportsOf(loader, codeOf(loader), modules, folder, aliased, inputs),
    ),
    ...texts.flatMap(([file, text]) => locatedImportsOf(file, text, folder, paths, inputs)),
  ])
}

/** An entry file that offers the modules to the sandbox's `require`, and then stands for the program. */
export function entryWithImports(entry: string, imports: ComputedImports): string {
  const loaders = Object.entries(imports).map(
    ([name, target]) => `${JSON.stringify(name)}: () => require(${JSON.stringify(target)})`,
  )
  return `module.provideImports({ ${loaders.join(', ')} }); module.exports = require(${JSON.stringify(`./${entry}`)})`
}

/**
 * The same for a program with a top-level `await`, which cannot be required. The modules are offered by an import, which
 * runs first. That import has no folder, so it reaches them through aliases.
 */
export function moduleWithImports(entry: string, imports: ComputedImports, given: Aliases) {
  const entries = Object.entries(imports)
  const loaders = entries.map(([name], i) => `${JSON.stringify(name)}: () => require("faultline-import-${i}")`)
  const offer = `data:text/javascript,${encodeURIComponent(`export {}; module.provideImports({ ${loaders.join(', ')} })`)}`
  return {
    contents: `import "faultline-imports"; export * from ${JSON.stringify(`./${entry}`)}`,
    alias: {
      'faultline-imports': offer,
      ...Object.fromEntries(entries.map(([, target], i) => [`faultline-import-${i}`, given[target] ?? target])),
    },
  }
}
