// Builds the image (see runner/platform/image/index.ts), and the launchers that start programs from it.
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, posix } from 'node:path'
import { build } from 'esbuild'
import { compactSourceMap } from './bundle.mjs'
import { collectLicences } from './licences.mjs'
import { createReExportResolver } from './re-exports.mjs'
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
const INLINED = /^(commander|fast-check|fastest-levenshtein|picocolors|pure-rand)(\/|$)/
/** Beside the chunks, so that the package's files have the same relative paths from both. */
const IMAGE = 'cli/image.js'
const LOADER = 'cli/image-loader.cjs'

/** The exports of `faultline/properties` that load every model. */
const CATALOGUES = ['catalogue', 'actorSpecs', 'machineSpecs']
/** Takes the place of properties/shipped-suites.ts. */
const SUITES_ON_DEMAND = `
import { shippedSuitesNamed } from '../runner/loading/model-specifier.js'
export function suitesAround(protocol) {
  const owners = shippedSuitesNamed(protocol).filter((owner) => owner !== null)
  const own = owners.map(({ part, name }) => FAULTLINE_IMAGE.modules['parts/' + part]()[name])
  if (own.some((suite) => suite.protocol.name === protocol)) return own
  return [...require('./catalogue.ts').catalogue, ...require('./suites/specs/index.ts').actorSpecs]
}`

/** Where the ES module of a program is written. Runtimes other than Node use it. */
export const moduleOf = (program) => `${program}.module`

/** `exported` and `internal` are esbuild entry points, which become modules of the image. The ES modules must be built. */
export async function writeImage(root, outdir, exported, internal) {
  const properties = exportsOfProperties(root)
  const narrow = properties.flatMap(({ name }) => (CATALOGUES.includes(name) ? [] : name))
  writeFileSync(join(outdir, 'properties/narrow.facade.js'), reExport('properties/index.js', narrow))
  for (const { out } of exported) writeFileSync(join(outdir, `${out}.facade.js`), facadeOf(outdir, `${out}.js`))
  const common = { absWorkingDir: root, bundle: true, format: 'cjs', platform: 'node', target: 'node26' }
  const moduleSource = (entry) =>
    entry.out === 'properties/index' ? lazyModule(properties) : `require('./${entry.in}')`
  const table = [...exported, ...internal].map((entry) => `'${entry.out}.js': () => ${moduleSource(entry)}`)
  const [{ outputFiles, metafile }] = await Promise.all([
    build({
      ...common,
      stdin: { contents: `Object.assign(FAULTLINE_IMAGE.modules, { ${table.join(',\n')} })`, resolveDir: root },
      outfile: join(outdir, IMAGE),
      banner: { js: "(function (FAULTLINE_IMAGE, require, imageUrl, importModule) { 'use strict'" },
      footer: { js: '})' },
      define: { 'import.meta.url': 'imageUrl' },
      plugins: [imagePlugin],
      legalComments: 'none',
      logLevel: 'warning',
      sourcemap: 'external',
      sourcesContent: false,
      metafile: true,
      write: false,
    }),
    build({ ...common, entryPoints: ['runner/platform/image/loader.ts'], outfile: join(outdir, LOADER) }),
  ])
  const [map, code] = outputFiles.map(({ text }) => text)
  const script = escapeNonAscii(code)
  writeFileSync(join(outdir, IMAGE), script)
  writeFileSync(join(outdir, `${IMAGE}.map`), compactSourceMap(map))
  writeFileSync(join(outdir, 'cli/image.LICENSE.txt'), collectLicences(root, Object.keys(metafile.inputs)))
  const digest = createHash('sha256').update(script).digest('base64url')
  for (const program of IMAGE_PROGRAMS) writeFileSync(join(outdir, `${program}.js`), launcherOf(program, digest))
}

/** esbuild escapes strings and names, but not regular expressions and comments. */
const escapeNonAscii = (code) =>
  code.replace(/[^\0-\x7f]/gu, (character) =>
    character.replace(/[\s\S]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`),
  )

/** See runner/compiler/image-facade.ts. */
function facadeOf(outdir, path) {
  const [, list] = /^export \{([^}]*)\};\s*$/m.exec(readFileSync(join(outdir, path), 'utf8'))
  return reExport(path, list.match(/[\w$]+(?=,|\s*$)/g))
}

/** The values that `faultline/properties` exports, each with the file that it comes from. */
function exportsOfProperties(root) {
  const statements = readFileSync(join(root, 'properties/index.ts'), 'utf8').matchAll(
    /^export \{([^}]*)\} from '\.\/(.+)\.js'/gm,
  )
  return [...statements].flatMap(([, list, file]) =>
    list
      .replace(/type \w+/g, '')
      .match(/\w+/g)
      .map((name) => ({ name, file: `properties/${file}.ts` })),
  )
}

/** The source of a module object that evaluates each file only when one of its names is read. */
function lazyModule(exports) {
  const getters = exports.map(({ name, file }) => `get ${name}() { return require('./${file}').${name} }`)
  return `Object.defineProperty({ ${getters.join(', ')} }, '__esModule', { value: true })`
}

function reExport(path, names) {
  const module = `globalThis[Symbol.for('faultline.image')].modules['${path}']()`
  const locals = names.map((name) => `${name}: _${name}`)
  return `const { ${locals.join(', ')} } = ${module}\nexport { ${names.map((name) => `_${name} as ${name}`).join(', ')} }\n`
}

function launcherOf(program, digest) {
  const pathTo = (file) => `./${posix.relative(posix.dirname(program), file)}`
  return `#!/usr/bin/env node
import { createRequire } from 'node:module'
const program =
  'bun' in process.versions || 'deno' in process.versions
    ? await import('${pathTo(moduleOf(program))}.js')
    : createRequire(import.meta.url)('${pathTo(LOADER)}')
        .loadImage(new URL('${pathTo(IMAGE)}', import.meta.url), '${digest}', '${program}')
        .modules['${program}.js']()
const [start] = Object.values(program)
await start()
`
}

const imagePlugin = {
  name: 'image',
  setup({ onResolve, onLoad }) {
    const rewrite = createReExportResolver('.ts')
    onLoad({ filter: /[\\/]properties[\\/]shipped-suites\.ts$/ }, () => ({ contents: SUITES_ON_DEMAND }))
    onLoad({ filter: /\.tsx?$/ }, ({ path }) => ({
      contents: rewrite(path, readFileSync(path, 'utf8'))
        .replace(/\bawait import\((?!\s*'\.)/g, 'await importModule(')
        .replace(/\bimport\.meta\.resolve\((\w+)\)/g, "require('node:url').pathToFileURL(require.resolve($1))"),
      loader: 'default',
    }))
    onResolve({ filter: /^[^./]/ }, ({ path, kind, namespace }) => {
      if (kind === 'entry-point' || INLINED.test(path)) return undefined
      return LAZY.includes(path) && namespace !== 'lazy' ? { path, namespace: 'lazy' } : { path, external: true }
    })
    onLoad({ filter: /./, namespace: 'lazy' }, ({ path }) => {
      const specifier = BUNDLED.includes(path) ? `../require/${path}.cjs` : path
      const load = `let cached\nconst load = () => (cached ??= require('${specifier}'))`
      return { contents: [load, ...lazyExports(createRequire(import.meta.url)(path))].join('\n') }
    })
    onResolve({ filter: /^\./, namespace: 'lazy' }, ({ path }) => ({ path, external: true }))
  },
}
