/** What the search for a run, and its confirmation, need of a protocol or a machine. */
import type { ChosenEvent, State, System } from '../../kernel/index.js'
import type { Line, StepFields } from './lines.js'
import type { LineDifference } from './values.js'

/** A state of the search. It is not one of the kernel's. */
export type MatchState = readonly number[]

export interface Move<Step> {
  readonly state: MatchState
  readonly step: Step
}

/** A step of the matched run. The first entry of a path holds the initial state, and no step. */
export interface PathEntry<Step> {
  readonly state: MatchState
  readonly step: Step | undefined
  /** Absent for an unlogged step. */
  readonly line: Line | undefined
}

/** The next line of each sequence; `undefined` once it has ended. */
export type NextLines = readonly (Line | undefined)[]

/** The part of the model whose steps must be tried in a state. The others lose nothing by waiting. */
export interface SearchTurn<Step> {
  readonly sequences: readonly number[]
  unlogged(): Iterable<Move<Step>>
}

/** A step that the model allows, and how it differs from a line. */
export interface Miss {
  readonly step: string
  readonly differences: readonly LineDifference[]
  /** Set if the step has so little in common with the line that the differences mean nothing. */
  readonly isUnrelated?: boolean
}

/** The options of a format that apply to either kind of model, with those that are functions applied to the log. */
export interface SpaceSettings {
  readonly config: string | object | undefined
  readonly unlogged: readonly StepFields[]
  readonly complete: boolean
  /** Lets the `absent` nodes take any steps, as if their files had ended at once. */
  readonly freesAbsent?: boolean
}

/** The kernel, in the state that a replay has reached. */
export interface Kernel {
  readonly state: State
  /** Takes the choice if it is enabled, and returns whether it was. */
  take(choice: ChosenEvent): boolean
}

export interface Replay {
  /** Takes the step of a path entry, with the faults and ticks that it needs. Returns `false` if the kernel refuses it. */
  follow(index: number, kernel: Kernel): boolean
  /** Removes messages that the rest of the path does not deliver, since the kernel copies those in flight at every step. */
  withoutUnused(state: State): State
  /** Set if a response is missing from the history, because its client had to begin another operation. */
  readonly hasLostResponse: boolean
}

/** The states and steps of a model, without its bounds. */
export interface LogSpace<Step = unknown> {
  readonly system: System
  readonly initial: readonly MatchState[]
  /** The kernel's state at the first line. */
  readonly start: State
  /** Set once a search has met steps that it cannot list: the reason why it cannot refuse the log. */
  readonly blindSpot: string | undefined
  /** The nodes or processes that have no line, and that `unlogged` does not name. Empty if the log is `complete`. */
  readonly absent: readonly string[]
  /** Whether a line says which step it stands for, and not only who took it. */
  namesEvent(line: Line): boolean
  /** `sequences` lists those with a next line, in the order of preference. */
  turn(state: MatchState, heads: NextLines, sequences: readonly number[]): SearchTurn<Step>
  matches(state: MatchState, line: Line): Iterable<Move<Step>>
  /** The steps that come close to a line. Throws `UsageError` if they show a mistake in the mapping. */
  misses(state: MatchState, line: Line): Miss[]
  /** A sentence on what rules the line out, if its fields alone do not show that. */
  obstacle(path: readonly PathEntry<Step>[], line: Line): string | undefined
  /** Names the steps that are like this one, such as `timeout retry at primary`. */
  kindOf(step: Step): string
  replay(path: readonly PathEntry<Step>[]): Replay
}

export const failedStepText = ({ message }: Error): string => `a step of the model fails: ${message.replace(/\.$/, '')}`
