/** Bun resolves and links modules of both formats itself, but does not compile classes as tsconfig.json says. */
import { readFileSync } from 'node:fs'
import { compileFile } from './compile.js'
import { TYPESCRIPT_FILE } from './paths.js'

interface BunSource {
  readonly contents: string
  readonly loader: 'js' | 'ts' | 'tsx'
}
interface BunPluginBuilder {
  onLoad(files: { readonly filter: RegExp }, load: (file: { readonly path: string }) => BunSource): void
}
interface BunGlobal {
  plugin(plugin: { readonly name: string; setup(build: BunPluginBuilder): void }): void
}

/** Returns whether this is Bun. */
export function registerBunPlugin(): boolean {
  const { Bun } = globalThis as { Bun?: BunGlobal }
  Bun?.plugin({ name: 'faultline', setup: (build) => build.onLoad({ filter: TYPESCRIPT_FILE }, loadSource) })
  return Bun !== undefined
}

/** Bun ignores the source map of a plugin, so a file without classes stays as it is, and keeps its line numbers. */
function loadSource({ path }: { readonly path: string }): BunSource {
  const source = readFileSync(path, 'utf8')
  if (/\bclass\b/.test(source)) return { contents: compileFile(path, true), loader: 'js' }
  return { contents: source, loader: path.endsWith('x') ? 'tsx' : 'ts' }
}
