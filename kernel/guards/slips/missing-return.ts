/** Refuses a predicate that cannot return a value. One that only sometimes returns `undefined` is legitimate. */
import type { Callee, CallSites } from '../location.js'
import { inspectUnguarded } from '../scope.js'
import { blankStrings } from '../source.js'
import { findBracketGroups, textBefore, textWithin } from './brackets.js'

/** Methods of arrays and Immutable collections whose first argument is a predicate. */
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

const BLOCK_BODY = /(=>|\))$/

export class MissingReturnGuard {
  /** By the source of a predicate, because each call makes a new closure. */
  readonly #neverReturns = new Map<string, boolean>()
  #lastChecked: unknown

  constructor(private readonly sites: CallSites) {}

  /** Returns a predicate that behaves like `test`, and is refused if `test` cannot return a value. */
  check(test: Callee, method: string, hook: Callee): Callee {
    if (this.isChecked(test)) return test
    const guard = this
    let isExamined = false
    function guardedPredicate(this: unknown, value: unknown, key: unknown, all: unknown): unknown {
      const result = (test as (...args: unknown[]) => unknown).call(this, value, key, all)
      if (result !== undefined || isExamined) return result
      isExamined = true
      guard.#examine(test, method, hook, guardedPredicate)
      return result
    }
    this.#lastChecked = guardedPredicate
    return guardedPredicate
  }

  /** Whether Immutable is passing a checked predicate on to another of its methods. */
  isChecked(test: unknown): boolean {
    return test !== undefined && test === this.#lastChecked
  }

  #examine(test: Callee, method: string, hook: Callee, predicate: Callee): void {
    inspectUnguarded((scope) => {
      const source = String(test)
      const neverReturns = this.#neverReturns.get(source) ?? neverReturnsValue(source)
      this.#neverReturns.set(source, neverReturns)
      // A lazy Seq calls its predicate after the method has returned.
      const location = neverReturns && (this.sites.findCaller(hook) ?? this.sites.findCaller(predicate))
      if (location)
        scope.refuse(`the callback of .${method}(…) returns nothing; add a return, or remove its braces`, location)
    })
  }
}

/** Whether the function with this source has a block as its body, and no `return` with a value in it. */
export function neverReturnsValue(source: string): boolean {
  const code = blankStrings(source)
  const groups = findBracketGroups(code)
  const body = groups.findLast(({ parent }) => parent === undefined)
  if (body === undefined || code[body.start] !== '{' || body.end !== code.length - 1) return false
  if (code.includes('[native code]') || !BLOCK_BODY.test(textBefore(code, body))) return false
  const nested = groups.filter(
    (group) =>
      group.start > body.start &&
      code[group.start] === '{' &&
      /(=>|\bfunction\b[^(){}]*\([^()]*\))$/.test(textBefore(code, group)),
  )
  return !/\breturn\b(?![ \t]*[;}\r\n]|\s*$)/.test(textWithin(code, body, nested))
}
