/** What a phase can learn about a property. All facts except an error are plain data, so they can cross threads and machines. */
import type { Trace } from '../../../traces/index.js'
import type { LivenessCut } from '../../exhaustive/explicit/conclude.js'
import type { SearchReport } from '../../exhaustive/explicit/search-report.js'
import type { UnknownVerdict } from '../../judging/unknown-cause.js'
import type { GuidedFinding, GuidedStrategyName } from '../../random/guided/index.js'
import type { ScriptResult } from '../../scripts/index.js'

/** Why some work is no evidence that a property holds. */
export type Gap = Pick<UnknownVerdict, 'cause' | 'reason'>

/** The fields of a verdict that say where its run was found. */
export interface RunOrigin {
  readonly run?: number
  readonly searchedSteps?: number
  readonly guided?: { readonly strategy: GuidedStrategyName; readonly seed: number; readonly steps: number }
  readonly fromScript?: string
  /** The error that the property threw instead of returning `false`. */
  readonly reason?: string
  readonly view?: string
}

/**
 * - `comparison`: a run that an inherited expectation does not excuse, in place of one that it does.
 * - `stored`: the witness of an expected result in an earlier check, which the current model has confirmed.
 * - `probe`: the continuation of a random run, which proved that it cannot finish.
 * - `script`: the run of a script, or its continuation.
 */
export type RunSource = 'comparison' | 'saved' | 'stored' | 'first' | 'run' | 'probe' | 'search' | 'guided' | 'script' | 'shard'

/** Shrinking adds the same fact again, with its trace. */
interface FoundRun {
  readonly property: string
  readonly source: RunSource
  readonly origin: RunOrigin
  /** The steps in the declared scenario, for a run that has no index: one of a search, or a stored one. */
  readonly path?: GuidedFinding['path']
  /** For the trace of a stored run: where an earlier check found it. */
  readonly firstFound?: Pick<Trace['origin'], 'seed' | 'run'>
  /** Among guided searches that run at once. The lowest wins, so that timing does not choose between two findings. */
  readonly searchIndex?: number
  readonly trace?: Trace | undefined
}

/** A run that violates the property, or reaches a `sometimes`. */
export interface WitnessFact extends FoundRun {
  readonly type: 'witness'
  readonly verdict: 'valid' | 'invalid'
}

/** A run to a state from which no way to finish was found. */
export interface StallFact extends FoundRun {
  readonly type: 'stall'
  readonly gap: Gap
}

/** A reachable state in which the property could not be judged. */
export interface UndecidedFact {
  readonly type: 'undecided'
  readonly property: string
  readonly gap: Gap
}

/** The first `runs` random runs. Without a gap, some of them could have violated the property. */
export interface SampledFact {
  readonly type: 'sampled'
  readonly property: string
  readonly runs: number
  readonly gap?: Gap | undefined
}

/** A search of the configuration itself. Without a gap, some of its states could have violated the property. */
export interface SearchedFact {
  readonly type: 'searched'
  readonly property: string
  /** Its state limit. */
  readonly limit: number
  readonly end: SearchReport['end']
  readonly gap?: Gap | undefined
  /** Whether progress was checked from only some of the states. */
  readonly isPartlyProbed?: boolean
  readonly upTo?: string | undefined
  readonly cut?: LivenessCut | undefined
  readonly view?: string | undefined
}

/** A search past the clock's horizon, some of whose states could have violated the property. */
export interface LaterFact {
  readonly type: 'later'
  readonly property: string
  /** Whether the property holds in every state up to the later horizon. */
  readonly isProved: boolean
}

/** The work as a whole left out something that a pass depends on, such as every successful operation. */
export interface UnexercisedFact {
  readonly type: 'unexercised'
  readonly property: string
  readonly gap: Gap
}

/** Whether the base has the property's violations too. It decides how a violation counts, and never the verdict. */
export interface ComparisonFact {
  readonly type: 'comparison'
  readonly property: string
  readonly status: 'applies' | 'lapsed' | 'unknown'
  /** Why the status is `unknown`. */
  readonly reason?: string
  /** The random runs whose violations were considered, and the violations that were compared. */
  readonly runs: number
  readonly compared: number
  /** The counterexample of a new anomaly. It takes the place of the property's other witnesses. */
  readonly witness?: WitnessFact
  /** The replaced rules on which that counterexample depends, if there are any. */
  readonly rules?: readonly string[]
}

/** The search for a run that follows a script. No other work says anything about one. It has no run if its job was lost. */
export interface ScriptFact extends Pick<ScriptResult, 'verdict'>, Partial<Pick<ScriptResult, 'path' | 'trace'>> {
  readonly type: 'script'
  readonly property: string
}

/** The work on the property ended before its budget was spent. */
export interface StopFact {
  readonly type: 'stop'
  /** Absent if it concerns all properties. */
  readonly property?: string
  /** `limit`: of time or memory, or an interrupt. */
  readonly by: 'assertion' | 'bail' | 'limit'
  readonly reason: string
}

/** It concerns all properties. */
export interface ErrorFact {
  readonly type: 'error'
  readonly property?: undefined
  readonly error: Error
  readonly source?: RunSource
  readonly origin?: RunOrigin
}

export type LedgerFact =
  | WitnessFact
  | StallFact
  | UndecidedFact
  | SampledFact
  | SearchedFact
  | LaterFact
  | UnexercisedFact
  | ComparisonFact
  | ScriptFact
  | StopFact
  | ErrorFact

export const errorFact = (thrown: unknown, where: Pick<ErrorFact, 'source' | 'origin'> = {}): ErrorFact => ({
  type: 'error',
  error: thrown instanceof Error ? thrown : new Error(String(thrown)),
  ...where,
})
