/**
 * Evaluates a second, instrumented copy of a model's files, outside Node's module cache. Packages are not copied, so both
 * copies share Faultline and Immutable.
 */
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { compileFunction } from 'node:vm'
import * as immutable from 'immutable'
import { type Instrumenter, PROBES_VARIABLE } from '../../../explore/causes/index.js'
import { isToolSource } from '../../../kernel/guards/index.js'
import * as kernel from '../../../kernel/index.js'
import * as machine from '../../../kernel/machine/index.js'
import { PACKAGE } from '../../platform/package-paths.js'
import type { ModuleExports } from './commonjs.js'
import { compileFile } from './compile.js'
import { transformCode } from './esbuild.js'
import { isProjectFile, SOURCE_FILE } from './paths.js'
import { resolveLocal } from './resolve.js'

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
  const requireFrom = (importer: string, specifier: string): unknown => {
    const isShipped = importer.startsWith(fileURLToPath(MODELS))
    const key = specifier.startsWith('.') ? new URL(specifier, pathToFileURL(importer)).href : specifier
    if (isShipped && Object.hasOwn(PROVIDED, key)) return PROVIDED[key]
    const file = resolveLocal(specifier, importer)
    if (file !== undefined && isToolSource(file.replaceAll('\\', '/'))) throw new Error(`${file} is part of Faultline`)
    const isCopied = file !== undefined && SOURCE_FILE.test(file) && (isShipped || isProjectFile(file))
    return isCopied ? load(file) : createRequire(importer)(file ?? specifier)
  }
  const load = (file: string): ModuleExports => {
    if (modules.has(file)) return modules.get(file)!.exports
    const module = { exports: {} }
    modules.set(file, module)
    const { text, probes } = instrument(file)
    const variables = {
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
  const code = transformCode(withoutMap(compileFile(file, true, text)), file, {
    format: 'cjs',
    define: { 'import.meta.url': JSON.stringify(pathToFileURL(file).href) },
    tsconfigRaw: { compilerOptions: { alwaysStrict: true } },
  })
  return withoutMap(code)
}

const withoutMap = (code: string): string => code.slice(0, code.lastIndexOf('//# sourceMappingURL='))
