// Resolves the exports of a declaration file (.d.ts) to their declarations and doc comments.
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseAst } from 'rolldown/parseAst'

const modules = new Map()

/** Returns a map from each exported name to its declaration: `{ name, file, parts: [{ node, code, doc }] }`. */
export function resolveExports(file) {
  return new Map([...loadModule(file).exported].map(([name, resolve]) => [name, resolve()]))
}

/** Resolves a name in the scope of a file. Returns `undefined` for globals, type parameters and other packages. */
export const resolveName = (file, name) => loadModule(file).scope.get(name)?.()

export const stripComment = (comment = '') =>
  comment
    .slice(3, -2)
    .replace(/^[ \t]*\* ?/gm, '')
    .trim()

/** Bindings are resolved lazily, because type imports may be cyclic. */
function loadModule(file) {
  if (modules.has(file)) return modules.get(file)
  const [scope, exported] = [new Map(), new Map()]
  modules.set(file, { scope, exported })
  const text = readFileSync(file, 'utf8')
  let previousEnd = 0
  for (const statement of parseAst(text, { lang: 'dts' }).body) {
    const { type, source, specifiers = [], start, end } = statement
    const doc = stripComment(
      text
        .slice(previousEnd, start)
        .match(/\/\*\*[\s\S]*?\*\//g)
        ?.at(-1),
    )
    previousEnd = end
    const target = source?.value.startsWith('.') && join(dirname(file), source.value.replace(/\.js$/, '.d.ts'))
    const importName = (name) => () => (target ? loadModule(target).exported.get(name)?.() : undefined)
    if (type === 'ImportDeclaration') {
      for (const { local, imported } of specifiers) scope.set(local.name, importName(imported?.name))
    } else if (type === 'ExportAllDeclaration' && statement.exported) {
      const { name } = statement.exported
      exported.set(name, () => ({ name, file: target, parts: [{ node: statement, code: `namespace ${name}`, doc }] }))
    } else if (type === 'ExportAllDeclaration') {
      for (const [name, resolve] of loadModule(target).exported) if (!exported.has(name)) exported.set(name, resolve)
    } else {
      for (const { local, exported: alias } of specifiers)
        exported.set(alias.name, source ? importName(local.name) : () => resolveName(file, local.name))
      const node = statement.declaration ?? statement
      for (const { name, declarator, code } of declaredNames(node, text)) {
        // Overloads, and a type and a value of the same name, are parts of one declaration.
        const declaration = scope.get(name)?.() ?? { name, file, parts: [] }
        declaration.parts.push({ node: declarator, code, doc })
        scope.set(name, () => declaration)
        if (statement.declaration) exported.set(name, () => declaration)
      }
    }
  }
  return { scope, exported }
}

/** A destructured constant is shown as one constant for each of its names. */
function declaredNames(node, text) {
  const source = ({ start, end }) => text.slice(start, end)
  if (node.declarations === undefined)
    return node.id ? [{ name: node.id.name, declarator: node, code: source(node) }] : []
  return node.declarations.flatMap((declarator) => {
    const { type, name, properties, typeAnnotation } = declarator.id
    if (type !== 'ObjectPattern') return { name, declarator, code: `const ${source(declarator)}` }
    return properties.map(({ key, value }) => ({
      name: value.name,
      declarator,
      code: `const ${value.name}: ${source(typeAnnotation.typeAnnotation)}['${key.name}']`,
    }))
  })
}
