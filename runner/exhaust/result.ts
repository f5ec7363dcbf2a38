/** The public result of `exhaust`, which the library returns and `--json` prints. `json.ts` builds it. */

import type { Verdict } from '../../checkers/index.js'
import type { RemedyAdvice } from '../../explore/analyses/advice/index.js'
import type { ExhaustVerdict, SearchReport } from '../../explore/exhaustive/index.js'
import type { Unexercised } from '../../explore/verdicts/unexercised/index.js'
import type { AssumptionAdvice } from '../../kernel/base/assumption-advice/index.js'
import type { ModelWarning } from '../../kernel/guards/index.js'
import type { SearchCounts } from '../../properties/internal.js'
import type { Trace } from '../../traces/index.js'
import type { MachineTraceFile } from '../../traces/machine/index.js'
import type { Assumption } from '../summary/assumption.js'
import type { ChangeEffect, ChangeOutput, UntestedChange } from '../summary/change-result.js'
import type { LassoLengths } from '../summary/lasso-lengths.js'
import type { OnlyLemmas } from '../summary/lemma-result.js'
import type { ProgressGap } from '../summary/progress-gap.js'
import type { ProofLimits } from '../summary/proof-limits.js'

/** The result of `exhaust`, and the output of `faultline exhaust --json`. */
export interface ExhaustOutput extends Partial<StateSpaceOutput> {
  /** `protocol` or `protocol/variant`. */
  readonly target: string
  readonly config: string
  /** The worst verdict of the properties, or `unknown` if there is an `untestedChange`. */
  readonly verdict: Verdict
  /** Whether every property behaved as declared; null if that is undecided. */
  readonly asExpected: boolean | null
  /** Present if every unexpected violation is that of a lemma, and the search went on to check the contract. */
  readonly onlyLemmas?: OnlyLemmas
  /** Likely mistakes in the model. They do not affect the verdict. */
  readonly warnings?: readonly ModelWarning[]
  /** Whether every reachable state was visited. */
  readonly complete: boolean
  /** Whether the search is complete, and every safety property that is expected to hold does so, not vacuously. */
  readonly proved: boolean
  /** Why the search was stopped. */
  readonly reason?: string
  /** The suggested next step after the search ran out of memory. */
  readonly suggestion?: string
  /** The limits on depth, states and faults; null means unlimited. A fault that cannot occur is omitted. */
  readonly bounds: Readonly<Record<string, number | null>>
  /** Distinct states found. */
  readonly distinct: number
  /** Initial states and successors, including repeats. 0 for a symbolic search. */
  readonly generated: number
  /** States on the longest shortest path. 0 for a symbolic search. */
  readonly depth: number
  readonly seconds: number
  /** Peak resident memory of the whole process. */
  readonly peakMemoryBytes: number
  readonly properties: readonly ExhaustedProperty[]
  /** What the verdicts rest on, besides `bounds`. */
  readonly assumptions?: readonly Assumption[]
  /** What the clock's horizon and the bound on timeouts kept out of the proofs. Absent if nothing, or if no property is proved. */
  readonly proofLimits?: ProofLimits
  /** Present if the suite has no `finally` or liveness property for this configuration, so that a design which stalls would pass. */
  readonly progressNotChecked?: ProgressGap
  /** Faults, properties, operations and roles that were declared and never exercised. Absent if there are none. */
  readonly unexercised?: readonly Unexercised[]
  /** What a variant or an edited copy gained and cost. Absent if it has failed, or nothing was found to differ. */
  readonly change?: ChangeOutput
  /** For a variant or an edited copy without an unexpected violation: whether its change took effect. */
  readonly changeEffect?: ChangeEffect
  /** Without `config`: present if the search has tested only the base, although steps may differ elsewhere. */
  readonly untestedChange?: UntestedChange
  /** Without `config`: the search before this one, if the change took no effect there, or the suite requires a proof of this scope. */
  readonly firstSearch?: ExhaustOutput
  /** The definition of the configuration, if the suite declares it for exhaustive search. */
  readonly exhaustive?: { readonly config: string; readonly fields?: object }
  /** The counts that the suite records for this search, and whether they were reproduced. */
  readonly onRecord?: SearchCounts & { readonly same: boolean }
}

export interface ExhaustedProperty extends Omit<ExhaustVerdict, 'length' | 'title'> {
  /** Steps to the first state found that satisfies a `sometimes`. Minimal only in a breadth-first search. */
  readonly reachedIn?: number
  /** The result of rechecking the remedies of a violated property. */
  readonly advice?: RemedyAdvice
  /** The assumptions that rule out its counterexample, and with which a short check found no other. */
  readonly assumptionAdvice?: readonly AssumptionAdvice[]
  readonly counterexample?: {
    readonly length: number
    readonly minimality?: Trace['minimality']
    /** The stream of random values on which real code fails, unless it is the usual one. */
    readonly stream?: number
    readonly lasso?: LassoLengths
    /** The file that it was written to. */
    readonly trace?: string
    /** The actions and states of a plain machine. */
    readonly steps?: MachineTraceFile['steps']
  }
}

/** Statistics of the state space. Absent if the search was stopped before it began. */
export interface StateSpaceOutput
  extends Pick<
    SearchReport,
    'end' | 'reductions' | 'declarations' | 'error' | 'judged' | 'statesPerDepth' | 'branching' | 'deadEnds' | 'resumed'
  > {
  readonly search: SearchReport['order']
  /** Every state within this many steps was checked. */
  readonly coveredSteps: number
  /** Quiescent states, if there is a `finally` property. */
  readonly atRest?: number
  readonly handlersNever: readonly string[]
  readonly actionsNever?: readonly string[]
  readonly messagesNever: readonly string[]
  readonly sometimesNever: readonly string[]
  /** For each limited budget, the number of states in which it is used up. */
  readonly budgetsSpent: Readonly<Record<string, { readonly limit: number; readonly states: number }>>
  readonly storage: { readonly bitsPerWord: number; readonly bytes: number; readonly onDisk?: number }
  /** The size of a symbolic search. */
  readonly diagrams?: SearchReport['diagrams']
  /** The share of steps that were served from the handler cache. */
  readonly memoHitRate: number
  /** The part of the state whose number of values grows fastest. */
  readonly fastestGrowth?: SearchReport['fastest']
  /** If a limit ended the search: the fields or variables with the most distinct values, in descending order. */
  readonly distinctValues?: SearchReport['distinctValues']
}
