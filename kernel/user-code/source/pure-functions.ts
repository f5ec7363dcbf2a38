/**
 * Decides on the syntax tree that a function has no effect and returns, whatever its arguments. Searches call such a predicate
 * on values that the model never passes to it, so every doubt counts against it.
 *
 * The text of a function does not say what its free names stand for. A name or a method is therefore trusted only if every
 * declaration of it in the model's source is harmless.
 */
import { bindingOf, initialValueOf, isAssignee, isReference, scopeDeclaredBy } from './bindings.js'
import { parseFunction } from './parse.js'
import type { SourceIndex } from './source-index.js'
import { calleeNameOf, isFunction, keyName, type SyntaxNode, stringOf } from './tree.js'

const names = (list: string): ReadonlySet<string> => new Set(list.split(' '))

/** Syntax that neither writes nor loops. */
const PLAIN_SYNTAX = names(
  'ArrayExpression ArrayPattern AssignmentPattern BinaryExpression BlockStatement BreakStatement ConditionalExpression ' +
    'EmptyStatement ExpressionStatement IfStatement Literal LogicalExpression MemberExpression ObjectExpression ObjectPattern ' +
    'Property RestElement ReturnStatement SequenceExpression SpreadElement SwitchCase SwitchStatement TemplateElement ' +
    'TemplateLiteral VariableDeclaration VariableDeclarator',
)
/** Methods that only read, on strings, arrays, native and Immutable collections, and variables. */
const READING_METHODS = names(
  'at contains endsWith equals first get getIn has hasIn includes indexOf isEmpty isSubset isSuperset join keySeq last ' +
    'lastIndexOf slice startsWith take toArray toList toSet valueSeq',
)
/** The same, except that they call their first argument, and that `maxBy` and `minBy` may call a second one. */
const CALLING_METHODS = names(
  'count every filter filterNot find findIndex findLast flatMap map max maxBy min minBy reduce some',
)
const BUILT_INS = /^(Math\.(?!random$)\w+|Number(\.is\w+)?|String|Boolean|Object\.is|Array\.isArray)$/
const LIBRARY_FUNCTIONS: Readonly<Record<string, ReadonlySet<string>>> = {
  immutable: names('List Map Set is'),
  'faultline/machine': names('range'),
}
/** The language and Immutable call methods of these names without a call in the source. */
const IMPLICIT_METHODS = names('equals hashCode toJSON toString valueOf')
/** With these, reading a value can run any code or change it. */
const INTERCEPTORS = names('Proxy __defineGetter__ asMutable defineProperties defineProperty')
/** An iterator is used up by reading it, and a Seq runs its callbacks whenever it is read. */
const LAZY_MAKER = /^(entries|keys|values|matchAll|Range|Repeat)$|Seq$/
const EAGER_CONVERSION = /^to(Array|List|Map|Set)$/
/** The objects through which compiled code reaches its imports. */
const MODULE_OBJECT = /^(import_|__vi_import_|__vite_ssr_import_)/
/** Instrumented code reports what it reaches to this object. */
const PROBES = '__faultlineProbes'

export class PureFunctions {
  /** By name, the identifiers that declare it. */
  readonly #declarations = new Map<string, SyntaxNode[]>()
  /** By name, the values that properties and methods are given. */
  readonly #members = new Map<string, SyntaxNode[]>()
  readonly #verdicts = new Map<SyntaxNode, boolean>()
  readonly #parameterCounts = new Map<string, number | undefined>()
  readonly #isSourcePlain: boolean

  constructor({ sources, isPartial }: Pick<SourceIndex, 'sources' | 'isPartial'>) {
    const nodes = sources.flatMap((source) => source.nodes)
    const implicit: SyntaxNode[] = []
    for (const node of nodes) {
      if (node.type === 'Identifier' && scopeDeclaredBy(node) !== undefined)
        this.#declarations.getOrInsert(node.name!, []).push(node)
      const value = memberValueOf(node)
      if (value === undefined) continue
      const name = keyName(node) ?? ''
      this.#members.getOrInsert(name, []).push(value)
      const isSymbol = (node.key ?? node.property)?.object?.name === 'Symbol'
      if (node.kind === 'get' || isSymbol || IMPLICIT_METHODS.has(name)) implicit.push(value)
    }
    const intercepts = (node: SyntaxNode): boolean => node.generator === true || INTERCEPTORS.has(node.name ?? '')
    this.#isSourcePlain =
      !isPartial && nodes.length > 0 && !nodes.some(intercepts) && implicit.every((each) => this.#isPureCallee(each))
  }

  /** Returns how many arguments the function with this text can see, or `undefined` unless it is certainly pure. */
  parameterCountOf(text: string): number | undefined {
    return this.#parameterCounts.getOrInsertComputed(text, () => {
      const code = this.#isSourcePlain ? parseFunction(text) : undefined
      if (code === undefined || !this.#isPureFunction(code)) return undefined
      return code.params!.some(({ type }) => type === 'RestElement') ? Infinity : code.params!.length
    })
  }

  /** A recursive function finds the provisional verdict, because it might not return. */
  #isPureFunction(code: SyntaxNode): boolean {
    if (!this.#verdicts.has(code)) {
      this.#verdicts.set(code, false)
      this.#verdicts.set(code, !code.async && !code.generator && code.childNodes.every((node) => this.#isPure(node)))
    }
    return this.#verdicts.get(code)!
  }

  #isPure(node: SyntaxNode): boolean {
    if (isFunction(node)) return this.#isPureFunction(node)
    if (node.type.startsWith('TS')) return /Type|Interface|Keyword/.test(node.type)
    return this.#isHarmless(node) && node.childNodes.every((child) => this.#isPure(child))
  }

  #isHarmless(node: SyntaxNode): boolean {
    switch (node.type) {
      case 'Identifier':
        return !isReference(node) || (node.name !== 'arguments' && !this.#declarationsOf(node).some(isLazyVariable))
      case 'UnaryExpression':
        return node.operator !== 'delete'
      case 'CallExpression':
        return this.#isPureCall(node)
      default:
        return PLAIN_SYNTAX.has(node.type)
    }
  }

  #isPureCall({ callee, arguments: given }: SyntaxNode): boolean {
    if (callee!.object?.name === PROBES || this.#isPureCallee(callee!)) return true
    const method = callee!.type === 'MemberExpression' ? keyName(callee) : undefined
    if (method === undefined) return false
    const isHarmless = (value: SyntaxNode): boolean => value.type === 'Literal' || this.#isPureCallee(value)
    if (!(this.#members.get(method) ?? []).every(isHarmless)) return false
    if (READING_METHODS.has(method)) return true
    const callbacks = method === 'reduce' ? given!.slice(0, 1) : given!
    return CALLING_METHODS.has(method) && callbacks.every((each) => this.#isPureCallee(each))
  }

  /** Whether an expression certainly stands for a pure function. */
  #isPureCallee(node: SyntaxNode): boolean {
    if (isFunction(node)) return this.#isPureFunction(node)
    if (node.type === 'SequenceExpression') return this.#isPureCallee(node.childNodes.at(-1)!)
    const root = node.object ?? node
    if (root.type !== 'Identifier') return false
    const isImport = root !== node && MODULE_OBJECT.test(root.name!)
    const declarations = isImport ? (this.#declarations.get(keyName(node) ?? '') ?? []) : this.#declarationsOf(root)
    if (declarations.length === 0) return BUILT_INS.test(root === node ? node.name! : `${root.name}.${keyName(node)}`)
    const originals = declarations.filter((each) => !isRelativeImport(each))
    return (root === node || isImport) && originals.length > 0 && originals.every((each) => this.#declaresPure(each))
  }

  #declarationsOf(use: SyntaxNode): readonly SyntaxNode[] {
    const binding = bindingOf(use)
    return binding !== undefined && !isRelativeImport(binding) ? [binding] : (this.#declarations.get(use.name!) ?? [])
  }

  #declaresPure(binding: SyntaxNode): boolean {
    const { role, parent } = binding
    if (role === 'FunctionDeclaration.id') return this.#isPureFunction(parent)
    if (role === 'ImportSpecifier.local')
      return LIBRARY_FUNCTIONS[stringOf(parent.parent.source)!]?.has((parent.imported as SyntaxNode).name!) === true
    const value = parent.parent.kind === 'const' ? initialValueOf(binding) : undefined
    if (value === undefined) return false
    const factory = bindingOf(value.callee)?.parent
    const isRecordClass = value.callee?.name === 'Record' && stringOf(factory?.parent.source) === 'immutable'
    return isRecordClass || (isFunction(value) && this.#isPureFunction(value))
  }
}

/** Returns the value that a node gives to a property or a method. */
function memberValueOf(node: SyntaxNode): SyntaxNode | undefined {
  if (node.type === 'MemberExpression') return isAssignee(node) ? (node.parent.right ?? node.parent) : undefined
  const isDefinition = /^(ObjectExpression|ClassBody)$/.test(node.parent.type) && node.key !== undefined
  return isDefinition ? ((node.value as SyntaxNode | null) ?? undefined) : undefined
}

/** Such a name is declared in another of the model's files too. */
const isRelativeImport = ({ role, name, parent }: SyntaxNode): boolean =>
  role === 'ImportSpecifier.local' &&
  (parent.imported as SyntaxNode).name === name &&
  stringOf(parent.parent.source)!.startsWith('.')

function isLazyVariable(binding: SyntaxNode): boolean {
  const value = initialValueOf(binding)
  if (EAGER_CONVERSION.test(calleeNameOf(value))) return false
  for (let call = value; call?.callee !== undefined; call = call.callee.object) {
    const owner = call.callee.object?.name
    if (owner === 'Iterator' || owner === 'Seq' || (owner !== 'Object' && LAZY_MAKER.test(calleeNameOf(call))))
      return true
    if (call.callee.property?.object?.name === 'Symbol') return true
  }
  return false
}
