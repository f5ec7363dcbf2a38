// Prints every import below the working directory that layers.mjs forbids, and then exits with 1.
// Biome's rule for this matches the text of a path, and does not see `import('…').Type`.
import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { parseSync, Visitor } from 'rolldown/utils'
import { findUnlistedFolder, hasRules, refusalOf } from './import-rules.mjs'

/**
 * Returns the imports of a module whose specifiers are constant, with those of types and the dynamic ones.
 * @param {string} file
 * @returns {{ specifier: string, line: number, isType: boolean }[]}
 */
function importsOf(file) {
  const text = readFileSync(file, 'utf8')
  const { program, errors } = parseSync(file, text)
  if (errors.length > 0) throw new Error(`${file} cannot be parsed: ${errors[0].message}`)
  const imports = []
  function record({ type, source, start, importKind, exportKind }) {
    const specifier = source?.expressions?.length === 0 ? source.quasis[0].value.cooked : source?.value
    if (specifier === undefined) return
    const isType = type === 'TSImportType' || (importKind ?? exportKind) === 'type'
    imports.push({ specifier, line: text.slice(0, start).split('\n').length, isType })
  }
  new Visitor({
    ImportDeclaration: record,
    ExportNamedDeclaration: record,
    ExportAllDeclaration: record,
    ImportExpression: record,
    TSImportType: record,
  }).visit(program)
  return imports
}

const isGenerated = (path) => /^(node_modules|dist(-[^.]*)?)$/.test(basename(path))
const files = globSync('**/*.{ts,tsx,mts,cts,js,jsx,mjs,cjs}', { exclude: isGenerated })
  .map((file) => file.replaceAll('\\', '/'))
  .filter(hasRules)
  .sort()
const importsByFile = new Map(files.map((file) => [file, importsOf(file)]))
const loadedBy = (file) => (importsByFile.get(file) ?? []).flatMap(({ specifier, isType }) => (isType ? [] : specifier))

const complaints = files.flatMap((file) => {
  const unlisted = findUnlistedFolder(file)
  if (unlisted !== undefined) return `${file}:1: ${unlisted}/ has no place among the layers. Give it one.`
  return importsByFile.get(file).flatMap(({ specifier, line }) => {
    const refusal = refusalOf(file, specifier, loadedBy)
    return refusal === undefined ? [] : `${file}:${line}: '${specifier}' is refused: ${refusal}.`
  })
})

if (complaints.length > 0) {
  console.error(
    `${complaints.join('\n')}\n\nThe rules are in tools/layers.mjs. After a change, run: npm run docs -- layers`,
  )
  process.exitCode = 1
}
