/** Bundles a program and its dependencies into one CommonJS module. */
import { existsSync, realpathSync } from 'node:fs'
import { basename, dirname, isAbsolute, resolve } from 'node:path'
import type { BuildFailure, BuildOptions, Message, Metafile } from 'esbuild'
import { type BuildInputs, buildOnce, ProjectBundler, storedBundle } from '../../../runner/compiler/index.js'
import { recordProgram } from '../../../runner/loading/index.js'
import { reportActivity } from '../../../runner/platform/activity/index.js'
import { type Aliases, isFilePath } from './aliases.js'
import { bundleFactsOf } from './commonjs-modules.js'
import {
  type ComputedImports,
  entryWithImports,
  findComputedImports,
  moduleTextsOf,
  moduleWithImports,
} from './computed-imports.js'
import { BUILT_IN_ALIASES, withMainModule } from './entry-point.js'
import { SandboxError } from './errors.js'
import { expectInitialisedImports } from './import-cycles.js'
import { type InstrumentedCode, instrument } from './instrument.js'
import { LOCATION_MARKERS, ModulePaths, moduleStartsOf } from './module-paths.js'
import { requestedNameOf } from './requested-files.js'
import { buildResolving, completeGlobLookup, type ExternalImport, ImportResolution } from './resolution.js'
import { findScannedModules } from './scanned-modules.js'
import { STRICT_BANNER } from './sloppy-mode.js'
import { needsModuleFormat, toAsyncScript } from './top-level-await.js'

export interface ProgramBundle extends InstrumentedCode {
  /** The name of the entry file, which is its key in `modules`. */
  readonly entry: string
  /** The real path of the folder of the entry file. */
  readonly folder: string
  /** The imports that are neither bundled nor built in. */
  readonly externals: ReadonlyMap<string, ExternalImport>
  /** The import graph, by path relative to the folder of the entry file. */
  readonly modules: Metafile['inputs']
  readonly files: readonly string[]
  /** What was added because the program asked for it: the real paths of files, and the names of packages. */
  readonly requested: readonly string[]
  /** Whether it has a top-level `await`. */
  readonly isAsync: boolean
}

const RESOLUTION = {
  write: false,
  bundle: true,
  format: 'cjs',
  platform: 'node',
  // Unused code can be dropped only from ES modules, and each node evaluates all that is left.
  mainFields: ['module', 'main'],
  // The installers of native add-ons require whole folders, which hold such files.
  loader: { '.html': 'empty', '.cs': 'empty' },
  logLevel: 'silent',
} satisfies BuildOptions

function describeBuildError({ text, location }: Message): string {
  const prefix = location === null ? '' : `${location.file}:${location.line}: `
  const isUnresolved = text.startsWith('Could not resolve')
  return `${prefix}${text}${isUnresolved ? '. Install it, or replace it with the option alias' : ''}`
}

/** A misspelt replacement would otherwise go unnoticed until something imports it. */
function checkAliases(folder: string, alias: Readonly<Record<string, string>>): void {
  const entries = Object.entries(alias)
  if (entries.length === 0) return
  const contents = entries.map(([, to]) => `import ${JSON.stringify(String(to))}`).join('\n')
  try {
    buildOnce({ ...RESOLUTION, stdin: { contents, resolveDir: folder }, absWorkingDir: folder })
  } catch (error) {
    const missing = (error as Partial<BuildFailure>).errors?.find(
      ({ text, location }) => location?.file === '<stdin>' && text.startsWith('Could not resolve'),
    )
    const entry = missing?.location ? entries[missing.location.line - 1] : undefined
    // The program's own build reports any other failure.
    if (entry === undefined) return
    const [name, to] = entry
    const problem =
      to.startsWith('.') || isAbsolute(to)
        ? `${resolve(folder, to)} does not exist. Correct the path, which starts from the folder of the program`
        : `no such package is installed. Install it, or write './${to}' for a file in the folder of the program`
    throw new SandboxError(`the alias for ${name} is '${to}', but ${problem}`)
  }
}

interface Build {
  readonly text: string
  readonly map: string
  readonly metafile: Metafile
  readonly externals: ProgramBundle['externals']
  readonly isAsync: boolean
  readonly resolution: ImportResolution
}

/** A scanned module may load further ones. */
const SCAN_ROUNDS_MAX = 3

class ProgramBuilder {
  private readonly bundler: ProjectBundler

  constructor(
    private readonly folder: string,
    private readonly entry: string,
    private readonly alias: Aliases,
    private readonly inputs: BuildInputs,
  ) {
    this.bundler = new ProjectBundler(folder, inputs)
    for (const to of Object.values(alias)) {
      inputs.addImport(to, resolve(folder, entry))
      if (isFilePath(to)) inputs.addTree(resolve(folder, to))
    }
  }

  /** Only what the program imports by literal names. */
  buildPlain(): Build {
    try {
      return this.build(false)
    } catch (error) {
      if (!needsModuleFormat(error)) throw error
      return this.build(true)
    }
  }

  /** A computed import that cannot be bundled is refused only if the program asks for it, as it has for `requested`. */
  complete(plain: Build, isMain: boolean, requested: readonly string[]): Build {
    const { folder, entry, alias, inputs } = this
    let offered: ComputedImports = Object.fromEntries(requested.map((file) => [requestedNameOf(folder, file), file]))
    let result = requested.length > 0 ? this.build(plain.isAsync, offered, plain) : plain
    for (let round = 0; round < SCAN_ROUNDS_MAX; round++) {
      const modules = result.metafile.inputs
      const paths = new ModulePaths(folder, Object.keys(modules), alias)
      const texts = moduleTextsOf(result.text, modules)
      const computed = { ...findComputedImports(texts, modules, folder, paths, Object.keys(alias), inputs), ...offered }
      const scanned = isMain ? findScannedModules(texts, folder, paths, inputs) : {}
      const all = { ...scanned, ...computed }
      if (Object.keys(all).length === Object.keys(offered).length) break
      const hasScanned = Object.keys(all).length > Object.keys(computed).length
      const whole = this.attempt(all, plain)
      result = whole ?? (hasScanned ? this.attempt(computed, plain) : undefined) ?? result
      offered = all
      if (whole === undefined || !hasScanned) break
    }
    // The bundler gives `exports` to every CommonJS module but the entry file.
    const needsEntry = result === plain && plain.metafile.inputs[entry]?.format !== 'esm'
    return needsEntry ? this.build(plain.isAsync, {}, plain) : result
  }

  private attempt(computed: ComputedImports, plain: Build): Build | undefined {
    for (const target of Object.values(computed)) this.inputs.addImport(target, resolve(this.folder, this.entry))
    try {
      return Object.keys(computed).length > 0 ? this.build(plain.isAsync, computed, plain) : undefined
    } catch (error) {
      if ((error as Partial<BuildFailure>).errors === undefined) throw error
      return undefined
    }
  }

  /** With `computed`, the program is a module of a generated entry file. */
  private build(isAsync: boolean, computed?: ComputedImports, plain?: Build): Build {
    const { folder, entry, alias } = this
    const generated =
      computed &&
      (isAsync ? moduleWithImports(entry, computed, alias) : { contents: entryWithImports(entry, computed), alias: {} })
    const aliases = { ...BUILT_IN_ALIASES, ...alias, ...generated?.alias }
    const resolution = new ImportResolution(folder, aliases, plain?.resolution)
    const { outputFiles, metafile, externals } = buildResolving(folder, entry, resolution, (resolved) => {
      reportActivity(`bundling ${entry}`)
      return this.bundler.build({
        ...RESOLUTION,
        ...resolved,
        ...(isAsync && { format: 'esm' }),
        ...(generated === undefined
          ? { entryPoints: [`./${entry}`] }
          : { stdin: { contents: generated.contents, resolveDir: folder } }),
        outfile: 'program.bundle.js',
        target: 'esnext',
        // The engine has no decorators, and would hand `import()` to the host.
        supported: { decorators: false, 'dynamic-import': false },
        define: LOCATION_MARKERS,
        banner: { js: STRICT_BANNER },
        sourcemap: 'external',
        sourcesContent: false,
      })
    })
    const textOf = (ending: string) => outputFiles.find((output) => output.path.endsWith(ending))!.text
    // A hashbang is valid only at the very start, and other code goes before it.
    const script = textOf('.js').replace(/^#!/, '//')
    const text = isAsync ? toAsyncScript(script) : script
    return { text, map: textOf('.js.map'), metafile, externals, isAsync, resolution }
  }
}

/** Relative paths in `alias` start from the folder of `file`. `isMain` makes it the main module. */
export function bundleProgram(
  file: string,
  alias: Aliases,
  isMain = false,
  requested: readonly string[] = [],
): ProgramBundle {
  if (!existsSync(file)) throw new SandboxError(`the program ${file} does not exist`)
  const path = realpathSync(file)
  const bundle = storedBundle([path, alias, isMain, requested], (inputs) =>
    buildProgram(path, alias, isMain, requested, inputs),
  )
  recordProgram({ entry: resolve(file), files: bundle.files, aliases: Object.values(alias) })
  return bundle
}

function buildProgram(
  path: string,
  alias: Aliases,
  isMain: boolean,
  requested: readonly string[],
  inputs: BuildInputs,
): ProgramBundle {
  const [folder, entry] = [dirname(path), basename(path)]
  checkAliases(folder, alias)
  try {
    const builder = new ProgramBuilder(folder, entry, alias, inputs)
    const plain = builder.buildPlain()
    expectInitialisedImports(plain.text, plain.map, plain.metafile.inputs, folder)
    const { text, map, metafile, externals, isAsync } = builder.complete(plain, isMain, requested)
    const names = Object.keys(metafile.inputs)
    const paths = new ModulePaths(folder, names, alias)
    const facts = bundleFactsOf(metafile.inputs, { folder, entry, isMain }, paths)
    const located = paths.locateModules(completeGlobLookup(text), isMain ? entry : undefined)
    const code = isMain ? withMainModule(located, names, entry) : located
    const moduleStarts = moduleStartsOf(code, names)
    const instrumented = instrument(code, JSON.stringify({ ...JSON.parse(map), moduleStarts }), facts)
    const files = names.flatMap((input) => (input.startsWith('<') ? [] : resolve(folder, input)))
    return {
      ...instrumented,
      entry,
      folder,
      externals,
      modules: metafile.inputs,
      files,
      requested,
      isAsync,
    }
  } catch (error) {
    if (error instanceof SyntaxError)
      throw new SandboxError(`${entry} or one of its dependencies has a syntax error: ${error.message}`)
    const { errors } = error as Partial<BuildFailure>
    if (errors === undefined) throw error
    throw new SandboxError(`${entry} cannot be bundled:\n${errors.slice(0, 5).map(describeBuildError).join('\n')}`)
  }
}
