/**
 * The types of fact that a phase can add to a ledger. A fact says what some work found about a property, and leaves the
 * verdict to `verdict.ts`. All facts except an error are plain data, so they can cross threads and machines.
 */
import { stringifyThrown } from '../../../kernel/base/index.js'
import type { Trace } from '../../../traces/index.js'
import type { LivenessCut } from '../../exhaustive/explicit/conclude.js'
import type { SearchReport } from '../../exhaustive/explicit/search-report.js'
import type { UnknownVerdict } from '../../judging/unknown-cause.js'
import type { GuidedFinding, GuidedStrategyName } from '../../random/guided/index.js'
import type { ScriptResult } from '../../scripts/index.js'

/**
 * The reason why some work is no evidence that a property holds, for example that no run could have violated it. If the
 * verdict rests on that work, it is `unknown` with this cause and reason.
 */
export type Gap = Pick<UnknownVerdict, 'cause' | 'reason'>

/** The fields of a verdict that say where its run was found. */
export interface RunOrigin {
  readonly run?: number
  readonly searchedSteps?: number
  readonly guided?: { readonly strategy: GuidedStrategyName; readonly seed: number; readonly steps: number }
  readonly fromScript?: string
  /** For a `sometimes` that only a run beyond the declared bounds has reached: how many of each that run takes. */
  readonly reachedWith?: Readonly<Record<string, number>>
  /** The error that the property threw instead of returning `false`. */
  readonly reason?: string
  readonly view?: string
}

/**
 * The work that found a run. These sources need a word:
 *
 * - `survivor`: a violation that remains when the model states an assumption which rules out the one that was known.
 * - `comparison`: the comparison with the base found a violation that the base cannot have. It replaces the witness
 *   that was known, which the base may share.
 * - `saved`: a saved failure that still fails.
 * - `stored`: the witness of an expected result in an earlier check, which the current model has confirmed.
 * - `first`: a run of the first search over all configurations, which the target's own model has confirmed.
 * - `probe`: the continuation of a random run, which proved that the run cannot finish.
 * - `script`: the run of a script, or its continuation.
 */
export type RunSource =
  'survivor' | 'comparison' | 'saved' | 'stored' | 'first' | 'run' | 'probe' | 'search' | 'guided' | 'script' | 'shard'

/**
 * A run that some work has found. At first the fact only says how to repeat the run, by `origin.run` or by `path`.
 * Shrinking later adds the same fact with a `trace`, which is then the stronger of the two.
 */
interface FoundRun {
  readonly property: string
  readonly source: RunSource
  readonly origin: RunOrigin
  /**
   * The steps of the run in the declared scenario. It is needed if the run is not a random one, and so has no index.
   */
  readonly path?: GuidedFinding['path']
  /** For the trace of a stored run: where an earlier check found it. */
  readonly firstFound?: Pick<Trace['origin'], 'seed' | 'run'>
  /**
   * The position of the search among the guided searches that run at once. The finding with the lowest position is
   * kept, so that timing does not decide between two of them.
   */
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

/** A search of the requested configuration. Without a gap, some of its states could have violated the property. */
export interface SearchedFact {
  readonly type: 'searched'
  readonly property: string
  /** Its state limit. */
  readonly limit: number
  readonly end: SearchReport['end']
  readonly gap?: Gap | undefined
  /** Set if the probe for stalls started from only some of the states. Even a complete search is then no proof. */
  readonly isPartlyProbed?: boolean
  /** For a `sometimes` that a complete search did not reach: the first deadline beyond the clock's horizon. */
  readonly deadline?: number
  /** Set if a bound, such as that on timeouts, may have kept the search from further states. */
  readonly isBounded?: boolean
  /** For a pass that holds only within some limits: those limits, as a report words them. */
  readonly upTo?: string | undefined
  /** For liveness: the bounds that cut behaviours short, and whether one of those was still waiting for the goal. */
  readonly cut?: LivenessCut | undefined
  /** For liveness: the name of the abstraction by which the search compared states. */
  readonly view?: string | undefined
}

/** A search past the clock's horizon that found no violation, although some of its states could have had one. */
export interface PastHorizonFact {
  readonly type: 'later'
  readonly property: string
  /** Whether the property holds in every state up to the later horizon. */
  readonly isProved: boolean
}

/** The work as a whole left out something that a pass depends on, such as every successful operation, or a required proof. */
export interface UnexercisedFact {
  readonly type: 'unexercised'
  readonly property: string
  readonly gap: Gap
}

/** Whether the base has the property's violations too. It decides how a violation counts, and never the verdict. */
export interface ComparisonFact {
  readonly type: 'comparison'
  readonly property: string
  /**
   * `applies`: the base has the violations that were compared, so the inherited expectation excuses them. `lapsed`: the
   * base cannot have one of them, so the expectation no longer counts, and the property must hold.
   */
  readonly status: 'applies' | 'lapsed' | 'unknown'
  /** Why the status is `unknown`. */
  readonly reason?: string
  /** The random runs whose violations were considered, and the violations that were compared. */
  readonly runs: number
  readonly compared: number
  /** The permutation of nodes that the base needed for one of them, if any. */
  readonly permutation?: Readonly<Record<string, string>>
  /** The counterexample of a new anomaly. It takes the place of the property's other witnesses. */
  readonly witness?: WitnessFact
  /** The replaced rules on which that counterexample depends, if there are any. */
  readonly rules?: readonly string[]
}

/**
 * The result of the search for a run that follows a script. No other work judges a script, so this fact alone gives its
 * verdict. It has no run if the job ended without an answer.
 */
export interface ScriptFact extends Pick<ScriptResult, 'verdict'>, Partial<Pick<ScriptResult, 'path' | 'trace'>> {
  readonly type: 'script'
  readonly property: string
}

/** The work on the property ended before all of the planned work was done. */
export interface StopFact {
  readonly type: 'stop'
  /** Absent if it concerns all properties. */
  readonly property?: string
  /** `limit` stands for a limit on time or memory, and for an interrupt. */
  readonly by: 'assertion' | 'bail' | 'skipped' | 'limit'
  readonly reason: string
}

/** An error that ended a phase. It concerns all properties. */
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
  | PastHorizonFact
  | UnexercisedFact
  | ComparisonFact
  | ScriptFact
  | StopFact
  | ErrorFact

export const errorFact = (thrown: unknown, where: Pick<ErrorFact, 'source' | 'origin'> = {}): ErrorFact => ({
  type: 'error',
  error: thrown instanceof Error ? thrown : new Error(stringifyThrown(thrown)),
  ...where,
})
