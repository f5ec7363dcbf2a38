/**
 * Lists the files that an executor needs: Faultline, the user's model, and what they import. The archive mirrors their
 * absolute paths and symbolic links, so imports resolve there as they do here, under any package manager.
 */
import { existsSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'esbuild'
import { findTsconfig, isInNodeModules, readJsonObject } from '../../runner/compiler/index.js'
import type { ProgramSources } from '../../runner/loading/internal.js'
import { IMPORT_SCAN } from '../../runner/loading/internal.js'
import { findInAncestors, PACKAGE, UsageError } from '../../runner/platform/index.js'

export interface Bundle {
  /** Absolute paths without symbolic links. */
  readonly files: readonly string[]
  /** Each link, and its target relative to the link's folder. */
  readonly links: readonly (readonly [string, string])[]
  readonly main: string
  /** The platforms whose esbuild binary is included, such as `linux-x64`. Loading a model file needs one. */
  readonly compilers: readonly string[]
}

interface PackageManifest {
  readonly name?: string
  readonly dependencies?: object
  readonly optionalDependencies?: object
  readonly peerDependencies?: object
}

/** Hidden files, such as `.env` and `.npmrc`, type declarations, and nested packages, which are added by name. */
const NOT_SHIPPED = /^\.|\.d\.[cm]?ts$|^node_modules$/

/** `includes` are files and folders that a model reads without importing them, and `programs` those that it simulates. */
export async function bundleOf(
  models: readonly string[],
  includes: readonly string[],
  programs: readonly ProgramSources[],
): Promise<Bundle> {
  const contents = new BundleContents()
  const root = realpathSync(dirname(fileURLToPath(PACKAGE)))
  contents.addPackage(root)
  for (const path of [...models, ...includes])
    if (!existsSync(path)) throw new UsageError(`expected a file to ship, got ${path}: there is no such file`)
  for (const path of includes) contents.addTree(resolve(path))
  for (const model of models) contents.follow(resolve(model))
  // A long-lived process may have loaded programs that have since been deleted.
  const existing = programs.filter(({ entry }) => existsSync(entry))
  const sources = [...models, ...existing.flatMap((program) => contents.addProgram(program))]
  if (sources.length > 0) await traceImports(sources, contents)
  const files = [...contents.files].sort()
  const compilers = files.flatMap((file) => /\/@esbuild\/([^/]+)\/package\.json$/.exec(file)?.[1] ?? [])
  return { files, links: [...contents.links], main: join(root, 'dist/cli/main.js'), compilers }
}

class BundleContents {
  readonly files = new Set<string>()
  readonly links = new Map<string, string>()
  readonly #folders = new Set<string>()

  /** Records the symbolic links on the way to an existing path, and returns the real path. */
  follow(path: string): string {
    if (dirname(path) === path) return path
    const direct = join(this.follow(dirname(path)), basename(path))
    if (!lstatSync(direct).isSymbolicLink()) return direct
    const target = realpathSync(direct)
    this.links.set(direct, relative(dirname(direct), target) || '.')
    return target
  }

  addTree(path: string): void {
    const real = this.follow(path)
    if (statSync(real).isFile()) this.files.add(real)
    if (!statSync(real).isDirectory() || this.#folders.has(real)) return
    this.#folders.add(real)
    for (const entry of readdirSync(real, { withFileTypes: true })) {
      const child = join(real, entry.name)
      if (NOT_SHIPPED.test(entry.name)) continue
      if (entry.isFile()) this.files.add(child)
      else if (existsSync(child)) this.addTree(child)
    }
  }

  addPackage(folder: string): void {
    const manifestFile = join(folder, 'package.json')
    if (this.#folders.has(manifestFile) || !existsSync(manifestFile)) return
    this.#folders.add(manifestFile)
    this.files.add(manifestFile)
    const { name, dependencies, optionalDependencies, peerDependencies } = readJsonObject<PackageManifest>(manifestFile)
    // Faultline may be a checkout. Its peer dependency serves only the Vitest adapter.
    const isFaultline = name === 'faultline'
    this.addTree(isFaultline ? join(folder, 'dist') : folder)
    const needed = { ...dependencies, ...optionalDependencies, ...(isFaultline ? {} : peerDependencies) }
    for (const dependency of Object.keys(needed)) {
      const found = findUp(folder, join('node_modules', dependency))
      if (found !== undefined) this.addPackage(this.follow(found))
    }
  }

  /** Adds a source file, and the files that determine how it is compiled and how its imports resolve. */
  addSource(file: string): void {
    this.addTree(file)
    const manifest = findUp(dirname(file), 'package.json')
    if (manifest !== undefined) this.addTree(manifest)
    const config = findTsconfig(file)
    if (config === undefined) return
    for (const source of config.sources) this.addTree(source)
    // The defaults depend on the version of TypeScript, and only decorator metadata needs the compiler itself.
    const typescript = findUp(dirname(file), 'node_modules/typescript/package.json')
    if (typescript === undefined) return
    if (config.options.emitDecoratorMetadata) this.addPackage(this.follow(dirname(typescript)))
    else this.addTree(typescript)
  }

  /** Adds a simulated program. Returns its local sources, whose imports may lead through symbolic links. */
  addProgram({ entry, files, aliases }: ProgramSources): string[] {
    const real = this.follow(entry)
    const existing = files.filter((file) => existsSync(file))
    for (const file of existing) this.addSource(file)
    for (const alias of aliases) {
      const name = packageNameOf(alias)
      const found = name === undefined ? undefined : findUp(dirname(real), join('node_modules', name))
      const folder = found === undefined ? undefined : this.follow(found)
      if (folder !== undefined && isInNodeModules(folder)) this.addPackage(folder)
    }
    return existing.filter((file) => file === real || !isInNodeModules(file))
  }
}

const packageNameOf = (specifier: string): string | undefined => /^(@[^/]+\/)?[^./#][^/]*/.exec(specifier)?.[0]

const findUp = (folder: string, name: string) => findInAncestors(folder, name, existsSync)

/**
 * An installed package is shipped whole, because it may load its files in any way. A linked package is the user's own
 * folder, so only its imported files are.
 */
async function traceImports(models: readonly string[], contents: BundleContents): Promise<void> {
  const { build } = await import('esbuild')
  const { projectPlugin } = await import('../../runner/compiler/index.js')
  const tracer: Plugin = {
    name: 'tracer',
    setup({ onResolve, onLoad, resolve: resolveImport }) {
      onResolve({ filter: /./ }, async ({ path, resolveDir, kind, importer, pluginData }) => {
        if (pluginData === tracer || kind === 'entry-point') return undefined
        if (isBuiltin(path)) return { external: true }
        const name = packageNameOf(path)
        const found = name === undefined ? undefined : findUp(resolveDir, join('node_modules', name))
        const folder = found === undefined ? undefined : contents.follow(found)
        const isInstalled = folder !== undefined && (name === 'faultline' || isInNodeModules(folder))
        if (isInstalled) contents.addPackage(folder)
        const resolved = await resolveImport(path, { resolveDir, kind, importer, pluginData: tracer })
        // The loader supplies some packages itself, and reports any other unresolved import.
        if (resolved.errors.length > 0 || resolved.external) return { external: true }
        const real = contents.follow(resolved.path)
        return isInstalled && real.startsWith(folder + sep) ? { external: true } : { path: real }
      })
      onLoad({ filter: /./, namespace: 'file' }, ({ path }) => {
        contents.addSource(path)
        return /\.[cm]?[jt]sx?$/.test(path) ? undefined : { contents: '' }
      })
    },
  }
  const entryPoints = models.map((model, i) => ({ in: realpathSync(model), out: String(i) }))
  // Like Node, prefer `main` and ignore the `module` condition. Links are followed here, to record them.
  await build({
    ...IMPORT_SCAN,
    entryPoints,
    plugins: [tracer, projectPlugin],
    mainFields: ['main'],
    conditions: [],
    preserveSymlinks: true,
  }).catch((error: Error) => {
    throw new UsageError(`the imports of ${models.join(', ')} cannot be read: ${error.message}`)
  })
}
