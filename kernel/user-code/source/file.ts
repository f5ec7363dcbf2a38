/** A file of the user as a syntax tree. The tree separates a certain mistake from an idiom that behaves the same at run time. */

import type { SourceLocation } from '../../base/errors.js'
import { ModelError } from '../../base/errors.js'
import { onReload } from '../../base/reload.js'
import { type ModelWarning, makeWarning } from '../diagnostics.js'
import { displayPath, locationSuffix } from '../location.js'
import { sourceHost } from '../source-host.js'
import { parseProgram } from './parse.js'
import { keyName, nodesWithin, type SyntaxNode } from './tree.js'

export class SourceFile {
  /** Parents come first. Empty if the file cannot be read or parsed. */
  readonly nodes: readonly SyntaxNode[] = []
  /** Set if the file cannot be parsed. Whoever reads `nodes` to find mistakes must report it. */
  readonly warning: ModelWarning | undefined
  readonly #lineStarts: readonly number[]

  constructor(
    readonly file: string,
    readonly text: string | undefined,
  ) {
    // These are the line breaks of stack traces and source maps.
    const breaks = [...(text ?? '').matchAll(/\r\n|[\n\r\u2028\u2029]/g)]
    this.#lineStarts = [0, ...breaks.map(({ 0: token, index }) => index + token.length)]
    if (text === undefined) return
    const dialect = /\.[cm]?ts$/.test(file) ? 'ts' : /\.[jt]sx$/.test(file) ? 'tsx' : 'js'
    const parsed = parseProgram(file.endsWith('.json') ? `(${text})` : text, dialect)
    if ('type' in parsed) this.nodes = nodesWithin(parsed)
    else {
      const message = `cannot be checked for mistakes, because Faultline cannot parse it: ${parsed.problem}; write that line another way`
      this.warning = makeWarning('unparsed-source', message, this.locate({ start: parsed.offset }))
    }
  }

  locate({ start }: Pick<SyntaxNode, 'start'>): SourceLocation {
    const index = this.#lineStarts.findLastIndex((lineStart) => lineStart <= start)
    return { file: this.file, line: index + 1, column: start - this.#lineStarts[index]! + 1 }
  }

  /** Returns the innermost node at a location. Throws `ModelError` if the file cannot be parsed: a mistake would pass. */
  nodeAt({ line, column }: SourceLocation): SyntaxNode | undefined {
    const { file, warning } = this
    if (warning !== undefined)
      throw new ModelError(displayPath(file), warning.message + locationSuffix({ file, line: warning.line, column }))
    const offset = this.#lineStarts[line - 1]! + column - 1
    return this.nodes.findLast(({ start, end }) => start <= offset && offset < end)
  }
}

/** The tree of an unchanged file refers to those of its imports, so a reload drops it too. */
const files = new Map<string, SourceFile>()
onReload(() => files.clear())

/** Returns undefined if there is no such file. */
export function readSourceText(file: string): string | undefined {
  try {
    // A static import would break the browser bundle.
    return sourceHost ? sourceHost.readText(file) : process.getBuiltinModule('node:fs').readFileSync(file, 'utf8')
  } catch {
    return undefined
  }
}

/** Parses a file, once for each version of its text. */
export function loadSource(file: string): SourceFile {
  // Node drops a byte order mark. A compiler that counts it is off by one column, which is still inside a name.
  const text = readSourceText(file)?.replace(/^\ufeff/, '')
  if (!files.has(file) || files.get(file)!.text !== text) files.set(file, new SourceFile(file, text))
  return files.get(file)!
}

/** Returns the call that a stack frame points to. Engines point to some token of the callee, or to the parenthesis. */
export function findCall(location: SourceLocation): SyntaxNode | undefined {
  let node = loadSource(location.file).nodeAt(location)
  while (node?.role.startsWith('MemberExpression.') || node?.role.endsWith('.callee')) {
    if (node.role.endsWith('.callee')) return node.parent
    node = node.parent
  }
  return node?.callee && node
}

export const declaresKey = (node: SyntaxNode, key: string | undefined): boolean =>
  node.key !== undefined && node.parent.type !== 'ObjectPattern' && keyName(node) === key

/** Finds a path of nested keys, such as `receive` and `vote`, in the arguments of a call. */
export function findKeyInCall(
  call: SourceLocation | undefined,
  ...keys: readonly string[]
): SourceLocation | undefined {
  if (call === undefined) return undefined
  const source = loadSource(call.file)
  let found = source.warning ? undefined : findCall(call)
  for (const key of keys) {
    const parts = found?.arguments ?? found?.childNodes ?? []
    found = parts.flatMap((part) => nodesWithin(part)).find((node) => declaresKey(node, key))
  }
  return found && source.locate(found)
}

export function findKeyInFile(file: string, key: string): SourceLocation | undefined {
  const source = loadSource(file)
  const found = source.nodes.find((node) => declaresKey(node, key))
  return found && source.locate(found)
}
