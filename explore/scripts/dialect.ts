/** What the lines of a script mean. Those of a protocol name events and nodes, and those of a machine name actions. */

import { suggestName } from '../../kernel/base/index.js'
import type { ChosenEvent, State } from '../../kernel/index.js'
import { describeValue } from '../../kernel/value/index.js'

export type EventPattern = Readonly<Record<string, unknown>>

/** The steps that one line permits. */
export interface StepFilter {
  /** Calls no handler, so that a step which the script excludes cannot fail. */
  allowsEvent(state: State, event: number): boolean
  /** Asked only for an event that is allowed. Default: every alternative is. */
  allowsAlternative?(state: State, choice: ChosenEvent): boolean
}

/** Why a line cannot be followed. */
export interface LineObstacle {
  readonly text: string
  /** Set if it says nothing about the design: it only keeps searches finite, or may be a mistake in the line. */
  readonly doubt?: 'limit' | 'undecided'
}

/** Creates the error for a mistake in the line at hand. */
export type LineError = (problem: string) => Error

export interface ScriptDialect {
  /** Both throw for a name that the model does not have. */
  eventFilter(pattern: EventPattern, refuse: LineError): StepFilter
  flowFilter(among: readonly string[] | undefined, refuse: LineError): StepFilter
  /** The events that may occur in a state, but are not among its enabled ones because they change nothing. */
  idleEvents(state: State): readonly number[]
  /** The timers that are set in a state at these nodes, or at any. Example: `settle at bank`. */
  pendingTimers(state: State, among: readonly string[] | undefined): string[]
  /** Equal for two states only if they have the same futures and views. */
  keyOf(state: State): string
  /** For a line that no way could follow. `state` is one in which it was tried. Throws if that shows a mistake in the line. */
  findObstacle(pattern: EventPattern, state: State, refuse: LineError): LineObstacle | undefined
  /** Present if the model hides some of its states from every search. */
  readonly limit?: LineObstacle | undefined
  patternText(pattern: EventPattern): string
  /** With the contents of a message, and the choices of its handler. */
  stepText(state: State, event: number): string
  /** Without them. Steps that are alike may share a text. */
  briefTexts(state: State, events: readonly number[]): string[]
  /** Whether a step has the pattern's type, which makes it the likeliest to be meant. */
  isSimilar(pattern: EventPattern, event: number): boolean
}

/** Throws unless `name` is one of `known`. */
export function expectName(what: string, name: unknown, known: readonly string[], refuse: LineError): void {
  if (known.includes(name as string)) return
  const hint = known.length === 0 ? 'the model has none' : suggestName(String(name), known)
  throw refuse(`expected ${what}, got ${typeof name === 'string' ? name : describeValue(name)}; ${hint}`)
}
