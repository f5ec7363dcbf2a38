/**
 * Watches predicate callbacks, and refuses one that cannot return a value, or cannot return a falsy one. One that only
 * sometimes returns `undefined` or an object is legitimate.
 */
import type { Callee, CallSites } from '../../user-code/location.js'
import { inspectUnguarded } from '../../user-code/scope.js'
import { parseFunction } from '../../user-code/source/parse.js'
import {
  calleeNameOf,
  closest,
  isFunction,
  keyName,
  nodesWithin,
  type SyntaxNode,
} from '../../user-code/source/tree.js'
import type { NumberConversionGuard } from './number-conversion.js'
import { separateFromOuter } from './repeated-elements.js'

/** Methods of arrays, iterators and Immutable collections whose first argument is a predicate. */
export const PREDICATE_METHODS: readonly string[] = [
  'count',
  'every',
  'filter',
  'filterNot',
  'find',
  'findEntry',
  'findIndex',
  'findKey',
  'findLast',
  'findLastEntry',
  'findLastIndex',
  'findLastKey',
  'partition',
  'skipUntil',
  'skipWhile',
  'some',
  'takeUntil',
  'takeWhile',
]

export class MissingReturnGuard {
  /** By the source of a predicate, because each call makes a new closure. */
  readonly #problems = new Map<string, string | undefined>()
  #lastChecked: unknown
  /** The innermost predicate that is running, and its element. */
  #runningTest: Callee | undefined
  #runningValue: unknown

  constructor(
    private readonly sites: CallSites,
    private readonly numbers: NumberConversionGuard,
  ) {}

  /** Returns a predicate that behaves like `test`, and is refused if its source fixes its result. */
  check(test: Callee, method: string, hook: Callee): Callee {
    if (this.isChecked(test)) return test
    const guard = this
    let isExamined = false
    let outerMatches = 0
    function guardedPredicate(this: unknown, value: unknown, key: unknown, all: unknown): unknown {
      const outer = guard.#runningTest
      const outerValue = guard.#runningValue
      const isRepeat = outer !== undefined && typeof value === 'object' && value === outerValue && outerMatches++ > 0
      const element = isRepeat ? separateFromOuter(value, outer, test) : value
      guard.#runningTest = test
      guard.#runningValue = value
      let result: unknown
      try {
        result = (test as (...args: unknown[]) => unknown).call(this, element, key, all)
      } finally {
        guard.#runningTest = outer
        guard.#runningValue = outerValue
      }
      guard.numbers.settle()
      if (typeof result === 'boolean' || isExamined) return result
      isExamined = true
      guard.#examine(test, result, method, hook, guardedPredicate)
      return result
    }
    this.#lastChecked = guardedPredicate
    return guardedPredicate
  }

  /** Whether Immutable is passing a checked predicate on to another of its methods. */
  isChecked(test: unknown): boolean {
    return test !== undefined && test === this.#lastChecked
  }

  #examine(test: Callee, result: unknown, method: string, hook: Callee, predicate: Callee): void {
    inspectUnguarded((scope) => {
      const source = String(test)
      if (!this.#problems.has(source)) this.#problems.set(source, findPredicateProblem(source))
      const isBuiltIn = result instanceof Iterator || result instanceof Set || Array.isArray(result)
      const problem =
        this.#problems.get(source) ?? (isBuiltIn ? findReturnedCollection(source, NATIVE_MAKER) : undefined)
      // A lazy Seq calls its predicate after the method has returned.
      const location = problem && (this.sites.findCaller(hook) ?? this.sites.findCaller(predicate))
      if (location) scope.refuse(`the callback of .${method}(…) ${problem}`, location)
    })
  }
}

function findPredicateProblem(source: string): string | undefined {
  if (neverReturnsValue(source)) return 'returns nothing; add a return, or remove its braces'
  const code = parseFunction(source)
  if (code?.async) return 'returns a promise, which counts as true; remove async'
  const result = code?.body as SyntaxNode | undefined
  if (keyName(result) === 'isEmpty') return 'returns the method isEmpty, which counts as true; call it: .isEmpty()'
  return findReturnedCollection(source, /^(filter|filterNot|map)$/)
}

/** A user's class may have methods of these names too, so they count only once they have returned a built-in collection. */
const NATIVE_MAKER =
  /^(difference|drop|entries|flatMap|intersection|keys|symmetricDifference|take|toArray|union|values)$/

function findReturnedCollection(source: string, maker: RegExp): string | undefined {
  const result = parseFunction(source)?.body as SyntaxNode | undefined
  // An optional chain may end early, with undefined.
  const isOptional = (node: SyntaxNode | undefined): boolean =>
    node !== undefined && (node.optional === true || isOptional(node.callee ?? node.object))
  if (!result?.callee?.object || !maker.test(calleeNameOf(result)) || isOptional(result)) return undefined
  return `returns the collection that .${calleeNameOf(result)}(…) makes, which counts as true even if it is empty; use .some(…) or .every(…) there`
}

/** Whether the function with this source has a block as its body, and no `return` with a value in it. */
export function neverReturnsValue(source: string): boolean {
  const code = parseFunction(source)
  const returnsValue = (node: SyntaxNode): boolean =>
    node.role === 'ReturnStatement.argument' && closest(node.parent, isFunction) === code
  return code?.expression === false && !nodesWithin(code).some(returnsValue)
}
