/**
 * Refuses the use of an iterator that an earlier use has finished. It yields nothing, so `every` would be true whatever the state.
 *
 * Loops, spreads and constructors all begin with `Symbol.iterator`, and the other uses are methods. Each gets a cursor in place of
 * the iterator, which sees where it ends. `next` itself has no hook, since that would slow every loop of the process.
 */
import type { RecordOf } from 'immutable'
import { type Callee, captureStack, findUserCaller } from '../../user-code/location.js'
import { guardState, inspectUnguarded } from '../../user-code/scope.js'
import { findImmutableCopies } from '../immutable-hooks.js'
import { PREDICATE_METHODS } from './missing-return.js'
import { guardPredicateMethod, type Method } from './native-hooks.js'

export const ITERATOR_METHODS = 'drop every filter find flatMap forEach map reduce some take toArray'.split(' ')

const PROBLEM =
  'it uses an iterator that an earlier use has finished, so it sees no elements; keep them in an array, as in [...map.values()], or call .values() again'

type Source = Iterator<unknown, unknown, unknown>

/** The iterators that have ended after an element. One that never had any gives the same answer to every use. */
const finished = new WeakSet<object>()

class Cursor extends Iterator<unknown, unknown, unknown> {
  hasYielded = false
  isDone = false

  /** `finishes` is false for `take`, which is how code reads an iterator in parts until one is empty. */
  constructor(
    readonly source: Source,
    readonly finishes: boolean,
  ) {
    super()
  }

  /** The cursor has its own `next`, whose name hides it in stack traces. */
  declare next: (value?: unknown) => IteratorResult<unknown>

  end(): void {
    this.isDone = true
    if (this.hasYielded && this.finishes) finished.add(this.source)
  }

  /** Leaving a loop early finishes a generator, but not the iterator of a collection. */
  override return(value?: unknown): IteratorResult<unknown> {
    if (this.source.return === undefined) return { done: true, value }
    this.end()
    return this.source.return(value)
  }

  override throw(error: unknown): IteratorResult<unknown> {
    if (this.source.throw === undefined) throw error
    return this.source.throw(error)
  }
}

Cursor.prototype.next = function guardedNext(this: Cursor, value) {
  const result = this.source.next(value)
  if (!result.done) this.hasYielded = true
  else if (!this.isDone) {
    if (finished.has(this.source)) refuseFinished(guardedNext)
    this.end()
  }
  return result
}

function refuseFinished(hook: Callee): void {
  inspectUnguarded((scope) => {
    const location = findUserCaller(captureStack(hook))
    if (location !== undefined) scope.refuse(PROBLEM, location)
  })
}

const guardIteratorMethod = (original: Method, finishes: boolean): Method =>
  function guardedIteratorMethod(this: Source, ...args: unknown[]) {
    return Reflect.apply(original, guardState.scope === undefined ? this : new Cursor(this, finishes), args)
  }

function hookIteration(prototype: object): boolean {
  if (guardState.hooked.has(prototype)) return false
  guardState.hooked.add(prototype)
  return Reflect.set(prototype, Symbol.iterator, function (this: Source) {
    return guardState.scope === undefined ? this : new Cursor(this, true)
  })
}

/** Hooks the native iterators, and those of each copy of Immutable. The hooks are permanent. Idempotent. */
export function hookIterators(): void {
  for (const record of findImmutableCopies())
    hookIteration(Object.getPrototypeOf((record as RecordOf<object>).toSeq().toList().values()))
  const prototype = Iterator.prototype as unknown as Record<string, Method>
  if (!hookIteration(prototype)) return
  for (const name of ITERATOR_METHODS) {
    const method = guardIteratorMethod(prototype[name]!, name !== 'take')
    prototype[name] = PREDICATE_METHODS.includes(name) ? guardPredicateMethod(method, name) : method
  }
}
