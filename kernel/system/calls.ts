/** Calls user code, attributes its exceptions to a location, and checks purity by calling it twice. */

import { is } from 'immutable'
import { describeValue, ignoreRejection } from '../base/describe.js'
import { LimitExceeded, ModelError, stringifyThrown } from '../base/errors.js'
import { canonicalText, toJson } from '../base/json.js'
import type { ResultTracker } from '../guards/dropped-results.js'
import { runGuarded } from '../guards/run-guarded.js'
import { findUserFrame, locationSuffix } from '../user-code/location.js'
import type { GuardScope } from '../user-code/scope.js'
import { findFlaw } from '../value/flaw.js'
import { isSame } from '../value/same.js'
import { enforceAssertions } from '../vocabulary/assertions/assert.js'
import { isWriteError, markFailure } from '../vocabulary/assertions/failure.js'
import { Choice, Transition } from '../vocabulary/vocabulary.js'
import { explainMissingRole } from './missing-role.js'

/** Purity check: the first `PURITY_CHECK_FIRST` calls of each handler are repeated, and then one in `PURITY_CHECK_INTERVAL`. */
export const PURITY_CHECK_FIRST = 500
export const PURITY_CHECK_INTERVAL = 8

export type Handler = (...args: never[]) => unknown

/** A node's state, and the message that it receives, with its `from`. */
export interface HandlerInput {
  readonly state: unknown
  readonly message?: object
}

/** A transition as its handler returned it, and the id of its reaction. */
export interface RepeatedCall {
  readonly id: number
  readonly transition: Transition<unknown>
}

export function callOnce(scope: GuardScope, handler: Handler, args: readonly unknown[]): unknown {
  try {
    return runGuarded(scope, handler, args)
  } catch (error) {
    if (error instanceof Error && error === scope.failure) throw error
    const message =
      error instanceof Error ? error.message + locationSuffix(findUserFrame(error)) : stringifyThrown(error)
    throw new ModelError(
      scope.place,
      isWriteError(message) ? `the handler changed its input: ${message}` : `the handler threw: ${message}`,
      {
        cause: error,
      },
    )
  }
}

/** Calls a handler and checks that it returns what it creates. With `checkPurity`, a second call must give the same result. */
export function callHandler(
  tracker: ResultTracker,
  handler: Handler,
  args: readonly unknown[],
  state: unknown,
  checkPurity: boolean,
): unknown {
  const { scope } = tracker
  tracker.begin(state)
  let first: unknown
  try {
    first = callOnce(scope, () => enforceAssertions(() => Reflect.apply(handler, undefined, args)), [])
  } catch (error) {
    throw markFailure(
      'assertion',
      explainMissingRole(error, args, (changed) => callOnce(scope, handler, changed)),
    )
  }
  ignoreRejection(first)
  tracker.finish(first, handler, args)
  if (checkPurity && !(first instanceof Promise) && !sameOutcome(first, callOnce(scope, handler, args)))
    throw new ModelError(
      scope.place,
      flawOf(first) ?? 'the handler is impure: called twice with equal input, it gave two different results',
    )
  return first
}

/** A value that compares by identity differs between calls although the handler is pure. Report that flaw instead. */
function flawOf(outcome: unknown): string | undefined {
  if (outcome instanceof Choice) return outcome.options.map(([, option]) => flawOf(option)).find((flaw) => flaw)
  const flaw = findFlaw(outcome instanceof Transition ? outcome.state : outcome, 'state', false)
  return flaw && `${flaw.path}: ${flaw.problem}`
}

function sameOutcome(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (a instanceof Transition && b instanceof Transition)
    return areEqual(a.state, b.state) && sameEffects(a.effects, b.effects)
  if (a instanceof Choice && b instanceof Choice)
    return (
      a.options.length === b.options.length &&
      a.options.every(([label, option], i) => label === b.options[i]![0] && sameOutcome(option, b.options[i]![1]))
    )
  return areEqual(a, b)
}

const areEqual = (a: unknown, b: unknown): boolean => isSame(a, b) || is(a, b)

function sameEffects(a: Transition<unknown>['effects'], b: Transition<unknown>['effects']): boolean {
  return isSame(a, b) || textOf(a) === textOf(b)
}

/**
 * Effects that cannot be serialised compare as equal here. They are rejected, with their location, when they are applied.
 */
function textOf(effects: unknown): string {
  try {
    return canonicalText(toJson(effects))
  } catch {
    return ''
  }
}

/** The search engine counts alternatives in 16 bits. */
export const ALTERNATIVES_MAX = 65_535

export type HandlerOptions = readonly (readonly [choice: string | null, transition: Transition<unknown>])[]

/** Lists the transitions of a handler's result. Throws `ModelError` if it is malformed. */
export function listOptions(outcome: unknown, location: string): HandlerOptions {
  if (outcome instanceof Transition) return [[null, outcome]] as const
  if (!(outcome instanceof Choice))
    throw new ModelError(
      location,
      `expected next(state, …) or choose({ … }), got ${describeValue(outcome)}${outcome === undefined ? ' (is a return missing?)' : ''}`,
    )
  const { options } = outcome
  if (options.length === 0 || options.length > ALTERNATIVES_MAX)
    throw new (options.length === 0 ? ModelError : LimitExceeded)(
      location,
      `expected 1 to ${ALTERNATIVES_MAX} transitions to choose from, got ${options.length}`,
    )
  const invalid = options.find(([, option]) => !(option instanceof Transition))
  if (invalid)
    throw new ModelError(
      location,
      `expected choose to offer transitions made by next(…), got ${invalid[1] instanceof Choice ? 'an empty choice' : String(invalid[1])} as ${invalid[0]}`,
    )
  return options
}
