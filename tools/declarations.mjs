// Writes the declarations (.d.ts) that the public entry points reach, in a form that TypeScript 5.6 accepts.
import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { listEntryPoints } from './entry-points.mjs'
import { expandOptionInterfaces } from './option-interfaces.mjs'
import { createReExportResolver } from './re-exports.mjs'

const tsc = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin/tsc')

/** Typed arrays take a type argument only since TypeScript 5.7. Omitting it means any buffer. */
const BUFFER_ARGUMENT = /\b((?:Big)?(?:Int|Uint|Float)\d+(?:Clamped)?Array)<ArrayBuffer(?:Like)?>/g
const RELATIVE_IMPORT = /(?:from |import ?\(?)["'](\.[^"']*)\.js["']/g
const DOC_COMMENT = /\/\*\*[\s\S]*?\*\//g

/**
 * With `"module": "node16"`, or before version 5.8, TypeScript rejects the import of an ES module in a CommonJS file,
 * although Node can require one. Re-exporting keeps one declaration of each type for both formats.
 */
const commonJsDeclaration = (path) =>
  `// @ts-ignore: Node can require this ES module\nexport * from './${basename(path)}.js'\n`

/** Does not check types: `npm run typecheck` does. */
export async function writeDeclarations(root, outdir) {
  const emitted = join(outdir, 'all-declarations')
  const args = ['-p', 'tsconfig.build.json', '--emitDeclarationOnly', '--noCheck', '--checkers', '1']
  // The compiler is written in Go, and collecting garbage less often shortens its run.
  const env = { GOGC: '400', ...process.env }
  await promisify(execFile)(process.execPath, [tsc, ...args, '--outDir', emitted], { cwd: root, env })
  const reachable = new Set(listEntryPoints(root).map(({ path }) => join(`${path}.d.ts`)))
  const resolveReExports = createReExportResolver('.d.ts')
  for (const file of reachable) {
    const expanded = expandOptionInterfaces(root, emitted, file, readFileSync(join(emitted, file), 'utf8'))
    const text = resolveReExports(join(emitted, file), expanded)
    for (const [, path] of text.replace(DOC_COMMENT, '').matchAll(RELATIVE_IMPORT))
      reachable.add(join(dirname(file), `${path}.d.ts`))
    mkdirSync(dirname(join(outdir, file)), { recursive: true })
    writeFileSync(join(outdir, file), text.replace(BUFFER_ARGUMENT, '$1'))
  }
  for (const { path } of listEntryPoints(root)) writeFileSync(join(outdir, `${path}.d.cts`), commonJsDeclaration(path))
  rmSync(emitted, { recursive: true })
}
