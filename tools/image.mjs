// Builds the image (see runner/platform/image/index.ts), and the launchers that start programs from it.
import { hash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, posix } from 'node:path'
import standaloneCode from 'ajv/dist/standalone/index.js'
import { build } from 'rolldown'
import { parseSync } from 'rolldown/utils'
import { createAjv, TRACE_SCHEMAS } from '../traces/file/validators.ts'
import { isBare, writeChunks } from './chunks.mjs'
import { collectLicences } from './licences.mjs'
import { BUNDLED, LAZY, lazyExports } from './require-proxies.mjs'

/** The programs that start from the image. Each exports only the function that starts it. */
export const IMAGE_PROGRAMS = [
  'cli/main',
  'runner/model-worker/worker',
  'runner/history/worker',
  'runner/mutate/worker',
  'real-systems/audit/command/worker',
  'real-systems/claims/command/worker',
]
/** Dependencies that most commands load, and that share no state with a user's copy. Immutable does. */
const INLINED = /^(commander|fast-check|fastest-levenshtein|picocolors|picomatch|pure-rand)(\/|$)/
const LOADER = 'image/loader.cjs'

/** Where the ES module of a program is written. Runtimes other than Node use it. */
export const moduleOf = (program) => `${program}.module`

/** `exported` and `internal` are paths without an extension, which become the entry points of the image. */
export async function writeImage(root, outdir, exported, internal) {
  const dir = join(outdir, 'image')
  const paths = [...exported, ...internal, ...IMAGE_PROGRAMS]
  const nameOf = (path) => path.replaceAll('/', '-')
  const parts = await writeChunks(root, {
    input: {
      input: Object.fromEntries(paths.map((path) => [nameOf(path), `./${path}.ts`])),
      external: (id, importer) => isBare(id, importer) && !INLINED.test(id) && !LAZY.includes(id),
      plugins: [suitesOnDemand(root), compiledValidators(outdir), lazyPackages],
    },
    output: {
      dir,
      // The name of a part identifies its content, which the code cache relies on.
      entryFileNames: '[name]-[hash].js',
      chunkFileNames: '[name]-[hash].js',
      // `toScript` lengthens the first line, so the source map must have nothing on it.
      postBanner: '// A part of the image.',
    },
    finish: toScript,
  })
  const entryOf = (path) => parts.find(({ isEntry, name }) => isEntry && name === nameOf(path))
  const index = {
    digest: hash('sha256', parts.map(({ fileName }) => fileName).join(), 'base64url'),
    entries: Object.fromEntries(paths.map((path) => [`${path}.js`, entryOf(path).fileName])),
    publicNames: Object.fromEntries(exported.map((path) => [`${path}.js`, entryOf(path).exports])),
  }
  writeFileSync(join(dir, 'index.json'), JSON.stringify(index))
  const modules = parts.flatMap(({ moduleIds }) => moduleIds)
  writeFileSync(join(dir, 'LICENSE.txt'), collectLicences(root, modules))
  const loader = join(root, 'runner/platform/image/loader.ts')
  await build({ input: loader, platform: 'node', output: { file: join(outdir, LOADER), format: 'cjs' } })
  for (const program of IMAGE_PROGRAMS) writeFileSync(join(outdir, `${program}.js`), launcherOf(program))
}

/**
 * Turns an ES module, as rolldown prints it, into a function that returns its exports. Imports become constants, so an exported
 * variable must not change. Rolldown's own CommonJS output would read each import through a getter, at every use.
 */
function toScript(code, file) {
  const { staticImports, dynamicImports, importMetas } = parseSync(file, code).module
  const importText = ({ entries, moduleRequest }) => {
    const named = entries.filter(({ importName }) => importName.kind === 'Name')
    const list = named.map(({ importName, localName }) => `${importName.name}: ${localName.value}`)
    const whole = entries.filter((entry) => !named.includes(entry)).map(({ localName }) => localName.value)
    return `const ${[`{ ${list} }`, ...whole].map((target) => `${target} = requireModule('${moduleRequest.value}')`)};`
  }
  const edits = [
    ...staticImports.map((statement) => ({ ...statement, text: importText(statement) })),
    ...dynamicImports.map(({ start }) => ({ start, end: start + 'import'.length, text: 'importModule' })),
    ...importMetas.map((span) => ({ ...span, text: 'importMeta' })),
  ]
  const body = edits
    .sort((a, b) => b.start - a.start)
    .reduce((result, { start, end, text }) => result.slice(0, start) + text + result.slice(end), code)
    .replace(
      /^export \{([^}]*)\};\s*(?![\s\S])/m,
      (_, list) => `return {${list.replace(/(\S+) as ([\w$]+)/g, '$2: $1')}}`,
    )
  return `(function (requireModule, importModule, importMeta, FAULTLINE_IMAGE) { 'use strict'; ${body}\n})`
}

function launcherOf(program) {
  const pathTo = (file) => `./${posix.relative(posix.dirname(program), file)}`
  return `#!/usr/bin/env node
import { createRequire } from 'node:module'
const program =
  'bun' in process.versions || 'deno' in process.versions
    ? await import('${pathTo(moduleOf(program))}.js')
    : createRequire(import.meta.url)('${pathTo(LOADER)}')
        .loadImage(new URL('${pathTo('image')}/', import.meta.url), '${program}')
        .load('${program}.js')
const [start] = Object.values(program)
await start()
`
}

const suitesOnDemand = (root) => ({
  name: 'suites-on-demand',
  resolveId: {
    filter: { id: /^\.\/shipped-suites\.js$/ },
    handler: () => join(root, 'runner/loading/suites-on-demand.ts'),
  },
})

const compiledValidators = (outdir) => ({
  name: 'compiled-validators',
  load: {
    filter: { id: /traces.file.validators\.ts$/ },
    handler() {
      for (const [name, schema] of Object.entries(TRACE_SCHEMAS)) {
        const ajv = createAjv({ source: true, optimize: true })
        writeFileSync(join(outdir, `require/${name}-trace.cjs`), standaloneCode(ajv, ajv.compile(schema)))
      }
      return "export const validatorOf = (name) => requireModule('../require/' + name + '-trace.cjs')"
    },
  },
})

const lazyPackages = {
  name: 'lazy-packages',
  resolveId: { filter: { id: new RegExp(`^(${LAZY.join('|')})$`) }, handler: (name) => `\0lazy:${name}` },
  load: {
    filter: { id: /^\0lazy:/ },
    handler(id) {
      const name = id.slice('\0lazy:'.length)
      const specifier = BUNDLED.includes(name) ? `../require/${name}.cjs` : name
      const load = `let cached\nconst load = () => (cached ??= requireModule('${specifier}'))`
      return { code: [load, ...lazyExports(createRequire(import.meta.url)(name))].join('\n'), moduleSideEffects: false }
    },
  },
}
