/** Bundles a stepper and one suite into a self-contained script for pages. */

import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BuildFailure, Message, Metafile, OnResolveArgs, PluginBuild, TransformOptions } from 'esbuild'
import { onReload } from '../../kernel/base/index.js'
import { maskSource } from '../../kernel/base/secrets/index.js'
import { exportPathOf, type ProtocolReference } from '../../runner/loading/index.js'
import { OWN_FOLDER, PACKAGE, PARTS, relativeTo, warn } from '../../runner/platform/index.js'

/** The script, or the reason why there is none. The reason completes the sentence in `NO_MODEL_NOTICE`. */
export type ModelScript =
  | {
      readonly script: string
      /** The user's files in the script that are not code, relative to the model's folder. */
      readonly dataFiles: readonly string[]
      readonly lacking?: never
    }
  | { readonly script?: never; readonly dataFiles?: never; readonly lacking: string }

const OUTPUT = {
  minify: true,
  charset: 'utf8',
  // The first versions with `DecompressionStream`, which pages need.
  target: ['chrome145', 'firefox144', 'safari26.2'],
  legalComments: 'none',
} satisfies TransformOptions

const bundleCache = new Map<string, Promise<ModelScript>>()
onReload(() => bundleCache.clear())

/** Cached per suite. The script sets `faultlineModel` to a function that creates a stepper from a starting point. */
export function bundleModel({ file, suite }: Pick<ProtocolReference, 'file' | 'suite'>): Promise<ModelScript> {
  const key = JSON.stringify([file, suite])
  const known = bundleCache.get(key)
  if (known !== undefined) return known
  const script = bundle(file, suite)
  bundleCache.set(key, script)
  return script
}

async function bundle(file: string | null, suite: string): Promise<ModelScript> {
  const { build, transform } = await import('esbuild')
  const { projectPlugin } = await import('../../runner/compiler/index.js')
  try {
    const { outputFiles, metafile } = await build({
      stdin: { contents: entrySource(file, suite), resolveDir: ROOT, loader: 'js' },
      absWorkingDir: ROOT,
      bundle: true,
      ...OUTPUT,
      // A page reveals no path of the author's machine.
      define: {
        FAULTLINE_PAGE: 'true',
        __dirname: '"/"',
        __filename: '"/model.js"',
      },
      write: false,
      metafile: true,
      format: file === null ? 'esm' : 'iife',
      platform: 'browser',
      logLevel: 'silent',
      plugins: [{ name: 'parts', setup: (build) => setUpResolution(build, file === null) }, projectPlugin],
    })
    const userFiles = file === null ? [] : bundledUserFiles(metafile)
    const secretFile = userFiles.find(hasSecret)
    if (secretFile !== undefined) {
      const lacking = `${basename(secretFile)} holds what looks like a secret`
      warn(`the page is written without the model, because ${lacking}`)
      return { lacking }
    }
    const { text } = outputFiles[0]!
    // The constants make code unreachable, and only a second pass drops what that code referred to.
    const script = file === null ? (await transform(text, { ...OUTPUT, format: 'iife', treeShaking: true })).code : text
    const dataFiles = userFiles.filter((path) => !CODE_FILE.test(path)).map((path) => relativeTo(dirname(file!), path)!)
    return { script: script.trimEnd(), dataFiles }
  } catch (error) {
    const [first] = (error as Partial<BuildFailure>).errors ?? []
    if (first === undefined) throw error
    return { lacking: bundleErrorText(first) }
  }
}

const ROOT = dirname(fileURLToPath(PACKAGE))
const CODE_FILE = /\.[cm]?[jt]sx?$/

function bundledUserFiles({ outputs }: Metafile): string[] {
  const bundled = Object.entries(Object.values(outputs)[0]!.inputs).filter(([, { bytesInOutput }]) => bytesInOutput > 0)
  return bundled
    .map(([input]) => resolve(ROOT, input.replace(/ with \{.*\}$/, '')))
    .filter((path) => !isOwnCode(path) && !/[\\/]node_modules[\\/]/.test(path) && existsSync(path))
}

/** A bundle has imported objects whole, including the fields that the model never reads. */
function hasSecret(path: string): boolean {
  const text = readFileSync(path, 'utf8')
  return maskSource(text) !== text
}

const prebuiltPartPath = (path: string): string => fileURLToPath(new URL(path, PARTS))

function entrySource(file: string | null, suite: string): string {
  const imported =
    file === null
      ? builtInImport(suite)
      : `import * as all from ${JSON.stringify(resolve(file))}\nconst suite = ${exportPathOf(file, suite).reduce(memberSource, 'all')}`
  return [
    `import { stepperOf } from ${JSON.stringify(prebuiltPartPath('stepper.js'))}`,
    imported,
    // A file without a suite exports the protocol itself.
    'const whole = suite.protocol ? suite : { protocol: suite, properties: [], variants: [], exhaustive: [] }',
    'globalThis.faultlineModel = (begin) => stepperOf(whole, begin)',
  ].join('\n')
}

const memberSource = (owner: string, step: string | number): string =>
  typeof step === 'number' ? `[...${owner}.values()][${step}]` : `${owner}[${JSON.stringify(step)}]`

function builtInImport(suite: string): string {
  const suites = JSON.parse(readFileSync(prebuiltPartPath('suites.json'), 'utf8')) as Record<
    string,
    { path: string; name: string }
  >
  const { path, name } = suites[suite]!
  return `import { ${name} as suite } from ${JSON.stringify(fileURLToPath(new URL(path, OWN_FOLDER)))}`
}

/** Packages that a model may import without having installed them. */
const PROVIDED_PACKAGE = /^(immutable|fast-check|seedrandom)(\/|$)/

/** The entry point of seedrandom would add five generators that Faultline never calls to every page. */
const USED_GENERATORS = `import seedrandom from 'seedrandom/seedrandom.js'
import alea from 'seedrandom/lib/alea.js'
export default Object.assign(seedrandom, { alea })`

function setUpResolution({ onResolve, onLoad, resolve: resolveImport }: PluginBuild, isShippedSuite: boolean): void {
  // Stub out fast-check: the entry point re-exports the samplers, but pages never call them.
  onResolve({ filter: /^fast-check$/ }, ({ path, importer }) =>
    isOwnCode(importer) ? { path, namespace: 'not called', sideEffects: false } : undefined,
  )
  onLoad({ filter: /./, namespace: 'not called' }, () => ({ contents: 'export class Arbitrary {}' }))
  onResolve({ filter: /^node:crypto$/ }, ({ importer }) =>
    isOwnCode(importer) ? { path: prebuiltPartPath('crypto.js'), sideEffects: false } : undefined,
  )
  onResolve({ filter: PUBLIC_ENTRY }, ({ path }) => ({
    path: fileURLToPath(import.meta.resolve(path)),
    sideEffects: false,
  }))
  onResolve({ filter: REQUIRE_PROXY }, async ({ path, importer, kind }) => {
    if (!isOwnCode(importer)) return undefined
    const name = REQUIRE_PROXY.exec(path)![1]!
    if (name === 'seedrandom') return { path: name, namespace: 'generators' }
    // A page has no source files, so it parses only the text of the user's functions, which is JavaScript.
    if (name === '@sveltejs/acorn-typescript' || (name === 'acorn' && isShippedSuite))
      return { path: name, namespace: 'no parser' }
    const resolved = await resolveImport(name, { kind, resolveDir: ROOT })
    // jsonc-parser lacks `sideEffects: false`, so esbuild would keep it even when unused.
    return name === 'jsonc-parser' ? { ...resolved, sideEffects: false } : resolved
  })
  onLoad({ filter: /./, namespace: 'no parser' }, () => ({ contents: 'export let Parser, tsPlugin' }))
  onLoad({ filter: /./, namespace: 'generators' }, () => ({ contents: USED_GENERATORS, resolveDir: ROOT }))
  onResolve({ filter: PROVIDED_PACKAGE }, async ({ path, pluginData, ...args }: OnResolveArgs) => {
    if (pluginData === NESTED_RESOLUTION) return undefined
    const resolved = await resolveImport(path, { ...args, pluginData: NESTED_RESOLUTION })
    return resolved.errors.length === 0
      ? resolved
      : resolveImport(path, { ...args, resolveDir: ROOT, pluginData: NESTED_RESOLUTION })
  })
}

const NESTED_RESOLUTION = Symbol('nested resolution')
const PUBLIC_ENTRY = /^faultline(\/(history|checkers|properties|machine|models\/[a-z0-9-]+))?$/
/** Browsers have no `require`, so pages import the package behind a proxy (see tools/require-proxies.mjs). */
const REQUIRE_PROXY = /\/require\/(.+)\.proxy\.js$/
const isOwnCode = (importer: string): boolean => importer.startsWith(fileURLToPath(OWN_FOLDER))

/** Example: `model.ts:3: it imports node:fs, which a browser does not have`. */
function bundleErrorText({ text, location }: Message): string {
  const prefix = location === null ? '' : `${basename(location.file)}:${location.line}: `
  const missing = /^Could not resolve "(.+)"/.exec(text)?.[1]
  return `${prefix}${missing === undefined ? text : `it imports ${missing}, which a browser does not have`}`
}
