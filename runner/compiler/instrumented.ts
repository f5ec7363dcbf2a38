/**
 * Evaluates a second, instrumented copy of a model's files, outside Node's module cache. Packages are not copied, so both
 * copies share Faultline and Immutable.
 */
import { createRequire, isBuiltin } from 'node:module'
import { dirname } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { compileFunction } from 'node:vm'
import * as immutable from 'immutable'
import { type Instrumenter, PROBES_VARIABLE } from '../../explore/analyses/causes/index.js'
import { isToolSource } from '../../kernel/guards/index.js'
import * as kernel from '../../kernel/index.js'
import * as machine from '../../kernel/machine/index.js'
import { PACKAGE } from '../platform/package-paths.js'
import type { ModuleExports } from './commonjs.js'
import { compileFile } from './compile.js'
import { resolveAsImport, transformCode } from './esbuild.js'
import { ModuleGraph } from './module-graph.js'
import { isInNodeModules, isProjectFile, SOURCE_FILE } from './paths.js'
import { PROVIDED_PACKAGES } from './resolve.js'

const IMPORT_META = '__faultlineImportMeta'
const MODELS = new URL('models/', PACKAGE)

/** What a shipped model imports from outside `models/`. The package has no source of these. */
const PROVIDED: Readonly<Record<string, object>> = {
  immutable,
  [new URL('kernel/index.js', PACKAGE).href]: kernel,
  [new URL('kernel/machine/index.js', PACKAGE).href]: machine,
}

/** Throws if a file cannot be instrumented or evaluated as CommonJS, as with top-level `await`. */
export function requireInstrumented(entry: string, instrument: Instrumenter): ModuleExports {
  const modules = new Map<string, { exports: ModuleExports }>()
  const graph = new ModuleGraph(true)
  const resolveFile = (specifier: string, importer: string): string | undefined =>
    isBuiltin(specifier) || PROVIDED_PACKAGES.test(specifier)
      ? undefined
      : (graph.resolve(specifier, importer) ?? resolveAsImport(specifier, importer))
  const requireFrom = (importer: string, specifier: string): unknown => {
    // The package has the sources of its models, but not of what they import.
    const isShipped = importer.startsWith(fileURLToPath(MODELS))
    const key = specifier.startsWith('.') ? new URL(specifier, pathToFileURL(importer)).href : specifier
    if (isShipped && Object.hasOwn(PROVIDED, key)) return PROVIDED[key]
    const file = resolveFile(specifier, importer)
    if (file !== undefined && !isInNodeModules(file) && isToolSource(file.replaceAll('\\', '/')))
      throw new Error(`${file} is part of Faultline`)
    const isCopied = file !== undefined && SOURCE_FILE.test(file) && (isShipped || isProjectFile(file))
    return isCopied ? load(file) : createRequire(importer)(file ?? specifier)
  }
  const load = (file: string): ModuleExports => {
    if (modules.has(file)) return modules.get(file)!.exports
    const module = { exports: {} }
    modules.set(file, module)
    const { text, probes } = instrument(file)
    const url = pathToFileURL(file).href
    const resolve = (specifier: string): string => {
      const found = specifier.startsWith('.') ? undefined : resolveFile(specifier, file)
      return (found === undefined ? new URL(specifier, url) : pathToFileURL(found)).href
    }
    const variables = {
      [IMPORT_META]: { url, filename: file, dirname: dirname(file), resolve },
      [PROBES_VARIABLE]: probes,
      ...{ module, exports: module.exports, __filename: file, __dirname: dirname(file) },
      require: (specifier: string) => requireFrom(file, specifier),
    }
    // The guards must not take this code for the user's file, whose columns differ. So it has neither its name nor a map.
    const run = compileFunction(commonJsOf(file, text), Object.keys(variables), { filename: 'instrumented model' })
    run(...Object.values(variables))
    return module.exports
  }
  return load(entry)
}

function commonJsOf(file: string, text: string): string {
  // In a file named .mjs, esbuild would take all exports of another converted file for its default export.
  const name = file.replace(/\.m([jt]s)$/, '.$1')
  const code = transformCode(withoutMap(compileFile(file, true, text)), name, {
    format: 'cjs',
    define: { 'import.meta': IMPORT_META },
    tsconfigRaw: { compilerOptions: { alwaysStrict: true } },
  })
  // In a scope of its own, the file may declare `__dirname` itself.
  return `(() => {${withoutMap(code).replace(/^#!.*/, '')}\n})()`
}

const withoutMap = (code: string): string => code.slice(0, code.lastIndexOf('//# sourceMappingURL='))
