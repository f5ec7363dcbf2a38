/**
 * Resolves names to the code that they stand for during one call, such as the declaration of a property. It follows aliases,
 * members, the arguments of the calls on the stack, and loops over tables that are written out. A deep chain also follows
 * relative imports, inheritance, and the objects that functions return.
 */
import type { SourceLocation } from '../../base/errors.js'
import { bindingOf, isReference, scopeDeclaredBy } from './bindings.js'
import { findCall, loadSource, type SourceFile } from './file.js'
import { findExport, importedSourceOf } from './imports.js'
import {
  calleeNameOf,
  closest,
  contains,
  isFunction,
  isIteration,
  keyName,
  nodesWithin,
  returnedBy,
  type SyntaxNode,
  stringOf,
} from './tree.js'

export interface CallSite {
  readonly location: SourceLocation | undefined
  /** Innermost first. Read only when needed. */
  readonly callers?: readonly SourceLocation[]
}

/** An expression, or a list that has none of its own, such as an entry of an object. */
type Definition = SyntaxNode | SyntaxNode[]

const isNode = (definition: Definition): definition is SyntaxNode => !Array.isArray(definition)
const hasMembers = ({ type }: SyntaxNode): boolean => type === 'ObjectExpression' || type === 'ClassBody'
const valueOfMember = ({ childNodes }: SyntaxNode): SyntaxNode[] =>
  childNodes.filter(({ role }) => role.endsWith('.value'))

export class CallChain {
  /** Undefined if its source cannot be read. */
  readonly call: SyntaxNode | undefined
  readonly #sources = new Set<SourceFile>()
  /** Definitions may be circular. */
  readonly #open = new Set<SyntaxNode>()
  /** A result that was found while another definition was open may be incomplete, and is not kept. */
  readonly #definitions = new Map<SyntaxNode, SyntaxNode[]>()
  #calls: readonly (SyntaxNode | undefined)[] | undefined

  /** @param name what the call declares, which tells its row of a table from the others */
  constructor(
    private readonly site: CallSite | undefined,
    private readonly name = '',
    private readonly isDeep = false,
  ) {
    this.call = this.#callAt(site?.location)
  }

  /** The call and its callers. */
  calls(): readonly (SyntaxNode | undefined)[] {
    this.#calls ??= [this.call, ...(this.site?.callers ?? []).map((location) => this.#callAt(location))]
    return this.#calls
  }

  locate(node: SyntaxNode): SourceLocation {
    return this.#sourceOf(node).locate(node)
  }

  textOf(node: SyntaxNode): string {
    return this.#sourceOf(node).text!.slice(node.start, node.end).replace(/\s+/g, ' ')
  }

  definitionsOf(node: SyntaxNode): SyntaxNode[] {
    if (this.#open.size > 0) return this.#resolve(node).filter(isNode)
    return this.#definitions.getOrInsertComputed(node, () => this.#resolve(node).filter(isNode))
  }

  membersOf(owner: SyntaxNode, key: string | undefined): SyntaxNode[] {
    return this.#member(owner, key).filter(isNode)
  }

  argumentAt(index: number): SyntaxNode[] {
    return this.#member(this.call?.arguments ?? [], index).filter(isNode)
  }

  /** Lists the nodes of some code, and of the functions that it uses. */
  codeFrom(roots: readonly SyntaxNode[]): SyntaxNode[] {
    const nodes = new Set(roots.flatMap((root) => nodesWithin(root)))
    // A function may also be the result of a call, such as `forEachNode`.
    for (const node of nodes)
      for (const value of this.definitionsOf(node))
        if (!nodes.has(value) && (isFunction(value) || node.role === 'CallExpression.callee'))
          for (const inner of nodesWithin(value)) nodes.add(inner)
    return [...nodes]
  }

  #callAt(location: SourceLocation | undefined): SyntaxNode | undefined {
    const source = location && loadSource(location.file)
    if (source === undefined || source.warning !== undefined) return undefined
    this.#sources.add(source)
    return findCall(location!)
  }

  #sourceOf(node: SyntaxNode): SourceFile {
    const program = closest(node, () => false)
    return [...this.#sources].find(({ nodes }) => nodes[0] === program)!
  }

  #isAroundCall(scope: SyntaxNode | undefined): boolean {
    return scope !== undefined && (this.#calls ?? [this.call]).some((call) => call && contains(scope, call))
  }

  #withoutCycles(node: SyntaxNode, find: () => Definition[]): Definition[] {
    if (this.#open.has(node)) return []
    this.#open.add(node)
    const found = find()
    this.#open.delete(node)
    return found
  }

  #resolve(node: SyntaxNode | undefined): Definition[] {
    if (!node) return []
    if (node.type === 'ThisExpression') return [closest(node, hasMembers)].filter(hasMembers)
    if (this.isDeep && node.type === 'Super')
      return this.#resolve(closest(node, hasMembers).parent.superClass as SyntaxNode | undefined)
    // As in `instance ??= new Registry()`.
    if (this.isDeep && node.type === 'AssignmentExpression') return this.#resolve(node.right)
    if (node.type === 'MemberExpression') return this.#withoutCycles(node, () => this.#accessed(node))
    if (!isReference(node)) return [node]
    const binding = bindingOf(node)
    return binding === undefined ? [] : this.#withoutCycles(binding, () => this.#bound(binding))
  }

  #accessed(access: SyntaxNode): Definition[] {
    const { object, property } = access
    const keys = access.computed ? this.definitionsOf(property!).map(({ value }) => value) : [keyName(access)]
    if (keys.length > 0 && keys.every((key) => typeof key === 'string' || typeof key === 'number'))
      return this.#resolve(object).flatMap((owner) => keys.flatMap((key) => this.#member(owner, key)))
    const index = bindingOf(property)
    return this.#rowsIn(index && scopeDeclaredBy(index), object)
  }

  /** What a declared name, or a pattern of names, is given. */
  #bound(pattern: SyntaxNode): Definition[] {
    const { role, parent } = pattern
    switch (role) {
      case 'FunctionDeclaration.id':
      case 'ClassDeclaration.id':
        return [parent]
      case 'VariableDeclarator.id': {
        const { role, parent: loop } = parent.parent
        return role === 'ForOfStatement.left' ? this.#rowsIn(loop, loop.right) : this.#resolve(parent.init)
      }
      case 'Property.value':
        return this.#bound(parent.parent).flatMap((owner) => this.#member(owner, keyName(parent)))
      case 'ArrayPattern.elements':
        if (pattern.type === 'RestElement') return []
        return this.#bound(parent).flatMap((owner) => this.#member(owner, parent.elements!.indexOf(pattern)))
      case 'ImportSpecifier.local':
      case 'ImportDefaultSpecifier.local':
      case 'ImportNamespaceSpecifier.local':
        return this.isDeep ? this.#imported(parent) : []
      case 'AssignmentPattern.left':
      case 'RestElement.argument':
        return this.#bound(parent)
      default:
        return isFunction(parent) && role.endsWith('.params') ? this.#passed(pattern) : []
    }
  }

  /** A namespace stands for the program of its file. */
  #imported(specifier: SyntaxNode): Definition[] {
    const source = importedSourceOf(this.#sourceOf(specifier), specifier.parent)
    const program = source?.nodes[0]
    if (program === undefined) return []
    this.#sources.add(source!)
    if (specifier.type === 'ImportNamespaceSpecifier') return [program]
    return this.#member(program, (specifier.imported as SyntaxNode | undefined)?.name ?? 'default')
  }

  #exported(program: SyntaxNode, name: string): Definition[] {
    const found = findExport(this.#sourceOf(program), name)
    if (found !== undefined) this.#sources.add(found.source)
    return this.#resolve(found?.node)
  }

  #passed(parameter: SyntaxNode): Definition[] {
    const host = parameter.parent
    const index = host.params!.indexOf(parameter)
    const call = this.#callerOf(host)
    if (call === undefined) return []
    if (isIteration(call)) return index === 0 ? this.#rowsIn(host, call.callee!.object) : []
    return parameter.type === 'RestElement' ? [call.arguments!.slice(index)] : this.#member(call.arguments!, index)
  }

  #callerOf(host: SyntaxNode): SyntaxNode | undefined {
    if (isIteration(host.parent)) return host.parent
    if (!this.#isAroundCall(host)) return undefined
    const depth = this.calls().findIndex((call) => call && closest(call, isFunction) === host)
    return depth < 0 ? undefined : this.calls()[depth + 1]
  }

  #member(owner: Definition, key: string | number | undefined): Definition[] {
    if (typeof key === 'number') {
      const items = isNode(owner) ? (owner.elements ?? []) : owner
      const spread = items.findIndex((item) => item?.type === 'SpreadElement')
      if (spread < 0 || key < spread) return this.#resolve(items[key])
      return this.#withoutCycles(items[spread]!, () =>
        this.#resolve(items[spread]!.childNodes[0]).flatMap((list) => this.#member(list, key - spread)),
      )
    }
    if (key === undefined || !isNode(owner)) return []
    if (owner.type === 'Program') return this.#exported(owner, key)
    if (this.isDeep && owner.type === 'CallExpression')
      return this.#inheritedMembers(owner, key, () =>
        this.definitionsOf(owner.callee!).filter(isFunction).flatMap(returnedBy),
      )
    const [declared = owner] = owner.type === 'NewExpression' ? this.definitionsOf(owner.callee!) : []
    const body = declared.childNodes.find(({ type }) => type === 'ClassBody') ?? declared
    const member = hasMembers(body) ? body.childNodes.findLast((each) => keyName(each) === key) : undefined
    const parent = body.type === 'ClassBody' && (body.parent.superClass as SyntaxNode | null)
    if (this.isDeep && member === undefined && parent) return this.#inheritedMembers(body, key, () => [parent])
    return this.#resolve(member && valueOfMember(member)[0])
  }

  /** The members of the expressions that `owner` takes its own from. */
  #inheritedMembers(owner: SyntaxNode, key: string, originsOf: () => readonly SyntaxNode[]): Definition[] {
    return this.#withoutCycles(owner, () =>
      originsOf().flatMap((origin) => this.#resolve(origin).flatMap((each) => this.#member(each, key))),
    )
  }

  /** A loop around the call declares one thing for each row. If no row fits its name best, it may be any of them. */
  #rowsIn(loop: SyntaxNode | undefined, table: SyntaxNode | undefined): Definition[] {
    const rows = this.#rows(table)
    const scores = rows.map((row) => (this.#isAroundCall(loop) ? likeness(row, this.name) : 0))
    const best = scores.reduce((a, b) => Math.max(a, b), 0)
    return rows.filter((_, i) => scores[i] === best).flatMap((row) => (isNode(row) ? this.#resolve(row) : [row]))
  }

  #rows(expression: SyntaxNode | undefined): Definition[] {
    const expand = (item: SyntaxNode | null): Definition[] => {
      if (item?.type === 'SpreadElement') return this.#rows(item.childNodes[0])
      return item === null ? [] : item.type === 'Property' ? valueOfMember(item) : [item]
    }
    return this.#resolve(expression).flatMap((table) =>
      isNode(table)
        ? this.#withoutCycles(
            table,
            () => (table.elements ?? table.properties)?.flatMap(expand) ?? this.#rowsOfCall(table),
          )
        : table.flatMap(expand),
    )
  }

  #rowsOfCall(call: SyntaxNode): Definition[] {
    const [name, receiver] = [calleeNameOf(call), call.callee?.object]
    if (receiver?.name === 'Object' && name === 'entries')
      return this.#rows(call.arguments![0])
        .filter(isNode)
        .map((value) => [value.parent.key ?? value, value])
    if (!/^(values|entries|freeze|from|filter|Map|Set|List)$/.test(name)) return []
    // A second argument maps the rows to others.
    if (name === 'from' && call.arguments!.length > 1) return []
    const isStatic = receiver === undefined || /^(Object|Array|globalThis)$/.test(receiver.name ?? '')
    return this.#rows(isStatic ? call.arguments![0] : receiver)
  }
}

const wordsOf = (text: string): string => ` ${text.replace(/[^\p{L}\d]+/gu, ' ').trim()} `

/** How much of a name is made of the key and the strings of a row. */
function likeness(row: Definition, name: string): number {
  const value = isNode(row) ? row : row.at(-1)!
  const cells = value.elements ?? value.properties?.flatMap(valueOfMember) ?? []
  const labels = [keyName(value.parent), value.name, ...cells.map(stringOf)].filter((label) => label !== undefined)
  return labels.includes(name)
    ? Infinity
    : labels.filter((label) => wordsOf(name).includes(wordsOf(label))).join('').length
}
