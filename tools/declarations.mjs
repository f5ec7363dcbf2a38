// Writes the declarations (.d.ts) that the public entry points reach, in a form that TypeScript 5.6 accepts.
import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, relative } from 'node:path'
import { promisify } from 'node:util'
import { parseAst } from 'rolldown/parseAst'
import { Visitor } from 'rolldown/utils'
import { resolveExports } from './declared-exports.mjs'
import { listEntryPoints } from './entry-points.mjs'
import { expandOptionInterfaces } from './option-interfaces.mjs'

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
  for (const file of reachable) {
    const expanded = expandOptionInterfaces(root, emitted, file, readFileSync(join(emitted, file), 'utf8'))
    const text = bypassEntryFiles(join(emitted, file), expanded)
    for (const [, path] of text.replace(DOC_COMMENT, '').matchAll(RELATIVE_IMPORT))
      reachable.add(join(dirname(file), `${path}.d.ts`))
    mkdirSync(dirname(join(outdir, file)), { recursive: true })
    writeFileSync(join(outdir, file), text.replace(BUFFER_ARGUMENT, '$1'))
  }
  rmSync(emitted, { recursive: true })
}

/** Takes each name from the file that declares it. The package would otherwise need the declarations of all that an entry file exports. */
function bypassEntryFiles(file, text) {
  const source = ({ start, end }) => text.slice(start, end)
  const isEntryFile = (literal) => /^\..*\/(index|internal)\.js$/.test(literal?.value)
  const homeOf = ({ value }, name) => {
    const home = resolveExports(join(dirname(file), value.replace(/\.js$/, '.d.ts'))).get(name)
    if (home?.name !== name || resolveExports(home.file).get(name) !== home) return `'${value}'`
    return `'./${relative(dirname(file), home.file)
      .replaceAll('\\', '/')
      .replace(/\.d\.ts$/, '.js')}'`
  }
  const edits = []
  const split = (keyword) => (node) => {
    if (!isEntryFile(node.source) || source(node).includes('/**') || source(node).includes('* as ')) return
    const type = node[`${keyword}Kind`] === 'type' ? ' type' : ''
    const statementOf = (each) =>
      `${keyword}${type} { ${source(each)} } from ${homeOf(node.source, (each.imported ?? each.local).name)};`
    edits.push([node, node.specifiers.map(statementOf).join(' ')])
  }
  new Visitor({
    ImportDeclaration: split('import'),
    ExportNamedDeclaration: split('export'),
    TSImportType({ source, qualifier }) {
      if (isEntryFile(source) && qualifier?.name) edits.push([source, homeOf(source, qualifier.name)])
    },
  }).visit(parseAst(text, { lang: 'dts' }))
  return edits.reduceRight((result, [{ start, end }, edit]) => result.slice(0, start) + edit + result.slice(end), text)
}
