/** Applies the loader's compile rule to esbuild's bundles. */
import { readFileSync } from 'node:fs'
import type { Plugin } from 'esbuild'
import { isRegularFile } from '../platform/file-status.js'
import { esbuildFollowsTsconfig } from './compile.js'
import { CompileError, transformCode } from './esbuild.js'
import { ModuleGraph, packageTypeOf } from './module-graph.js'
import { isProjectFile, SOURCE_FILE } from './paths.js'
import { resolveAlias } from './resolve.js'

const isProjectSource = (file: string): boolean => SOURCE_FILE.test(file) && isProjectFile(file) && isRegularFile(file)

const needsOwnCompiler = (file: string): boolean => isProjectSource(file) && !esbuildFollowsTsconfig(file)

export function needsProjectPlugin(file: string): boolean {
  if (needsOwnCompiler(file)) return true
  try {
    return isProjectSource(file) && withModuleVariables(file, new ModuleGraph(false)) !== undefined
  } catch (error) {
    // The bundler reports a file that does not compile.
    if (error instanceof CompileError || error instanceof SyntaxError) return false
    throw error
  }
}

/** Resolves the aliases of referenced projects, of which esbuild knows nothing. The option `alias` takes precedence. */
export const aliasPlugin: Plugin = {
  name: 'project-aliases',
  setup({ onResolve, initialOptions: { alias = {} } }) {
    onResolve({ filter: /^[^./]/ }, ({ path, importer }) => {
      const isReplaced = Object.keys(alias).some((name) => path === name || path.startsWith(`${name}/`))
      const found = isReplaced || !needsOwnCompiler(importer) ? undefined : resolveAlias(path, importer)
      return found === undefined ? undefined : { path: found }
    })
  },
}

/** Compiles the files that esbuild would compile differently, and resolves their aliases. */
export const projectPlugin: Plugin = {
  name: 'project',
  setup(build) {
    aliasPlugin.setup(build)
    const graph = new ModuleGraph(false)
    build.onLoad({ filter: SOURCE_FILE, namespace: 'file' }, ({ path }) => {
      try {
        if (!needsProjectPlugin(path)) return undefined
        return { contents: withModuleVariables(path, graph) ?? graph.withoutTypeExports(path), loader: 'js' }
      } catch (error) {
        if (!(error instanceof CompileError)) throw error
        return { errors: [{ text: error.message }] }
      }
    })
  },
}

const COMMONJS_VARIABLE = /\b(__dirname|__filename|require)\b/
const SUFFIX = '_in_ES_module'
/** A bundle has these variables in every module. Under another name, using one throws a `ReferenceError`, as in Node. */
const UNDEFINED_NAMES = Object.fromEntries(['__dirname', '__filename', 'require'].map((name) => [name, name + SUFFIX]))
/** Matches compiled code. The bundler follows only the calls of a `require` that the file does not declare. */
const OWN_REQUIRE = /^ *(const|let|var) require = (\w+\.)?createRequire\(import\.meta\.url\);$/gm

/**
 * Gives `require`, `__dirname` and `__filename` the meaning in a bundle that they have in an ES module under Node.
 * Returns the code to bundle in place of a file, or `undefined` if it needs no change.
 */
function withModuleVariables(file: string, graph: ModuleGraph): string | undefined {
  if (!COMMONJS_VARIABLE.test(readFileSync(file, 'utf8'))) return undefined
  const isStrict = packageTypeOf(file) === 'module' && !graph.compiled(file).assignsExports
  const compiled = graph.withoutTypeExports(file)
  const code = isStrict ? transformCode(compiled, file, { define: UNDEFINED_NAMES }) : compiled
  const bundled = code.replace(OWN_REQUIRE, '')
  return bundled !== code || code.includes(SUFFIX) ? bundled : undefined
}
