/**
 * What the check of a target records only for its report. No verdict depends on a note, and neither does the work of a phase:
 * `CheckState` lets a phase write notes, and leaves them out of the `assessment` on which phases base their decisions.
 */

import type { DeadlineSearch, IdleDeliveries, ScopeProofs } from '../../explore/bounded/index.js'
import type { LivenessFinding } from '../../explore/liveness/graph/index.js'
import type { Unexercised } from '../../explore/verdicts/unexercised/index.js'
import type { AssumptionAdvice } from '../../kernel/base/assumption-advice/index.js'
import type { ExtraWork } from '../../kernel/run/extra-work/index.js'
import type { GuidedOutput } from './guided/result.js'
import type { SavedFailure } from './result.js'

export type ForcedOutcomes = Pick<LivenessFinding, 'property' | 'forcedOutcomes'>

/** A liveness violation in a declared smaller configuration that did not carry over to the requested one. */
export interface UnconfirmedLiveness {
  readonly property: string
  readonly config: string
}

export interface TargetNotes {
  readonly seconds: number
  /** The share of the steps of the runs that were served from the handler cache. */
  readonly memoHitRate: number
  /** The number of further runs, with late messages. */
  readonly lateRuns: number
  /** The limit on the steps of all runs together, if one applied to this target. */
  readonly stepsMax: number | undefined
  /** Present if extra work has lowered its limits. `isGrowing` says that the steps of its runs grew more costly to the end. */
  readonly costlySteps?: { readonly cause: keyof ExtraWork; readonly isGrowing: boolean }
  /** The replayed failures of the example database, if it had any for this target. */
  readonly saved?: readonly SavedFailure[]
  /** The work of guided search, for safety and liveness together. Absent if guided search is disabled. */
  readonly guided?: GuidedOutput
  /** Present if the search for safety violations did not finish, and smaller scopes were tried. */
  readonly scopes?: Omit<ScopeProofs, 'facts'> & { readonly idle: IdleDeliveries | undefined }
  /** The searches past the deadlines beyond the clock's horizon. */
  readonly laterSearches?: readonly DeadlineSearch[]
  /** Set if a quick check left them to another configuration. */
  readonly skipsDeadlines?: true
  /** The number of further streams of random values that were tried. */
  readonly otherStreams?: number
  /** The outcomes of choices that fairness forced. The report lists them among the assumptions of a liveness property. */
  readonly forcedOutcomes?: readonly ForcedOutcomes[]
  readonly unconfirmedLiveness?: readonly UnconfirmedLiveness[]
  /** What was declared and never happened. The passes that this withdraws are facts in the ledger. */
  readonly unexercised?: readonly Unexercised[]
  /** By property: the assumptions that would rule out its counterexample, and with which a trial found no other. */
  readonly assumptionAdvice?: ReadonlyMap<string, readonly AssumptionAdvice[]> | undefined
  /** Whether `quick` ended the check with budget left. */
  readonly hasEndedQuickly?: boolean
}

export const NO_NOTES: TargetNotes = { seconds: 0, memoHitRate: 0, lateRuns: 0, stepsMax: undefined }
