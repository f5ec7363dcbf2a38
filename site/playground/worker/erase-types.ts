/**
 * Replaces the syntax that only TypeScript has by spaces, so that all other code keeps its offset. Line breaks within a type go
 * too, because JavaScript forbids one in places where a type may have it, such as before an arrow.
 */
import { childrenOf, isErased, isModuleList, type TypeScriptNode, WRAPPER } from './syntax-tree.js'

const COMMENT = String.raw`//.*|/\*[^]*?\*/`
const TOKEN = new RegExp(String.raw`${COMMENT}|\w+|\S`, 'g')
const NEXT_COMMA = new RegExp(String.raw`(?:\s|${COMMENT})*,`, 'y')

const MEMBER_TOKENS = ['public', 'protected', 'private', 'readonly', 'override', '?', '!']
const CLASS_TOKENS = ['abstract', 'implements', ',']

/** By the type of a node: the tokens between its children that belong to TypeScript. */
const TYPE_TOKENS: Readonly<Record<string, readonly string[]>> = {
  TSAsExpression: ['as'],
  TSSatisfiesExpression: ['satisfies'],
  TSNonNullExpression: ['!'],
  TSTypeAssertion: ['<', '>'],
  Identifier: ['?', '!'],
  VariableDeclarator: ['!'],
  ArrowFunctionExpression: ['?'],
  FunctionDeclaration: ['?'],
  FunctionExpression: ['?'],
  MethodDefinition: MEMBER_TOKENS,
  PropertyDefinition: MEMBER_TOKENS,
  ClassDeclaration: CLASS_TOKENS,
  ClassExpression: CLASS_TOKENS,
}

const isType = (node: TypeScriptNode): boolean =>
  node.type !== 'EmptyStatement' && (isErased(node) || (node.type.startsWith('TS') && !WRAPPER.test(node.type)))

const isMarkedAsType = ({ importKind, exportKind }: TypeScriptNode): boolean =>
  importKind === 'type' || exportKind === 'type'

/** Whether `child` is the name of a field of `parent`, and so refers to no variable. */
const isFieldName = (child: TypeScriptNode, { computed, shorthand, key, property }: TypeScriptNode): boolean =>
  !computed && !shorthand && (child === key || child === property)

const specifiersOf = ({ specifiers = [] }: TypeScriptNode): TypeScriptNode[] => specifiers as TypeScriptNode[]

const localName = ({ local }: TypeScriptNode): unknown => (local as TypeScriptNode).name

class TypeEraser {
  readonly #source: string
  readonly #characters: string[]
  /** The variables that the remaining code declares or uses, apart from its lists of imports and exports. */
  readonly #variables = new Set<unknown>()

  constructor(source: string) {
    this.#source = source
    this.#characters = source.split('')
  }

  erase(program: TypeScriptNode): string {
    const statements = childrenOf(program)
    for (const statement of statements) if (!isModuleList(statement)) this.#eraseWithin(statement)
    this.#eraseFromLists(statements.filter(isModuleList))
    return this.#characters.join('')
  }

  #blank(start: number, end: number): void {
    this.#characters.fill(' ', start, end)
  }

  #blankWithComma({ start, end }: TypeScriptNode): void {
    NEXT_COMMA.lastIndex = end
    this.#blank(start, end + (NEXT_COMMA.exec(this.#source)?.[0].length ?? 0))
  }

  #blankTokens(start: number, end: number, tokens: readonly string[]): void {
    for (const { 0: token, index } of this.#source.slice(start, end).matchAll(TOKEN))
      if (tokens.includes(token)) this.#blank(start + index, start + index + token.length)
  }

  #eraseWithin(node: TypeScriptNode): void {
    if (node.type === 'Identifier' && node.name !== 'this') this.#variables.add(node.name)
    const tokens = TYPE_TOKENS[node.type]
    if (isType(node)) {
      // The parameter `this` is the only type in a list that JavaScript keeps.
      if (node.type === 'Identifier') this.#blankWithComma(node)
      else this.#blank(node.start, node.end)
      return
    }
    let gapStart = node.start
    for (const child of childrenOf(node).sort((a, b) => a.start - b.start)) {
      if (tokens !== undefined) this.#blankTokens(gapStart, child.start, tokens)
      if (!isFieldName(child, node)) this.#eraseWithin(child)
      gapStart = child.end
    }
    if (tokens !== undefined) this.#blankTokens(gapStart, node.end, tokens)
  }

  /** As in TypeScript, a list loses each name that is never used as a value, whether or not it is marked as a type. */
  #eraseFromLists(lists: readonly TypeScriptNode[]): void {
    const namesIn = (type: string): unknown[] =>
      lists
        .filter((list) => list.type === type && !isMarkedAsType(list))
        .flatMap(specifiersOf)
        .filter((specifier) => !isMarkedAsType(specifier))
        .map(localName)
    const exported = namesIn('ExportNamedDeclaration')
    const passedOn = namesIn('ImportDeclaration').filter((name) => exported.includes(name))
    const values = new Set([...this.#variables, ...passedOn])
    for (const list of lists) {
      const specifiers = specifiersOf(list)
      const isReexport = list.type !== 'ImportDeclaration' && Boolean(list.source)
      const types = specifiers.filter((each) => isMarkedAsType(each) || !(isReexport || values.has(localName(each))))
      if (isMarkedAsType(list) || (types.length > 0 && types.length === specifiers.length))
        this.#blank(list.start, list.end)
      // An unused namespace does no harm, and the comma before it could not stay.
      else for (const each of types) if (each.type !== 'ImportNamespaceSpecifier') this.#blankWithComma(each)
    }
  }
}

/** `program` is the syntax tree of `source`. The result may have another meaning, so the caller must compare the two. */
export const eraseTypes = (source: string, program: TypeScriptNode): string => new TypeEraser(source).erase(program)
