// Bundles the library, the command line and the browser code with esbuild.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { decode, encode } from '@jridgewell/sourcemap-codec'
import { build } from 'esbuild'
import { minifySync } from 'rolldown/utils'
import { collectLicences } from './licences.mjs'
import { linkOwnImports } from './own-imports.mjs'
import { resolveReExports } from './re-exports.mjs'
import { BUNDLED, linkProxies, markProxies, writeProxies } from './require-proxies.mjs'

/**
 * Writes one file per entry point, and shared code in chunks: loading hundreds of small modules would take longer than
 * most commands, and again in each worker. Runtime dependencies stay external because a user's model shares them.
 */
export async function bundleLibrary(root, outdir, entryPoints) {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints,
    outdir,
    chunkNames: 'cli/[name]-[hash]',
    bundle: true,
    splitting: true,
    packages: 'external',
    plugins: [resolveReExports, markProxies],
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'warning',
    // Read on demand by runner/platform/stack.ts and cli/pages/source.
    sourcemap: 'external',
    sourcesContent: false,
    write: false,
  })
  for (const { path, text } of outputFiles) {
    const contents = path.endsWith('.map')
      ? compactSourceMap(text)
      : linkOwnImports(linkProxies(text, path, outdir), path, outdir)
    if (contents === undefined) continue
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, contents)
  }
  writeProxies(outdir)
  await bundleWithLicences(root, join(outdir, 'require/LICENSE.txt'), {
    entryPoints: BUNDLED.map((name) => ({ in: name, out: name })),
    outdir: join(outdir, 'require'),
    outExtension: { '.js': '.cjs' },
    external: ['acorn'],
    platform: 'node',
  })
}

/** Writes a minified bundle, and the licences of the packages in it. */
async function bundleWithLicences(root, licenceFile, options) {
  const common = { bundle: true, minify: true, metafile: true, legalComments: 'none', logLevel: 'warning' }
  const { metafile } = await build({ absWorkingDir: root, ...common, ...options })
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.keys(output.inputs))
  writeFileSync(licenceFile, collectLicences(root, inputs))
}

/**
 * Keeps exact columns only for models and properties, whose functions pages quote. Other code needs only the line, for
 * stack traces. Returns `undefined` for a map without sources.
 */
export function compactSourceMap(text) {
  const { version, sources, mappings } = JSON.parse(text)
  if (sources.length === 0) return undefined
  const needsColumns = sources.map((source) => /^(\.\.\/)+(models|properties)\//.test(source))
  const lines = decode(mappings).map((segments) =>
    segments
      .filter(([, source, line], i) => needsColumns[source] || line !== segments[i - 1]?.[2])
      .map(([at, source, line, column]) => [at, source, line, needsColumns[source] ? column : 0]),
  )
  return JSON.stringify({ version, sources, names: [], mappings: encode(lines) })
}

/** Bundles the scripts and styles that the command line embeds in each page. */
export async function bundleViewer(root, outdir) {
  await bundleWithLicences(root, join(outdir, 'viewer/LICENSE.txt'), {
    entryPoints: [
      { in: 'traces/viewer/start.tsx', out: 'page' },
      { in: 'traces/viewer/style.css', out: 'page' },
      { in: 'traces/viewer/remote.ts', out: 'remote' },
      { in: 'traces/viewer/recorded/start.tsx', out: 'recorded' },
      { in: 'traces/viewer/recorded.css', out: 'recorded' },
      { in: 'traces/viewer/check.ts', out: 'check' },
      { in: 'traces/viewer/check.css', out: 'check' },
      { in: 'real-systems/cli/pages/claims.css', out: 'claims' },
    ],
    outdir: join(outdir, 'viewer'),
    format: 'iife',
    charset: 'utf8',
    plugins: [resolveReExports],
    jsx: 'automatic',
    jsxImportSource: 'preact',
    // The first versions with DecompressionStream.
    target: ['chrome145', 'firefox144', 'safari26.2'],
  })
  // Every page embeds this script, and the names that this minifier chooses compress better than esbuild's.
  const page = join(outdir, 'viewer/page.js')
  const { code, errors } = minifySync(page, readFileSync(page, 'utf8'), { compress: false })
  if (errors.length > 0) throw new Error(errors[0].message)
  writeFileSync(page, code)
}

/** Bundles the replacement for `node:crypto` in pages, including its development dependency. */
export async function bundlePortableCrypto(root, outdir) {
  await bundleWithLicences(root, join(outdir, 'parts/crypto.LICENSE.txt'), {
    entryPoints: ['cli/pages/portable-crypto.ts'],
    outfile: join(outdir, 'parts/crypto.js'),
    format: 'esm',
  })
}
