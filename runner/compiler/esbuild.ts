/** Calls esbuild synchronously, because `require` cannot await. It is loaded only if a result is not cached. */
import { createRequire } from 'node:module'
import { dirname, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { BuildFailure, TransformOptions } from 'esbuild'
import { PACKAGE } from '../platform/package-paths.js'
import { cachedOnDisk } from './disk-cache.js'

/** A file that cannot be compiled. The message names the file. */
export class CompileError extends Error {
  override readonly name = 'CompileError'
}

export const requireDependency = createRequire(PACKAGE)
const esbuild = () => requireDependency('esbuild') as typeof import('esbuild')
const version = (): string => requireDependency('esbuild/package.json').version

/** Names the source by its URL, because Node and the compilers disagree on whether a path in a map is escaped. */
export function withSourceMap(code: string, map: string, file: string): string {
  const json = JSON.stringify({ ...JSON.parse(map), sources: [pathToFileURL(file).href] })
  return `${code}//# sourceMappingURL=data:application/json;base64,${Buffer.from(json).toString('base64')}\n`
}

/** The result ends with a source map, which continues the one that `code` ends with. */
export function transformCode(code: string, file: string, options: TransformOptions): string {
  const all: TransformOptions = {
    target: 'node26',
    sourcefile: file,
    sourcemap: 'external',
    sourcesContent: false,
    logLevel: 'silent',
    ...options,
  }
  return cachedOnDisk([version(), code, all], () => {
    try {
      const { code: compiled, map } = esbuild().transformSync(code, all)
      return { value: withSourceMap(compiled, map, file) }
    } catch (error) {
      // A mistake in JavaScript is reported alike, whether or not the loader compiles the file.
      const [first] = (error as Partial<BuildFailure>).errors ?? []
      if (first !== undefined && file.endsWith('.js')) throw new SyntaxError(first.text)
      throw new CompileError((error as Error).message, { cause: error })
    }
  })
}

/** Whether a package's module, or one that it imports, uses top-level `await`. */
export const isAsyncPackage = (file: string): boolean =>
  cachedOnDisk([version(), 'top-level await', file], () => {
    const options = { bundle: true, write: false, platform: 'node', format: 'cjs', logLevel: 'silent' } as const
    try {
      esbuild().buildSync({ ...options, entryPoints: [file] })
      return { value: false, dependencies: [file] }
    } catch (error) {
      const { errors = [] } = error as Partial<BuildFailure>
      return { value: errors.some(({ text }) => /top-level await/i.test(text)), dependencies: [file] }
    }
  })

/** Resolves with the conditions of `import`, for a package that `require` cannot find. Node has no such function. */
export function resolveAsImport(specifier: string, importer: string): string | undefined {
  const folder = dirname(importer)
  const { metafile } = esbuild().buildSync({
    stdin: { contents: `export * from ${JSON.stringify(specifier)}`, resolveDir: folder },
    absWorkingDir: folder,
    // Only the path is needed.
    loader: { '.js': 'empty', '.mjs': 'empty', '.ts': 'empty' },
    ...{
      bundle: true,
      write: false,
      metafile: true,
      platform: 'node',
      conditions: [],
      format: 'esm',
      logLevel: 'silent',
    },
  })
  const path = metafile?.inputs['<stdin>']?.imports[0]?.path
  return path && resolve(folder, path)
}
