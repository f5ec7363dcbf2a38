/** Finds the source files of a model: the entry file, the programs that it simulates, their imports and tsconfig.json. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { Message } from 'esbuild'

/** Suffixes to try for an import that has no extension, or that of the compiled file. */
const SUFFIXES = ['', '.ts', '.tsx', '.mts', '.cts', '.js', '.mjs', '.cjs', '.json', '/index.ts', '/index.js']

/**
 * Tolerates syntax errors. An unresolved import contributes every file that it could refer to. Packages are excluded.
 */
export async function modelFiles(named: readonly string[]): Promise<string[]> {
  const imported = await importedFiles(named)
  const referenced = imported.flatMap(referencedCode).filter((file) => !imported.includes(file))
  const sources = referenced.length === 0 ? imported : await importedFiles([...new Set([...named, ...referenced])])
  const { findTsconfig } = await import('../compiler/tsconfig.js')
  return [...new Set([...sources, ...sources.flatMap((file) => findTsconfig(file)?.sources ?? [])])].sort()
}

/** A relative path to code in a string, as a simulation names its program and its aliases. */
const CODE_PATH = /(?<!(?:from|import|require)\s*\(?\s*)['"`]([^'"`\n]+\.[cm]?[jt]sx?)['"`]/g

function referencedCode(file: string): string[] {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  if (!text.includes('faultline/simulation')) return []
  return Array.from(text.matchAll(CODE_PATH), ([, path]) => resolve(dirname(file), path!)).filter(existsSync)
}

/** Options with which esbuild follows imports and writes nothing. */
export const IMPORT_SCAN = {
  bundle: true,
  write: false,
  outdir: '.',
  logLevel: 'silent',
  platform: 'node',
  format: 'esm',
} as const

async function importedFiles(named: readonly string[]): Promise<string[]> {
  const { build } = await import('esbuild')
  const { aliasPlugin } = await import('../compiler/bundler-plugin.js')
  const found = new Set(named)
  const collector = {
    name: 'collector',
    setup: ({ onLoad }: import('esbuild').PluginBuild) =>
      onLoad({ filter: /./, namespace: 'file' }, ({ path }) => {
        found.add(path)
        return undefined
      }),
  }
  try {
    await build({ ...IMPORT_SCAN, packages: 'external', entryPoints: [...named], plugins: [collector, aliasPlugin] })
  } catch (error) {
    const { errors = [] } = error as { errors?: readonly Message[] }
    for (const file of errors.flatMap(candidatesFor)) found.add(file)
  }
  return [...found].sort()
}

function candidatesFor({ text, location }: Message): string[] {
  const specifier = /^Could not resolve "(\..*)"/.exec(text)?.[1]
  if (specifier === undefined || location === null) return []
  const path = resolve(dirname(location.file), specifier)
  return [path, path.replace(/\.[cm]?jsx?$/, '')].flatMap((stem) => SUFFIXES.map((suffix) => stem + suffix))
}
