/** The compile rule for all of a user's code: each file is compiled with the options of its own tsconfig.json. */

import { readFileSync } from 'node:fs'
import type { Loader, TsconfigRaw } from 'esbuild'
import { onReload } from '../../kernel/base/index.js'
import { CompileError, transformCode } from './esbuild.js'
import { TYPESCRIPT_FILE } from './paths.js'
import { compileWithTypeScript, findTypeScript } from './project-typescript.js'
import { redeclaresField } from './syntax.js'
import { findTsconfig, type Tsconfig } from './tsconfig.js'

/** The options that esbuild implements for a single file. */
const ESBUILD_OPTIONS = [
  'experimentalDecorators',
  'verbatimModuleSyntax',
  'importsNotUsedAsValues',
  'preserveValueImports',
  'jsx',
  'jsxFactory',
  'jsxFragmentFactory',
  'jsxImportSource',
]

/** A call of the helper that esbuild emits for a decorator, with and without `experimentalDecorators`. */
const DECORATED = /\b__decorate(Class|Element)\(/

const DECLARED_ENUM = /((?:^|[;}])[ \t]*(?:export\s+)?)declare(?=\s+const\s+enum\s+[\w$]+\s*\{)/gm

const compiledFiles = new Map<string, Set<string>>()
onReload(() => compiledFiles.clear())

/**
 * Returns JavaScript with an inline source map. Import and export statements are kept; `export =` and `import =` become
 * CommonJS. `keepNames` preserves the names of functions and classes, at the price of a call for each. `text` takes the place of
 * the file's content.
 */
export function compileFile(file: string, keepNames = false, text?: string): string {
  const source = readSource(file, text)
  const found = findTsconfig(file)
  const config = found && { ...found, options: { ...found.options, useDefineForClassFields: definesFields(found) } }
  const options = [...ESBUILD_OPTIONS, 'useDefineForClassFields'].map((name) => [name, config?.options[name as never]])
  const tsconfigRaw: TsconfigRaw = { compilerOptions: Object.fromEntries(options) }
  const code = transformCode(source, file, { loader: loaderOf(file), tsconfigRaw, keepNames })
  if (config === undefined || !TYPESCRIPT_FILE.test(file)) return code
  expectKnownOptions(file, code, found!)
  const compiled = compiledFiles.get(config.file) ?? new Set()
  compiledFiles.set(config.file, compiled.add(file))
  if (!emitsMetadata(config) || !DECORATED.test(code)) return code
  const emitted = compileWithTypeScript(file, source, config, [...compiled])
  return transformCode(emitted, file, { loader: file.endsWith('x') ? 'jsx' : 'js', keepNames })
}

/** Whether esbuild, reading the nearest tsconfig.json by itself, treats a file as `compileFile` does. */
export function esbuildFollowsTsconfig(file: string): boolean {
  if (TYPESCRIPT_FILE.test(file) && readSource(file) !== readFileSync(file, 'utf8')) return false
  const config = findTsconfig(file)
  if (config === undefined) return true
  if (config.isReferenced) return false
  if (!TYPESCRIPT_FILE.test(file)) return true
  const { target, useDefineForClassFields } = config.options
  // Where the options are silent, esbuild defines fields.
  const hasOtherDefault = (useDefineForClassFields ?? target) === undefined && !definesFields(config)
  if (!hasOtherDefault && !emitsMetadata(config) && config.missingBase === undefined) return true
  return !/\bclass\b/.test(readFileSync(file, 'utf8'))
}

/** `tsc` inlines the members of a `declare const enum`, but esbuild drops it. Blanking the keyword keeps all positions. */
function readSource(file: string, source = readFileSync(file, 'utf8')): string {
  return TYPESCRIPT_FILE.test(file) ? source.replace(DECLARED_ENUM, (_, before) => `${before}       `) : source
}

const loaderOf = (file: string): Loader => /\.[cm]?([jt]sx?)$/.exec(file)![1] as Loader

const emitsMetadata = ({ options }: Tsconfig): boolean =>
  options.emitDecoratorMetadata === true && options.experimentalDecorators === true

/** `useDefineForClassFields`, which is on by default for a target of ES2022 or later. */
function definesFields(config: Tsconfig): boolean {
  const { useDefineForClassFields, target, module = '' } = config.options
  if (useDefineForClassFields !== undefined) return useDefineForClassFields
  if (target !== undefined) return !/^es([356]|201\d|202[01])$/i.test(target)
  return /^node/i.test(module) || config.missingBase !== undefined || !hasLegacyDefaults(config)
}

/** Before version 6, TypeScript's default target was ES5, and its default module format CommonJS. */
export const hasLegacyDefaults = ({ file }: Tsconfig): boolean => (findTypeScript(file)?.major ?? 5) < 6

/** A base that is not installed is tolerated, except by code whose meaning depends on what it says. */
function expectKnownOptions(file: string, code: string, config: Tsconfig): void {
  const { missingBase, options } = config
  if (missingBase === undefined) return
  const refuse = (option: string) =>
    new CompileError(
      `${file} depends on the option ${option}, but ${config.file} extends '${missingBase}', which was not found. Install it, or set the option`,
    )
  if (options.experimentalDecorators === undefined && DECORATED.test(code)) throw refuse('experimentalDecorators')
  if ((options.useDefineForClassFields ?? options.target) === undefined && redeclaresField(code))
    throw refuse('useDefineForClassFields')
}
