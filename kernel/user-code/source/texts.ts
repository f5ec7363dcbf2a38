/** The strings that some source files test for, and those that they can produce. In doubt, a string counts as produced. */
import type { SourceFile } from './file.js'
import { calleeNameOf, comparandOf, keyName, type SyntaxNode, stringOf } from './tree.js'

const SEARCH = /^(has|get|includes|contains|indexOf|startsWith|endsWith)$/
const SUBSTRING_SEARCH = /^(includes|indexOf|startsWith|endsWith)$/
const CUTTING = /^(split|slice|substring|replace|replaceAll|match|exec)$/
const CASE_CHANGE = /^to(Locale)?(Upper|Lower)Case$/

/** A string literal that is compared with a value, or looked up. */
export interface TextTest {
  readonly source: SourceFile
  readonly node: SyntaxNode
  /** Whether it may be searched for within a longer string. */
  readonly mayBePart: boolean
}

/** Caches the analysis of each list of files. The outer key is the first file, so that its entries are freed when it is edited. */
const analyses = new WeakMap<object, Map<string, { readonly files: SourceFile[]; readonly texts: SourceTexts }>>()

export class SourceTexts {
  readonly tests = new Map<string, TextTest[]>()
  /** The strings that are written out other than in a test. */
  readonly written = new Set<string>()
  /** Those, and whatever else may become a string: the names of keys, enum members and classes, and the parts of cut strings. */
  readonly #pieces = new Set<string>()
  /** The strings that are joined to others. */
  readonly #joints = new Set<string>()
  readonly #changesCase: boolean

  /** Every system of a model asks about the same files. An edited file is a new object, so no result is stale. */
  static of(files: Iterable<SourceFile>): SourceTexts {
    const list = [...files]
    const known = analyses.getOrInsertComputed(list[0] ?? SourceTexts, () => new Map())
    const key = list.map(({ file }) => file).join('\n')
    if (!known.get(key)?.files.every((file, i) => file === list[i]))
      known.set(key, { files: list, texts: new SourceTexts(list) })
    return known.get(key)!.texts
  }

  constructor(files: Iterable<SourceFile>) {
    const methods = new Set<string>()
    for (const source of files)
      for (const node of source.nodes) {
        if (node.callee?.object !== undefined) methods.add(calleeNameOf(node))
        const name = nameDeclaredBy(node)
        if (name !== undefined) this.#pieces.add(name)
        const text = stringOf(node)
        // A template without placeholders counts once, as a whole.
        if (text !== undefined && stringOf(node.parent) === undefined) this.#addLiteral(source, node, text)
      }
    this.#changesCase = [...methods].some((method) => CASE_CHANGE.test(method))
    // A sentence, such as the name of a property, may repeat a misspelt word.
    if ([...methods].some((method) => CUTTING.test(method)))
      for (const text of this.written) if (!/\s/.test(text)) this.#addWords(text)
  }

  /** Whether the string is written out, is a name, or can be joined from such pieces and numbers. */
  mayProduce(text: string): boolean {
    const fold = (each: string): string => (this.#changesCase ? each.toLowerCase() : each)
    const [wanted, pieces] = [fold(text), new Set([...this.#pieces].map(fold))]
    if (pieces.has(wanted)) return true
    const isMadeOfPieces = (rest: string): boolean => {
      const ends = new Set([0])
      for (const start of ends)
        for (let end = start + 1; end <= rest.length; end++)
          if (pieces.has(rest.slice(start, end)) || /^\d+$/.test(rest.slice(start, end))) ends.add(end)
      return ends.has(rest.length)
    }
    // Short pieces, such as the names `a` and `b`, spell many strings by chance. So one piece must be known to be joined.
    return [...this.#joints].map(fold).some((joint) => {
      for (let at = wanted.indexOf(joint); at >= 0; at = wanted.indexOf(joint, at + 1))
        if (isMadeOfPieces(wanted.slice(0, at)) && isMadeOfPieces(wanted.slice(at + joint.length))) return true
      return false
    })
  }

  #addLiteral(source: SourceFile, node: SyntaxNode, text: string): void {
    if (comparandOf(node)?.operator === 'typeof') return
    const method = methodTaking(node)
    if (comparandOf(node) !== undefined || node.role === 'SwitchCase.test' || SEARCH.test(method)) {
      this.tests.getOrInsertComputed(text, () => []).push({ source, node, mayBePart: SUBSTRING_SEARCH.test(method) })
      return
    }
    this.written.add(text)
    this.#pieces.add(text)
    const isJoined = node.type === 'TemplateElement' || /^\+=?$/.test(node.parent.operator ?? '') || method === 'join'
    if (isJoined && text !== '') this.#joints.add(text)
    if (node.role === 'MemberExpression.object' && keyName(node.parent) === 'split') this.#addWords(text)
  }

  #addWords(text: string): void {
    for (const word of text.match(/[\p{L}\d]+/gu) ?? []) this.#pieces.add(word)
  }
}

/** Returns the name of the method whose first argument is `node`, or ''. */
const methodTaking = (node: SyntaxNode): string =>
  node.parent.arguments?.[0] === node && node.parent.callee!.object ? calleeNameOf(node.parent) : ''

/** The name that a node gives to a key, an enum member or a class. Code can get it with `Object.keys`, or from `name`. */
function nameDeclaredBy(node: SyntaxNode): string | undefined {
  if (node.type === 'TSEnumMember' || node.type === 'ClassDeclaration') return node.id?.name
  return node.role === 'ObjectExpression.properties' ? keyName(node) : undefined
}
