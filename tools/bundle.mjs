// Bundles the library and the browser code.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { minifySync } from 'rolldown/utils'
import { isBare, writeChunks } from './chunks.mjs'
import { collectLicences } from './licences.mjs'
import { linkOwnImports } from './own-imports.mjs'
import { BUNDLED, linkProxies, markProxies, PROXIED, writeProxies } from './require-proxies.mjs'

/**
 * Writes one file per entry point, and shared code in chunks: loading hundreds of small modules would take longer than
 * most commands, and again in each worker. Runtime dependencies stay external because a user's model shares them.
 * `entries` maps each path in dist/, without an extension, to its source.
 */
export async function bundleLibrary(root, outdir, entries) {
  await writeChunks(root, {
    input: {
      input: entries,
      external: (id, importer) => isBare(id, importer) && !PROXIED.includes(id),
      plugins: [markProxies],
    },
    output: { dir: outdir, chunkFileNames: 'cli/[name]-[hash].js' },
    finish: (code, file) => linkOwnImports(linkProxies(code, file, outdir), file, outdir),
  })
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
