// Writes the declarations (.d.ts) that the public entry points reach, in a form that TypeScript 5.6 accepts.
import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { listEntryPoints } from './entry-points.mjs'
import { expandOptionInterfaces } from './option-interfaces.mjs'
import { createReExportResolver } from './re-exports.mjs'

const tsc = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin/tsc')

/** Typed arrays take a type argument only since TypeScript 5.7. Omitting it means any buffer. */
const BUFFER_ARGUMENT = /\b((?:Big)?(?:Int|Uint|Float)\d+(?:Clamped)?Array)<ArrayBuffer(?:Like)?>/g
const RELATIVE_IMPORT = /(?:from |import ?\(?)["'](\.[^"']*)\.js["']/g
const DOC_COMMENT = /\/\*\*[\s\S]*?\*\//g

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
  rmSync(emitted, { recursive: true })
}
