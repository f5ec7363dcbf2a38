/** Compiles a model to an ES module that imports the playground's modules, and maps positions back to the source. */
import type { Identifier, Literal, Program } from 'acorn'
import { noSuchName } from '../../../kernel/base/index.js'
import { applyEdits, type DerivedCode, type Edit, lineStartsOf, SourceError } from './edits.js'
import { KEY_FUNCTION, readPositionEdits } from './read-positions.js'
import type { Position } from './stack-frames.js'
import { stripTypes } from './strip-types.js'

export interface CompiledModel {
  readonly code: string
  readonly toSource: (position: Position) => Position
}

export interface ProvidedModule {
  readonly url: string
  readonly exports: readonly string[]
}

/** Loads a module, by the name that a model imports. */
type ProvidedModules = ReadonlyMap<string, () => Promise<ProvidedModule>>

class CompileError extends Error {
  override readonly name = 'CompileError'
}

function positionAt(text: string, offset: number): Position {
  const lines = text.slice(0, offset).split('\n')
  return { line: lines.length, column: lines.at(-1)!.length + 1 }
}

const nameOf = (node: Identifier | Literal): string => (node.type === 'Identifier' ? node.name : String(node.value))

/** A browser would report a missing module or export without its line. */
async function importEdits({ body }: Program, { toSource }: DerivedCode, modules: ProvidedModules): Promise<Edit[]> {
  const edits: Edit[] = []
  for (const statement of body) {
    if (!('source' in statement) || !statement.source) continue
    const { start, end, value } = statement.source
    const provided = await modules.get(String(value))?.()
    if (provided === undefined)
      throw new SourceError(
        `the playground has no module '${value}'. It has ${[...modules.keys()].join(', ')}`,
        toSource(start),
      )
    for (const specifier of 'specifiers' in statement ? statement.specifiers : []) {
      if (specifier.type === 'ImportNamespaceSpecifier') continue
      const imported = 'imported' in specifier ? specifier.imported : specifier.local
      const name = specifier.type === 'ImportDefaultSpecifier' ? 'default' : nameOf(imported)
      if (!provided.exports.includes(name))
        throw new SourceError(
          noSuchName('export', name, provided.exports, { where: `of ${value}` }),
          toSource(specifier.start),
        )
    }
    edits.push({ start, end, text: JSON.stringify(provided.url), origin: start })
  }
  return edits
}

/** Throws an error that names the line of a mistake. */
export async function compile(
  source: string,
  file: string,
  modules: ProvidedModules,
  rewritesReads: boolean,
): Promise<CompiledModel> {
  try {
    const stripped = stripTypes(source)
    const { program } = stripped
    const reads = rewritesReads ? readPositionEdits(program, stripped.code) : []
    const { code, toSource } = applyEdits(stripped, [...(await importEdits(program, stripped, modules)), ...reads])
    const lineStarts = lineStartsOf(code)
    return {
      code: rewritesReads ? `${code}\n${KEY_FUNCTION}` : code,
      toSource: ({ line, column }) => positionAt(source, toSource((lineStarts[line - 1] ?? code.length) + column - 1)),
    }
  } catch (error) {
    if (!(error instanceof SourceError)) throw error
    const { line, column } = positionAt(source, error.offset)
    throw new CompileError(`${error.message} (${file}:${line}:${column})`)
  }
}
