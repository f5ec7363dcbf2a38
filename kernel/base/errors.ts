/** Errors in a model or in Faultline itself, as opposed to property violations. */

import type { Json } from './json.js'
import { areFewNames, suggestName } from './nearest.js'
import type { ScheduledEvent } from './scheduled-event.js'

/**
 * A fault in the user's model: a handler threw, is missing, is impure, or stored something that is not a value. `place`
 * locates it, for example `two-phase-commit: participant.receive.prepare`.
 */
export class ModelError extends Error {
  override readonly name = 'ModelError'
  /** The schedule that led to the error; empty if it occurred before the first step. */
  schedule: readonly ScheduledEvent[] = []
  /** Where the failing handler is written, if the message cites no line, as for a result that is invalid. */
  declare handlerLocation?: SourceLocation
  /** For a plain machine: the states that led to the error, each with its action. The first has no action. */
  declare machineSteps?: readonly {
    readonly action: string | null
    readonly state: { readonly [variable: string]: Json }
  }[]
  /** Set if the model is sound, but this machine lacks a tool for one of its steps: the reason of the verdict `unknown`. */
  declare missingTool?: string
  /** Set if a handler or an action failed an assertion: its message and source line. */
  declare assertion?: string
  /** Set if a handler or an action threw an exception in a step: its name, message and source line. */
  declare exception?: string | undefined
  /** @internal Set if a property read something that the mapping of an implementation does not supply. */
  declare unmapped?: { readonly property: string; readonly needs: string }

  constructor(
    readonly place: string,
    problem: string,
    options?: ErrorOptions,
  ) {
    super(`${place}: ${problem}`, options)
  }
}

/** A step exceeds a limit of Faultline. That says nothing about the design. */
export class LimitExceeded extends ModelError {}

/** Creates an error such as `expected a config (one, two), got three`. `where` follows the list of names. */
export function unknownNameError(
  location: string,
  what: string,
  got: string,
  known: readonly string[],
  where = '',
): ModelError {
  const problem = areFewNames(known)
    ? `expected ${what} (${known.join(', ')})${where}, got ${got}`
    : `expected ${what}${where}, got ${got}; ${suggestName(got, known)}`
  return new ModelError(location, problem)
}

/** A broken invariant of Faultline itself, never of the user's model. The message explains how to reproduce it. */
export class KernelBug extends Error {
  override readonly name = 'KernelBug'
}

export interface SourceLocation {
  /** Absolute path. */
  readonly file: string
  /** Line and column count from 1. */
  readonly line: number
  readonly column: number
}

/** Like `String`, but never throws. User code can throw any value, including one that has no conversion to text. */
export function stringifyThrown(thrown: unknown): string {
  try {
    return String(thrown)
  } catch {
    return 'an object that cannot be converted to text (throw an Error instead)'
  }
}
