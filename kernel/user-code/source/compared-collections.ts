/**
 * Finds the sets and functions of a machine that are compared by identity, or tested as if they were one of their values. An
 * operator leaves no trace at run time, so this reads the source. A finding prevents a pass, so a value counts only if it can be
 * traced to a variable of the machine.
 */
import type { SourceLocation } from '../../base/errors.js'
import { bindingOf, initialValueOf, isAssignee, referencesTo } from './bindings.js'
import type { LocatedSlip } from './property-lint.js'
import { type NamedProcess, processesReadBy } from './read-processes.js'
import {
  calleeNameOf,
  closest,
  comparandOf,
  isFunction,
  keyName,
  nodesWithin,
  returnedBy,
  type SyntaxNode,
  stringOf,
} from './tree.js'
import { callsOf, type UsedCode } from './used-code.js'

export type CollectionKind = 'set' | 'function' | 'function of sets'

type Variables = ReadonlyMap<string | undefined, CollectionKind>

/** `state` is the object of all variables, which actions and predicates receive. */
type ValueKind = CollectionKind | 'state'

/** The options and functions whose callbacks get a configuration or some other value, and not the state. */
const TAKES_NO_STATE =
  /^(variables|init|actions|processes|locals|constraint|symmetric|only|refuted|expectation|forEach|forSome)$/
const TAKES_STATE = /^(always|sometimes|eventually(Always)?|leadsTo|everyStep|refines|since)$/

export function findComparedCollections(code: UsedCode, variables: Variables): LocatedSlip[] {
  if (variables.size === 0) return []
  return [...findIdentityTests(code, variables), ...findScalarTests(code, variables)]
}

function findIdentityTests(code: UsedCode, variables: Variables): LocatedSlip[] {
  const finder = new ComparisonFinder(code, variables)
  return code.nodes.flatMap((node) => {
    const operator = finder.identityTestOf(node)
    const kind = operator && finder.kindOf(node)
    if (!kind || kind === 'state') return []
    const [what, fix] =
      kind === 'set' ? ['set', 'a.equals(b) on the set of the machine'] : ['function', 'their values, key by key']
    const problem = `${operator} compares a ${what} by identity, not by its contents`
    return { problem, advice: `use ${fix}`, location: code.chain.locate(node.parent) }
  })
}

/**
 * A step reads its local as a value, but a property gets a function of the ids, so `leader !== null` there is always true. The
 * compiler accepts that test. It is also how code tells a collection from something else, so the value must always be one.
 */
function findScalarTests(code: UsedCode, variables: Variables): LocatedSlip[] {
  const finder = new ComparisonFinder(code, variables, 'always')
  return code.nodes.flatMap((node) => {
    const isNumber = /^([<>]=?|[-*/%])$/.test(node.parent.operator ?? '')
    const isTested = isNumber || isCondition(node) || comparedWith(node).some(isLiteral)
    const kind = isTested ? finder.kindOf(node) : undefined
    // A set that is used as a number is refused when that happens.
    if (kind === undefined || kind === 'state' || (kind === 'set' && isNumber) || guardsItsUse(code, node)) return []
    const name = code.chain.textOf(node)
    const [what, fix] =
      kind === 'set'
        ? ['is a set', `${name}.has(element) or ${name}.size`]
        : ['has a value for each key', `${name}.get(key)`]
    const problem = `${name} ${what}, but is tested like a single value, whatever it holds`
    return { problem, advice: `use ${fix}`, location: code.chain.locate(node) }
  })
}

const isLiteral = (node: SyntaxNode | undefined): boolean => node?.type === 'Literal'

/** Whether only the truth of a value is used. */
function isCondition({ role, parent }: SyntaxNode): boolean {
  if (role === 'LogicalExpression.right') return isCondition(parent)
  if (role === 'LogicalExpression.left') return parent.operator !== '??'
  return parent.operator === '!' || /^(ConditionalExpression|(If|While)Statement)\.test$/.test(role)
}

/** A needless test before a real use, as in `votes && votes.has(id)`, changes no result. */
function guardsItsUse({ chain }: UsedCode, node: SyntaxNode): boolean {
  const isNullTest = node.parent.operator === '!' || comparandOf(node)?.raw === 'null'
  const { role, parent } = isNullTest ? node.parent : node
  const isUse = (each: SyntaxNode): boolean =>
    each.role === 'MemberExpression.object' && chain.textOf(each) === chain.textOf(node)
  return /^(LogicalExpression\.left|ConditionalExpression\.test)$/.test(role) && nodesWithin(parent).some(isUse)
}

interface ComparedString {
  readonly text: string
  /** The whole list, if the string is in one whose `includes` is called, and otherwise only the string. */
  readonly alternatives: readonly string[]
  /** The keys of the entry, as far as they are known to be these processes. */
  readonly read: readonly NamedProcess[] | undefined
  readonly location: SourceLocation
}

/** Lists the strings that an entry of a function is compared with, such as `'Wait'` in `at.get(id) === 'Wait'`. */
export function findComparedStrings(code: UsedCode, variable: string): ComparedString[] {
  const finder = new ComparisonFinder(code, new Map([[variable, 'function']]))
  const entryBehind = (node: SyntaxNode): SyntaxNode | undefined => {
    const binding = bindingOf(node)
    const call = binding === undefined || referencesTo(binding).some(isAssignee) ? node : initialValueOf(binding)
    return /^(get|of)$/.test(calleeNameOf(call)) && finder.kindOf(call!.callee!.object) === 'function'
      ? call
      : undefined
  }
  return code.nodes.flatMap((node) => {
    const compared = comparedWith(node)
    const others = compared.filter((other) => stringOf(other) !== undefined)
    const call = others.length === 0 ? undefined : entryBehind(node)
    if (call === undefined) return []
    const isListed = node.role === 'CallExpression.arguments'
    // A list that is partly computed may hold any label.
    const read = isListed && others.length < compared.length ? undefined : processesReadBy(call)
    return others.map((other) => ({
      text: stringOf(other)!,
      alternatives: (isListed ? others : [other]).map((each) => stringOf(each)!),
      read,
      location: code.chain.locate(other!),
    }))
  })
}

/** What an operator, a `switch` or the `includes` of an array compares a node with. */
function comparedWith(node: SyntaxNode): (SyntaxNode | undefined)[] {
  const { role, parent } = node
  if (role === 'SwitchStatement.discriminant') return (parent.cases as SyntaxNode[]).map(({ test }) => test)
  if (role !== 'CallExpression.arguments' || calleeNameOf(parent) !== 'includes') return [comparandOf(node)]
  const list = parent.callee!.object
  return (initialValueOf(bindingOf(list)) ?? list)?.elements ?? []
}

class ComparisonFinder {
  /** The declarations that are being followed, since a helper may be recursive. */
  readonly #open = new Set<SyntaxNode>()

  constructor(
    private readonly code: UsedCode,
    private readonly variables: Variables,
    /** Whether a value has a kind if it sometimes comes from such a variable, or only if it always does. */
    private readonly certainty: 'sometimes' | 'always' = 'sometimes',
  ) {}

  /** Names the operator, method or collection that uses the identity of `node`, if one does. */
  identityTestOf(node: SyntaxNode): string | undefined {
    const other = comparandOf(node)
    if (other === undefined) return this.#functionTaking(node) ?? this.#collectionAround(node)
    // A comparison with `undefined` is not about contents, and one with a literal is left to `findScalarTests`.
    if (other.type === 'Literal' || other.name === 'undefined') return undefined
    return this.#comparesContentsToo(node.parent) ? undefined : node.parent.operator
  }

  kindOf(node: SyntaxNode | undefined): ValueKind | undefined {
    switch (node?.type) {
      case 'MemberExpression':
        return this.kindOf(node.object) === 'state' ? this.variables.get(keyName(node)) : undefined
      case 'ConditionalExpression':
        return this.#kindAmong([node.consequent, node.alternate] as SyntaxNode[])
      case 'CallExpression':
        return this.#kindOfResult(node)
      default: {
        const binding = bindingOf(node)
        const kind = binding && this.#following(binding, () => this.#kindGivenTo(binding))
        return kind && this.certainty === 'always' && referencesTo(binding!).some(isAssignee) ? undefined : kind
      }
    }
  }

  /** A shortcut, as in `a === b || a.equals(b)`, changes no result. */
  #comparesContentsToo(comparison: SyntaxNode): boolean {
    const { chain } = this.code
    const operands = [comparison.left!, comparison.right!].map((each) => chain.textOf(each))
    const mentionsBoth = (nodes: readonly (SyntaxNode | undefined)[]): boolean =>
      operands.every((operand) => nodes.some((each) => each !== undefined && chain.textOf(each) === operand))
    const isEquals = (node: SyntaxNode): boolean =>
      calleeNameOf(node) === 'equals' && mentionsBoth([node.callee!.object, node.arguments![0]])
    if (nodesWithin(closest(comparison, isFunction)).some(isEquals)) return true
    const { role, parent, operator } = comparison
    if (role !== 'LogicalExpression.left' || parent.operator !== (operator!.startsWith('!') ? '&&' : '||')) return false
    const rest = nodesWithin(parent.right!)
    return rest.some((node) => /^(every|some)$/.test(calleeNameOf(node))) && mentionsBoth(rest)
  }

  #functionTaking(node: SyntaxNode): string | undefined {
    const call = node.parent
    if (node.role !== 'CallExpression.arguments') return undefined
    const [name, { object }] = [calleeNameOf(call), call.callee!]
    if (!/^(is|includes|indexOf|lastIndexOf|equals|has)$/.test(name) || this.#helpersOf(call).length > 0)
      return undefined
    if (name === 'is') return 'is(…)'
    // A function of a package, as in `_.includes(votes, voter)`, takes the collection first.
    if (object === undefined || call.arguments!.length > 1) return undefined
    if (name !== 'equals' && name !== 'has') return `${name}(…)`
    // Other collections do not know a machine's sets, so their `equals` and `has` are false for an equal one.
    const origin = initialValueOf(bindingOf(object)) ?? object
    const isForeign = /Set|Map|List|^of$/.test(calleeNameOf(origin)) && this.#helpersOf(origin).length === 0
    return isForeign ? `another collection's ${name}(…)` : undefined
  }

  /** Names the constructor, if the node becomes an element of a `Set`, as in `new Set([a, b])` or `Set(keys.map((key) => a))`. */
  #collectionAround(node: SyntaxNode): string | undefined {
    const isMapped = node.role === 'ArrowFunctionExpression.body' && calleeNameOf(node.parent.parent) === 'map'
    const list = isMapped ? node.parent.parent : node.role === 'ArrayExpression.elements' ? node.parent : undefined
    if (!list?.role.endsWith('.arguments')) return undefined
    return /Set\d*$/.test(calleeNameOf(list.parent)) && this.#helpersOf(list.parent).length === 0 ? 'a Set' : undefined
  }

  #helpersOf(call: SyntaxNode): SyntaxNode[] {
    return this.code.chain.definitionsOf(call.callee!).filter(isFunction)
  }

  #kindOfResult(call: SyntaxNode): ValueKind | undefined {
    const [helper] = this.#helpersOf(call)
    if (helper !== undefined) return this.#following(helper, () => this.#kindAmong(returnedBy(helper)))
    const [receiver, method] = [this.kindOf(call.callee!.object), calleeNameOf(call)]
    if (method === 'get') return receiver === 'function of sets' ? 'set' : undefined
    return /^(add|delete|set)$/.test(method) ? receiver : undefined
  }

  /** The kind of what a declared name, or a pattern of names, is given. */
  #kindGivenTo(pattern: SyntaxNode): ValueKind | undefined {
    const { role, parent } = pattern
    if (role === 'Property.value')
      return this.#kindGivenTo(parent.parent) === 'state' ? this.variables.get(keyName(parent)) : undefined
    if (!role.endsWith('.params')) return this.kindOf(initialValueOf(pattern))
    const index = parent.params!.indexOf(pattern)
    const calls = callsOf(this.code, parent)
    if (calls.length > 0) return this.#kindAmong(calls.map((call) => call.arguments![index]))
    const { chain, nodes } = this.code
    const mentions = nodes.filter((node) => node.type === 'Identifier' && chain.definitionsOf(node).includes(parent))
    const passed = [parent, ...mentions].filter((each) => /\.(arguments|value)$/.test(each.role))
    if (this.certainty === 'always' && ![parent, ...mentions].some(surelyGetsState)) return undefined
    const statesMax = calleeNameOf(chain.call) === 'everyStep' ? 2 : 1
    // What no code calls is called by Faultline, unless it is passed to a method, such as `every`.
    return index < statesMax && passed.every(mayGetState) ? 'state' : undefined
  }

  #kindAmong(nodes: readonly (SyntaxNode | undefined)[]): ValueKind | undefined {
    const kinds = nodes.map((node) => this.kindOf(node))
    if (this.certainty === 'always' && kinds.includes(undefined)) return undefined
    return kinds.find((kind) => kind !== undefined)
  }

  #following(declaration: SyntaxNode, find: () => ValueKind | undefined): ValueKind | undefined {
    if (this.#open.has(declaration)) return undefined
    this.#open.add(declaration)
    const kind = find()
    this.#open.delete(declaration)
    return kind
  }
}

/** Whether a function that is passed in this place, as an argument or an option, may be called with the state. */
function mayGetState({ parent }: SyntaxNode): boolean {
  const name = keyName(parent) ?? calleeNameOf(parent)
  return parent.callee?.object === undefined ? !TAKES_NO_STATE.test(name) : TAKES_STATE.test(name)
}

/** Whether it is a predicate of a property, or is written where a machine expects an action. A user's helper may pass it anything. */
function surelyGetsState(use: SyntaxNode): boolean {
  if (use.role === 'CallExpression.arguments') return TAKES_STATE.test(calleeNameOf(use.parent))
  const isDefinition = (node: SyntaxNode): boolean => /^(machine|sequence)$/.test(calleeNameOf(node))
  const owner = closest(use, (node) => node.type === 'VariableDeclarator' || isDefinition(node))
  return /^(Property\.value|ArrowFunctionExpression\.body)$/.test(use.role) && isDefinition(owner)
}
