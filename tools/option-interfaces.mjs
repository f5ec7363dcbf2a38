// Writes out `OptionsOf<typeof TABLE>` in declaration files as plain members. The compiler drops the doc comments of
// entries that a table takes from another file, and a mapped type says nothing in the API reference.
import { readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { parseAst } from 'rolldown/parseAst'
import { resolveName } from './declared-exports.mjs'

const DERIVED = /(?:,| extends) OptionsOf<typeof (\w+)> \{/g
const TYPE_NAME = /import\(["']([^"']+)\.js["']\)\.(\w+)|(?<!["'])\b[A-Z]\w+/g

/** Returns the doc comment of each entry of a table in the sources. An entry without one has its help as a sentence. */
function docsOf(file, name) {
  const text = readFileSync(file, 'utf8')
  const { body } = parseAst(text, { lang: 'ts' })
  const from = body.find(({ specifiers }) => specifiers?.some(({ local }) => local.name === name))
  if (from) return docsOf(join(dirname(file), from.source.value.replace(/\.js$/, '.ts')), name)
  const constants = body.flatMap((statement) => (statement.declaration ?? statement).declarations ?? [])

  function ofTable(node) {
    if (node.type === 'Identifier') return docsOf(file, node.name)
    if (node.type === 'CallExpression') return ofTable(node.arguments.at(-1))
    const entries = node.properties.map(({ argument, key, value, start }, i) => {
      if (argument) return ofTable(argument)
      const comment = /\/\*\*[\s\S]*?\*\//.exec(text.slice(node.properties[i - 1]?.end ?? node.start, start))
      return { [key.name]: comment?.[0].replace(/\n +/g, '\n     ') ?? ofEntry(value) }
    })
    return Object.assign({}, ...entries)
  }

  function ofEntry({ object, property, arguments: [, help, details] = [] }) {
    if (object) return ofTable(object)[property.name]
    if (typeof help?.value !== 'string') return undefined
    const stated = details?.properties.find(({ key }) => key.name === 'defaultText')?.value.value
    const suffix = stated === undefined ? '' : ` Default: ${stated.toLocaleString('en')}.`
    return `/** ${help.value[0].toUpperCase()}${help.value.slice(1)}.${suffix} */`
  }

  return ofTable(constants.find(({ id }) => id.name === name).init)
}

/** `path` is that of a declaration file, from `emitted`. */
export function expandOptionInterfaces(root, emitted, path, text) {
  const file = join(emitted, path)
  const imports = new Set()
  const expanded = text.replace(DERIVED, (_, name) => {
    const table = resolveName(file, name)
    const tableText = readFileSync(table.file, 'utf8')
    const docs = docsOf(join(root, path.replace(/\.d\.ts$/, '.ts')), name)
    const importType = (written, from, type = written) => {
      const home = from ? join(dirname(table.file), `${from}.d.ts`) : resolveName(table.file, type)?.file
      const specifier =
        home &&
        `./${relative(dirname(file), home)
          .replaceAll('\\', '/')
          .replace(/\.d\.ts$/, '.js')}`
      if (home && resolveName(file, type) === undefined) imports.add(`import type { ${type} } from '${specifier}';\n`)
      return type
    }
    const members = table.parts[0].node.id.typeAnnotation.typeAnnotation.members.flatMap(({ key, typeAnnotation }) => {
      let type = typeAnnotation.typeAnnotation
      while (type.typeName?.name === 'NoInfer') [type] = type.typeArguments.params
      const { start, end } = type.typeArguments.params[1]
      const input = tableText.slice(start, end).replace(TYPE_NAME, (all, from, type) => importType(all, from, type))
      if (input === 'never') return []
      if (docs[key.name] === undefined) throw new Error(`${name}.${key.name} needs a doc comment`)
      return `\n    ${docs[key.name]}\n    readonly ${key.name}?: ${input} | undefined;`
    })
    return ` {${members.join('')}`
  })
  if (expanded === text) return text
  // Without the tables, the package needs none of the declarations that they import.
  const TABLES = /^declare const \w+_OPTIONS?: \{[\s\S]*?^\};\n|\b(?:type OptionsOf|[A-Z]+_OPTIONS)\b,?/gm
  return expanded.replace(TABLES, '').replace(/^import/m, `${[...imports].join('')}import`)
}
