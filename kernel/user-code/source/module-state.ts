/**
 * Finds, in the source, a value outside the state by which one call can change the result of a later one. Comparing fresh copies of
 * a model finds it more exactly, so this is for the models that cannot be copied.
 *
 * Two kinds of write are harmless. One is never read, like that of a counter. The other fills a cache, such as a lazy constant
 * or the memo of a pure function: it stores what any call would store, and every call that reads the value fills it first.
 */
import { bindingOf, initialValueOf, isAssignee, referencesTo } from './bindings.js'
import { type CallInput, inputsOf, isAmong } from './call-inputs.js'
import { UPSERT } from './lint.js'
import { findOuterAccesses, type OuterAccess, overlaps } from './outer-accesses.js'
import type { OutsideWrite } from './outside-state.js'
import {
  calleeNameOf,
  closest,
  comparandOf,
  contains,
  isDiscarded,
  isFunction,
  keyName,
  nodesWithin,
  returnedBy,
  type SyntaxNode,
} from './tree.js'
import { callsOf, type UsedCode } from './used-code.js'

/** The code of a model or a property, and the expressions in which its functions are found. */
export interface CodePart extends UsedCode {
  readonly roots: readonly SyntaxNode[]
}

type Access = OuterAccess & { readonly code: UsedCode }

/** A helper may pass its arguments on to this many others before they reach a cache. */
const CALLERS_MAX = 3
const BRANCH =
  /^((IfStatement|ConditionalExpression)\.(consequent|alternate)|LogicalExpression\.right|SwitchStatement\.cases)$/

/** Returns the first harmful write. A value may be computed from the configuration only if `hasOneConfig`. */
export function findStatefulWrite(parts: readonly CodePart[], hasOneConfig: boolean): OutsideWrite | undefined {
  const accesses = parts.flatMap((code) => findOuterAccesses(code.chain, code.roots).map((each) => ({ ...each, code })))
  const found = accesses.find((write) => {
    if (!write.isWrite) return false
    const value = new OuterValue(
      accesses.filter((each) => overlaps(each, write)),
      hasOneConfig,
    )
    return !value.isHarmless(write)
  })
  return found && { code: found.code.chain.textOf(found.node), location: found.code.chain.locate(found.node) }
}

class OuterValue {
  readonly #writes: readonly Access[]
  /** A write is a read too if its result is used. A read that only feeds a write, as in `n = n + 1`, is none. */
  readonly #reads: readonly Access[]

  constructor(
    private readonly accesses: readonly Access[],
    private readonly hasOneConfig: boolean,
  ) {
    this.#writes = accesses.filter(({ isWrite }) => isWrite)
    const statements = this.#writes.map(({ node }) => node.parent).filter(isDiscarded)
    this.#reads = accesses.filter(({ node }) => !statements.some((statement) => contains(statement, node)))
  }

  isHarmless(write: Access): boolean {
    if (this.#reads.length === 0) return true
    // Emptying a cache only costs time. Whether it is one is decided at its other writes.
    if (isRemoval(write)) return !this.#writes.every(isRemoval)
    if (!this.#storesWhatAnyCallWould(write)) return false
    return this.#isFlagOfSetup() || (this.#fillsGap(write) && this.#reads.every((read) => this.#isFilledFor(read)))
  }

  #storesWhatAnyCallWould({ node, code }: Access): boolean {
    const { keys, values } = operandsOf(node)
    return (
      !isUpdated(node) &&
      !values.some((value) => this.#isComputedFromItself(value)) &&
      this.#dependOnlyOn(values, keys, code, 0)
    )
  }

  /** Whether a stored value is computed from what was stored before, as a count is. Storing the same entry again computes nothing. */
  #isComputedFromItself(value: SyntaxNode, seen = new Set<SyntaxNode>()): boolean {
    const isLookup = calleeNameOf(value) === 'get' || value.computed === true
    if (isLookup && this.#occursIn(value)) return false
    if (value.type === 'LogicalExpression')
      return [value.left!, value.right!].some((each) => this.#isComputedFromItself(each, seen))
    const binding = bindingOf(value)
    if (binding === undefined) return this.#isReadBy(value)
    if (seen.has(binding)) return false
    const assignees = referencesTo(binding).filter(isAssignee)
    const given = [initialValueOf(binding), ...assignees.map(({ parent }) => parent.right)]
    seen.add(binding)
    if (assignees.some(isUpdated) && given.some((each) => each !== undefined && this.#isReadBy(each))) return true
    return given.some((each) => each !== undefined && this.#isComputedFromItself(each, seen))
  }

  /** A parameter that is no part of the key may still be the same in all calls, or follow from the key in each of them. */
  #dependOnlyOn(values: readonly SyntaxNode[], keys: readonly SyntaxNode[], code: UsedCode, depth: number): boolean {
    const keyInputs = keys.flatMap((key) => inputsOf(key))
    return values
      .flatMap((value) => inputsOf(value))
      .every((input) => {
        if (isAmong(input, keyInputs) || (this.hasOneConfig && isConfig(input))) return true
        const host = input.parameter.parent
        // The parameters of the function that creates the value stay the same for as long as it lives.
        if (isFunction(host) && this.accesses.some(({ root }) => contains(host, root))) return true
        const calls = depth < CALLERS_MAX ? callsOf(code, host) : []
        const givenIn = (call: SyntaxNode, inputs: readonly CallInput[]): SyntaxNode[] =>
          inputs.flatMap(({ parameter }) => call.arguments![host.params!.indexOf(parameter)] ?? [])
        const wholeKeys = keyInputs.filter(({ path }) => path.length === 0)
        return (
          calls.length > 0 &&
          calls.every((call) => this.#dependOnlyOn(givenIn(call, [input]), givenIn(call, wholeKeys), code, depth + 1))
        )
      })
  }

  /** Whether the write happens only if the value is missing, and what it stores is used. Otherwise it records that a call was made. */
  #fillsGap({ node, code: { chain } }: Access): boolean {
    const first = node.type === 'Identifier' ? initialValueOf(bindingOf(node)) : undefined
    const beginsEmpty = first === undefined || first.name === 'undefined' || first.raw === 'null'
    const host = closest(node, isFunction)
    const isGuarded =
      isUpsert(node) ||
      /^(\?\?|\|\|)=$/.test(node.parent.operator ?? '') ||
      nodesWithin(host).some(
        (each) => each.end <= node.start && chain.textOf(each) === chain.textOf(node.object ?? node),
      )
    const isFlag = operandsOf(node)
      .values.flatMap((each) => (isUpsert(node) && isFunction(each) ? returnedBy(each) : each))
      .some(({ value }) => typeof value === 'boolean')
    return beginsEmpty && isGuarded && !isFlag && !this.#reads.every((read) => isOnlyTested(read.node))
  }

  /** Whether a function without parameters, whose result is always the same, has the value to itself, as in `if (isReady) return`. */
  #isFlagOfSetup(): boolean {
    const [{ node, code }] = this.accesses as [Access]
    const host = closest(node, isFunction)
    const results = returnedBy(host)
    return (
      host.params?.length === 0 &&
      this.accesses.every((each) => contains(host, each.node)) &&
      new Set(results.map((result) => code.chain.textOf(result))).size <= 1 &&
      !results.some((result) => this.#occursIn(result))
    )
  }

  /** Whether a call that makes this read has also come by a write, or has called a function that has one. */
  #isFilledFor(read: Access): boolean {
    return this.#writes.some(({ node }) => {
      const fills = [node, ...callsOf(read.code, closest(node, isFunction))]
      return fills.some((fill) => contains(this.#scopeOf(fill), read.node))
    })
  }

  /** The function around a node, or the innermost branch that depends on something other than this value. */
  #scopeOf(node: SyntaxNode): SyntaxNode {
    return closest(node, (each) => {
      const { test, left, discriminant } = each.parent
      if (BRANCH.test(each.role)) return !this.#isReadBy((test ?? left ?? discriminant) as SyntaxNode)
      return isFunction(each) && each.role !== 'CallExpression.arguments'
    })
  }

  /** Whether an expression reads the value, directly or from a local variable. */
  #isReadBy(expression: SyntaxNode): boolean {
    const locals = nodesWithin(expression)
      .flatMap((node) => initialValueOf(bindingOf(node)) ?? [])
      .filter((first) => !isFunction(first))
    return [expression, ...locals].some((each) => this.#occursIn(each))
  }

  #occursIn(expression: SyntaxNode): boolean {
    return this.accesses.some(({ node }) => contains(expression, node))
  }
}

/** Whether the new value follows from the old one, as in `n++` or `n += 1`. */
const isUpdated = ({ role, parent }: SyntaxNode): boolean =>
  role === 'UpdateExpression.argument' || !/^(|\?\?|\|\|)=$/.test(parent.operator ?? '=')

const isUpsert = (node: SyntaxNode): boolean =>
  node.role === 'CallExpression.callee' && UPSERT.test(keyName(node) ?? '')

const isRemoval = ({ node }: Access): boolean =>
  node.parent.operator === 'delete' || (node.role.endsWith('.callee') && /^(delete|clear)$/.test(keyName(node) ?? ''))

/** What a write stores, and the keys under which it does. */
function operandsOf(target: SyntaxNode): { readonly keys: SyntaxNode[]; readonly values: SyntaxNode[] } {
  const { parent } = target
  const keys = nodesWithin(target).filter((node) => node.role === 'MemberExpression.property' && node.parent.computed)
  const given = parent.arguments?.filter((each) => each !== target) ?? (parent.right ? [parent.right] : [])
  return calleeNameOf(parent) === 'set' || isUpsert(target)
    ? { keys: [...keys, ...given.slice(0, 1)], values: given.slice(1) }
    : { keys, values: given }
}

/** Whether a read only asks if the value is there. */
function isOnlyTested(node: SyntaxNode): boolean {
  const read = node.role === 'CallExpression.callee' ? node.parent : node
  const other = comparandOf(read)
  if (/^(has|includes|size|length)$/.test(keyName(node) ?? '') || other?.name === 'undefined') return true
  return other?.raw === 'null' || /^(!|in|typeof)$/.test(read.parent.operator ?? '') || read.role.endsWith('.test')
}

/** The configuration is a member of a context or a view, and the parameter of a machine's `actions` and `processes`. */
const isConfig = ({ parameter, path }: CallInput): boolean =>
  path[0] === 'config' || /^(actions|processes)$/.test(keyName(parameter.parent.parent) ?? '')
