/** Bundles a program and its dependencies into one CommonJS module. */
import { existsSync, realpathSync } from 'node:fs'
import { basename, dirname, isAbsolute, resolve } from 'node:path'
import type { BuildFailure, BuildOptions, Message, Metafile } from 'esbuild'
import { buildOnce, bundleProjectSync, sharedWithWorkers } from '../../../runner/loading/compiler/index.js'
import { recordProgram } from '../../../runner/loading/index.js'
import type { Aliases } from './aliases.js'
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
import { buildResolving, completeGlobLookup, type ExternalImport } from './resolution.js'
import { findScannedModules } from './scanned-modules.js'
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

/** With `computed`, the program is a module of a generated entry file. */
function build(folder: string, entry: string, alias: Aliases, isAsync: boolean, computed?: ComputedImports) {
  const generated =
    computed &&
    (isAsync ? moduleWithImports(entry, computed, alias) : { contents: entryWithImports(entry, computed), alias: {} })
  const { outputFiles, metafile, externals } = buildResolving(
    folder,
    entry,
    { ...BUILT_IN_ALIASES, ...alias, ...generated?.alias },
    (resolution) =>
      bundleProjectSync({
        ...RESOLUTION,
        ...resolution,
        ...(isAsync && { format: 'esm' }),
        absWorkingDir: folder,
        ...(generated === undefined
          ? { entryPoints: [`./${entry}`] }
          : { stdin: { contents: generated.contents, resolveDir: folder } }),
        outfile: 'program.bundle.js',
        target: 'node20.19',
        // The promise hooks cannot see the handlers that a native `for await` adds to the items of an array.
        supported: { 'for-await': false, 'dynamic-import': false },
        define: LOCATION_MARKERS,
        // ES modules are strict, and the bundle cannot mix the two modes.
        banner: { js: "'use strict';" },
        sourcemap: 'external',
        sourcesContent: false,
      }),
  )
  const textOf = (ending: string) => outputFiles.find((output) => output.path.endsWith(ending))!.text
  const text = isAsync ? toAsyncScript(textOf('.js')) : textOf('.js')
  return { text, map: textOf('.js.map'), metafile, externals, isAsync }
}

function buildInEitherFormat(folder: string, entry: string, alias: Aliases) {
  try {
    return build(folder, entry, alias, false)
  } catch (error) {
    if (!needsModuleFormat(error)) throw error
    return build(folder, entry, alias, true)
  }
}

type Build = ReturnType<typeof build>

/** A scanned module may load further ones. */
const SCAN_ROUNDS_MAX = 3

/** A computed import that cannot be bundled is refused only if the program asks for it. */
function completeBuild(folder: string, entry: string, alias: Aliases, plain: Build, isMain: boolean): Build {
  const attempt = (computed: ComputedImports): Build | undefined => {
    try {
      return Object.keys(computed).length > 0 ? build(folder, entry, alias, plain.isAsync, computed) : undefined
    } catch (error) {
      if ((error as Partial<BuildFailure>).errors === undefined) throw error
      return undefined
    }
  }
  let [result, offered]: [Build, ComputedImports] = [plain, {}]
  for (let round = 0; round < SCAN_ROUNDS_MAX; round++) {
    const { inputs } = result.metafile
    const paths = new ModulePaths(folder, Object.keys(inputs), alias)
    const texts = moduleTextsOf(result.text, inputs)
    const computed = { ...findComputedImports(texts, inputs, folder, paths, Object.keys(alias)), ...offered }
    const scanned = isMain ? findScannedModules(texts, folder, paths) : {}
    const all = { ...scanned, ...computed }
    if (Object.keys(all).length === Object.keys(offered).length) break
    const hasScanned = Object.keys(all).length > Object.keys(computed).length
    const whole = attempt(all)
    result = whole ?? (hasScanned ? attempt(computed) : undefined) ?? result
    offered = all
    if (whole === undefined || !hasScanned) break
  }
  // The bundler gives `exports` to every CommonJS module but the entry file.
  const needsEntry = result === plain && plain.metafile.inputs[entry]?.format !== 'esm'
  return needsEntry ? build(folder, entry, alias, plain.isAsync, {}) : result
}

/** Relative paths in `alias` start from the folder of `file`. `isMain` makes it the main module. */
export function bundleProgram(file: string, alias: Readonly<Record<string, string>>, isMain = false): ProgramBundle {
  if (!existsSync(file)) throw new SandboxError(`the program ${file} does not exist`)
  const path = realpathSync(file)
  const bundle = sharedWithWorkers([path, alias, isMain], () => buildProgram(path, alias, isMain))
  recordProgram({ entry: resolve(file), files: bundle.files, aliases: Object.values(alias) })
  return bundle
}

function buildProgram(path: string, alias: Aliases, isMain: boolean): ProgramBundle {
  const [folder, entry] = [dirname(path), basename(path)]
  checkAliases(folder, alias)
  try {
    const plain = buildInEitherFormat(folder, entry, alias)
    expectInitialisedImports(plain.text, plain.map, plain.metafile.inputs, folder)
    const { text, map, metafile, externals, isAsync } = completeBuild(folder, entry, alias, plain, isMain)
    const names = Object.keys(metafile.inputs)
    const located = new ModulePaths(folder, names, alias).locateModules(completeGlobLookup(text))
    const code = isMain ? withMainModule(located, names, entry) : located
    const moduleStarts = moduleStartsOf(code, names)
    const instrumented = instrument(code, JSON.stringify({ ...JSON.parse(map), moduleStarts }))
    const files = names.flatMap((input) => (input.startsWith('<') ? [] : resolve(folder, input)))
    return {
      ...instrumented,
      entry,
      folder,
      externals,
      modules: metafile.inputs,
      files,
      isAsync,
    }
  } catch (error) {
    if (error instanceof SyntaxError)
      throw new SandboxError(`${entry} and its dependencies must be valid in strict mode: ${error.message}`)
    const { errors } = error as Partial<BuildFailure>
    if (errors === undefined) throw error
    throw new SandboxError(`${entry} cannot be bundled:\n${errors.slice(0, 5).map(describeBuildError).join('\n')}`)
  }
}
