/**
 * The bundler turns a top-level `const`, `let` or `class` into a `var`. An import that a cycle leaves uninitialised is
 * then `undefined`, where Node throws. This finds such reads among the statements that always run when a module loads.
 */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { AnyNode, Identifier } from 'acorn'
import type { Metafile } from 'esbuild'
import { forEachChild, packageTypeOf } from '../../../runner/compiler/index.js'
import { SandboxError } from './errors.js'
import { parseBundle } from './sloppy-mode.js'
import { createLocator } from './source-lines.js'
import { moduleBodyOf } from './top-level-await.js'

const isOwn = (file: string): boolean => !file.includes('node_modules/') && !file.startsWith('<')

function hasOwnCycle(modules: Metafile['inputs']): boolean {
  const isOpen = new Map<string, boolean>()
  function reachesOpen(file: string): boolean {
    if (isOpen.has(file)) return isOpen.get(file)!
    isOpen.set(file, true)
    const found = modules[file]?.imports.some(({ path }) => isOwn(path) && reachesOpen(path)) ?? false
    isOpen.set(file, false)
    return found
  }
  return Object.keys(modules).filter(isOwn).some(reachesOpen)
}

/** The variables that evaluating `node` reads on every path. */
function certainReads(node: AnyNode | null | undefined): Identifier[] {
  if (!node || node.type.includes('Function')) return []
  switch (node.type) {
    case 'Identifier':
      return [node]
    case 'VariableDeclarator':
      return certainReads(node.init)
    case 'MemberExpression':
      return [...certainReads(node.object), ...(node.computed ? certainReads(node.property) : [])]
    case 'Property':
      return [...(node.computed ? certainReads(node.key) : []), ...certainReads(node.value)]
    case 'ClassExpression':
      return [node.superClass, ...node.body.body.map(staticValueOf)].flatMap(certainReads)
    case 'IfStatement':
    case 'ConditionalExpression':
      return certainReads(node.test)
    case 'LogicalExpression':
      return certainReads(node.left)
    case 'ChainExpression':
      return []
    default: {
      if (node.type.endsWith('Statement') && node.type !== 'ExpressionStatement') return []
      const children: AnyNode[] = []
      forEachChild(node, (child) => children.push(child))
      return children.flatMap(certainReads)
    }
  }
}

const staticValueOf = (member: AnyNode): AnyNode | null | undefined =>
  member.type === 'PropertyDefinition' && member.static ? member.value : undefined

/** Throws `SandboxError` if Node could not load the program. */
export function expectInitialisedImports(code: string, map: string, modules: Metafile['inputs'], folder: string): void {
  if (!hasOwnCycle(modules)) return
  const body = moduleBodyOf(parseBundle(code, { locations: true }))
  const locate = createLocator(map)
  const sourceOf = ({ loc }: AnyNode) => locate(loc!.start.line, loc!.start.column + 1)
  const declarators = body.flatMap((node) => (node.type === 'VariableDeclaration' ? node.declarations : []))
  const declared = new Map(declarators.flatMap(({ id }) => (id.type === 'Identifier' ? [[id.name, id] as const] : [])))
  for (const read of body.flatMap(certainReads)) {
    const declaration = declared.get(read.name)
    if (declaration === undefined || declaration.start < read.start) continue
    const [reader, owner] = [sourceOf(read), sourceOf(declaration)]
    if (!reader || !owner || reader.file === owner.file || !isOwn(reader.file) || !isOwn(owner.file)) continue
    const path = resolve(folder, owner.file)
    // CommonJS, `var` and `enum` give `undefined` in Node, too.
    if (packageTypeOf(path) !== 'module') continue
    if (!/\b(const(?!\s+enum)|let|class)\b/.test(readFileSync(path, 'utf8').split('\n')[owner.line - 1] ?? '')) continue
    throw new SandboxError(
      `${reader.file}:${reader.line} reads ${read.name} before ${owner.file}:${owner.line} initialises it, because of an ` +
        'import cycle. Node throws a ReferenceError there. Break the cycle, or read the value inside a function',
    )
  }
}
