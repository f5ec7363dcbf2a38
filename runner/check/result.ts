/** The public result of `check`, which the library returns and `--json` prints. `json.ts` builds it. */

import type { Verdict } from '../../checkers/index.js'
import type { RemedyAdvice } from '../../explore/analyses/advice/index.js'
import type { Restriction } from '../../explore/bounded/index.js'
import type { ReductionDeclaration } from '../../explore/exhaustive/explicit/reduction/index.js'
import type { CoverageReport, PropertyVerdict } from '../../explore/index.js'
import type { ScenarioSummary } from '../../explore/vary/index.js'
import type { Unexercised } from '../../explore/verdicts/unexercised/index.js'
import type { AssumptionAdvice } from '../../kernel/base/assumption-advice/index.js'
import type { ModelWarning } from '../../kernel/guards/index.js'
import type { Json } from '../../kernel/index.js'
import type { Trace } from '../../traces/index.js'
import type { CheckFileOutput } from '../loading/project-result.js'
import type { Assumption } from '../summary/assumption.js'
import type { ChangeEffect, ChangeOutput } from '../summary/change-result.js'
import type { LassoLengths } from '../summary/lasso-lengths.js'
import type { OnlyLemmas } from '../summary/lemma-result.js'
import type { ProgressGap } from '../summary/progress-gap.js'
import type { ProofLimits } from '../summary/proof-limits.js'
import type { BlameOutput } from './blame/result.js'
import type { GuidedOrigin, GuidedOutput } from './guided/result.js'
import type { ToleranceOutput } from './tolerance/result.js'

/** The result of `check`, and the output of `faultline check --json`. */
export interface CheckOutput {
  /** The worst verdict of the targets. The planted bugs of a whole suite or file do not count. */
  readonly verdict: Verdict
  /** Whether every property behaved as declared and every planted bug was caught; null if that is undecided. */
  readonly asExpected: boolean | null
  /** Present if every unexpected violation is that of a lemma, and the search went on to check the contract. */
  readonly onlyLemmas?: OnlyLemmas
  /** Likely mistakes in the model. They do not affect the verdict. */
  readonly warnings?: readonly ModelWarning[]
  /** Which of the two fields above determines the exit code of the command. */
  readonly exitCodeBy: 'verdict' | 'expectation'
  /** Present if the check had the limits of `quick`. */
  readonly quick?: true
  /** One entry per configuration and per planted bug. */
  readonly targets: readonly TargetOutput[]
  /** Only if a folder or a glob pattern was named: the files that it stands for. */
  readonly checkFiles?: readonly CheckFileOutput[]
  /** Only with `vary`: the generated scenarios of each target. `targets` then holds only the runs that violate a property. */
  readonly varied?: readonly VariedOutput[]
  /** Targets whose liveness search was disabled or hit its state limit, each with a command that searches all states. */
  readonly notTried?: readonly { readonly target: string; readonly config: string; readonly command?: string }[]
}

/** One protocol or planted bug in one configuration. */
export interface TargetOutput {
  /** `protocol` or `protocol/variant`. */
  readonly target: string
  /** Only with `checkFiles`: the file that exports the suite. */
  readonly file?: string
  readonly config: string
  /** The worst verdict of the properties. */
  readonly verdict: Verdict
  readonly asExpected: boolean | null
  /** Present for a planted bug of the original that was not caught in an edited copy. That counts as expected. */
  readonly noLongerCaught?: true
  /**
   * Whether a search visited every reachable state of this configuration, and every safety property that is expected to hold
   * does so, not vacuously. False if there is no such property.
   */
  readonly proved: boolean
  /** If the configuration was too large for a proof: the largest scopes with lower budgets that were proved. Otherwise empty. */
  readonly provedScopes?: readonly ProvedScopeOutput[]
  /** What the verdicts rest on, besides `bounds`. */
  readonly assumptions?: readonly Assumption[]
  /** What the clock's horizon and the bound on timeouts kept out of the proofs. Absent if nothing, or if no property is proved. */
  readonly proofLimits?: ProofLimits
  /** Present if the suite has no `finally` or liveness property for this configuration, so that a design which stalls would pass. */
  readonly progressNotChecked?: ProgressGap
  /** Present if a quick check left the times beyond the horizon to the suite's first general configuration. */
  readonly deadlinesSkipped?: true
  /** Present if a stop came before the searches had ended. A pass then rests on the runs, and on what was searched until then. */
  readonly stoppedEarly?: true
  /** Present if a violation, here or in another configuration, ended the searches, so that the passes of the other properties rest on less work. */
  readonly endedByViolation?: true
  /** The limits on runs, depth and faults; null means unlimited. A fault that cannot occur is omitted. */
  readonly bounds: Readonly<Record<string, number | null>>
  /** Random runs executed. */
  readonly runs: number
  /** Further runs, with late messages. Their numbers start at 1,000,000,000. Absent if there were none. */
  readonly lateRuns?: number
  /** Steps of the runs that `runs` counts. */
  readonly steps: number
  readonly seed: number
  readonly scheduler: string
  readonly seconds: number
  /** The share of steps that were served from the handler cache. */
  readonly memoHitRate: number
  /** Liveness properties come last. */
  readonly properties: readonly PropertyOutput[]
  /** Faults, properties, operations and roles that were declared and never exercised. Absent if there are none. */
  readonly unexercised?: readonly Unexercised[]
  /** The first counterexample; for a planted bug, that of the property that must catch it. */
  readonly counterexample?: CounterexampleOutput
  /** Present if the configuration was also checked with higher bounds, unless that failed the check. */
  readonly raisedBounds?: RaisedBoundsOutput
  /** In the first configuration of a suite: the generated worlds, unless one of them failed the check. */
  readonly worlds?: WorldsOutput
  /** There too, if no world ran: the constants that limit a size, and that a sample of runs did not reach. */
  readonly unreachedConstants?: readonly string[]
  /** Present if this target is a generated world, or a configuration with raised bounds, that has not passed. Such targets come last. */
  readonly world?: FailedWorldOutput
  /** What a variant or an edited copy gained and cost. Absent if it has failed, or nothing was found to differ. */
  readonly change?: ChangeOutput
  /** For a variant or an edited copy without an unexpected violation: whether its change took effect. */
  readonly changeEffect?: ChangeEffect
  /** Only with `tolerance`: the results under other faults, or the triggers of a violation. */
  readonly tolerance?: ToleranceOutput
  /** An error that occurred after a violation had been found. Properties that it left open are `unknown`. */
  readonly error?: string
  /** The bounded safety search that follows the runs. */
  readonly search?: {
    /** The restrictions that were searched, then the requested configuration. */
    readonly settings: readonly {
      readonly config: string | object
      /** False for a restriction, in which a pass proves nothing. */
      readonly requested: boolean
      readonly restriction?: Restriction
      /** The search that gave the result: `breadth-first` or `symbolic`. */
      readonly search: string
      readonly complete: boolean
      readonly states: number
      /** Every state within this many steps was checked. */
      readonly steps: number
      /** Properties that hold, non-vacuously, in these states. Empty for a restriction. */
      readonly holding: readonly string[]
      /** Properties that only this restriction was found to violate. Absent if there are none. */
      readonly unconfirmed?: readonly string[]
      /** The `obsolete` and `symmetric` declarations that the search relied on or dropped. Absent if there are none. */
      readonly declarations?: readonly ReductionDeclaration[]
      /** A model error that ended the search after it had found a violation. */
      readonly error?: string
    }[]
    /** A command that continues the search. Absent for suite objects. */
    readonly command?: string
  }
  /** The coverage-guided search that follows `search`. Absent if it is disabled. */
  readonly guided?: GuidedOutput
  /** The strongest isolation levels that no run violated. Absent if the check of a level was cut short. */
  readonly strongestIsolation?: readonly string[]
  /** The strongest consistency levels that no run violated. Absent if the check of a level was cut short. */
  readonly strongestConsistency?: readonly string[]
  /** The liveness properties, whose verdicts come from a search and not from the runs. */
  readonly notSampled?: readonly Pick<PropertyVerdict, 'name' | 'kind'>[]
  readonly coverage?: CoverageReport
  /** Actions of a plain machine that never changed the state. */
  readonly actionsNever?: readonly string[]
  /** The replayed failures of `.faultline/`. */
  readonly saved?: readonly SavedFailure[]
}

export interface RaisedBoundsOutput {
  readonly runs: number
  /** The highest value of each bound that was raised. */
  readonly bounds: Readonly<Record<string, number>>
  /** Present if the runs were repeated with more nodes: the size of that cluster. */
  readonly nodes?: number
  /** Why the work ended early, if it did. */
  readonly interrupted?: string
  /** A failure that the shipped base has too. It does not affect the verdict. */
  readonly advice?: TargetOutput
}

export interface WorldsOutput {
  readonly count: number
  /** The most nodes, operations, and faults of one kind in any of them. `ticks` is the latest time, if time leapt. */
  readonly largest: Readonly<Record<'nodes' | 'operations' | 'faults', number>> & { readonly ticks?: number }
  /** The constants of the design that limit a size, and that none of them reached, such as `BATCH_SIZE = 1000 (outbox.ts:24)`. */
  readonly unreachedConstants?: readonly string[]
  /** By the name of a `finally` or liveness property, the number of worlds that did not decide it. */
  readonly undecided?: Readonly<Record<string, number>>
  /** Why they ended early, if they did. */
  readonly interrupted?: string
  /** A world in which the shipped base fails too. It does not affect the verdict. */
  readonly advice?: TargetOutput
}

export interface FailedWorldOutput {
  /** What it has that no named configuration has, such as `4 participants`. Less may fail too. Empty if only its combination is new. */
  readonly needs: readonly string[]
  /** Present for raised bounds: the configuration that they come from, their values, and the fields that were raised to add nodes. */
  readonly raised?: {
    readonly config: string | object
    readonly bounds: Readonly<Record<string, number>>
    readonly nodes?: Readonly<Record<string, number>>
  }
  /** The option `worlds` that rules it out, as code. Absent unless that is a part of `assumptionAdvice`. */
  readonly option?: string
  /** The assumptions that rule it out, and with which the same search found no other failure. */
  readonly assumptionAdvice?: readonly AssumptionAdvice[]
  /** Present if the shipped base fails there too. */
  readonly sharedByBase?: true
  /** Repeats the failure. Absent for suite objects. */
  readonly command?: string
}

export interface CheckedProperty extends PropertyVerdict {
  /** The length of the deciding run, if a search found it. */
  readonly searchedSteps?: number
  /** For a `sometimes` that was reached only with raised bounds: how many of each its run takes, such as `{ timeout: 8 }`. */
  readonly reachedWith?: Readonly<Record<string, number>>
  /** Set if guided search decided the property. */
  readonly guided?: GuidedOrigin
  /** The bounds of a valid liveness property. Absent if it holds on every fair behaviour. */
  readonly upTo?: string
  /** The abstraction by which the liveness search compared states. */
  readonly view?: string
}

export interface PropertyOutput extends CheckedProperty {
  /** Why the suite expects a violation. */
  readonly because?: string
  /** The result of rechecking the remedies of a violated property. */
  readonly advice?: RemedyAdvice
  /** For the first unexpected violation of a suite: the change that is at fault, or another run that fails. */
  readonly blame?: BlameOutput
  /** The assumptions that rule out its counterexample, and with which a short check found no other. */
  readonly assumptionAdvice?: readonly AssumptionAdvice[]
  readonly counterexample?: CounterexampleOutput
}

export interface CounterexampleOutput {
  readonly property: string
  /** Steps after shrinking. */
  readonly length: number
  readonly minimality: Trace['minimality']
  /** The random run that found it, for the `path` option; null if a search found it, or it has a `stream`. */
  readonly run: number | null
  /** The stream of random values on which real code fails, unless it is the usual one. */
  readonly stream?: number
  readonly lasso?: LassoLengths
  /** The file that it was written to. */
  readonly trace?: string
  /** The saved failure that it reproduces. */
  readonly from?: string
}

export interface SavedFailure {
  readonly file: string
  readonly property: string
  /**
   * `fails`: still a violation. `mended`: no longer one, and removed or set aside. `kept`: not reproduced, but not shown to be
   * fixed either. `expected`: removed, because the property is no longer expected to hold. `undecided`: the replay was stopped.
   */
  readonly status: 'fails' | 'mended' | 'kept' | 'expected' | 'undecided'
  readonly reason?: string
}

/** The cluster and workload of a configuration, with lower budgets. Its proof says nothing about runs with more faults. */
export interface ProvedScopeOutput {
  /** As the option `faults` takes them. */
  readonly faults: Readonly<Record<string, number | null>>
  /** As the option `bounds` takes them. */
  readonly bounds: Readonly<Record<string, number | null>>
  /** The reachable states, without obsolete messages. */
  readonly states: number
  /** The names of the properties that hold, not vacuously, in all of them. */
  readonly properties: readonly string[]
  /** The `sometimes` properties that need a larger scope. */
  readonly unreached: readonly string[]
  /** Repeats the search. */
  readonly command?: string
}

export interface VariedOutput extends ScenarioSummary {
  /** `protocol` or `protocol/variant`. */
  readonly target: string
  /** For a planted bug, whether it was caught; otherwise whether no scenario failed. Null if that is undecided. */
  readonly asExpected: boolean | null
  readonly seed: number
  /** The limits: scenarios, runs per scenario, and steps per run. */
  readonly bounds: { readonly scenarios: number; readonly runs: number; readonly depth: number }
  readonly failure?: ScenarioFailureOutput
  /** For a variant or an edited copy without a failure: whether its change took effect in some scenario. */
  readonly changeEffect?: ChangeEffect
  /** The larger worlds that followed the scenarios. One that fails the check is among `targets` instead. */
  readonly worlds?: WorldsOutput
  /** For each named configuration that was checked with higher bounds. One that fails the check is among `targets` instead. */
  readonly raisedBounds?: readonly RaisedBoundsOutput[]
}

export interface ScenarioFailureOutput {
  /** Its number among the generated scenarios, from 0. */
  readonly scenario: number
  /** The number of times that fast-check made it smaller. */
  readonly shrinks: number
  /** The violated property. Absent if the model threw an error. */
  readonly property?: string
  readonly error?: string
  /** Options of `check` that reproduce the failure. */
  readonly options: {
    readonly config: string | object
    readonly faults?: Readonly<Record<string, number | null>>
    readonly workload?: readonly (readonly Json[])[]
    readonly property?: string
    readonly seed: number
    readonly path?: number
    readonly runs?: number
    readonly depth?: number
    readonly scheduler?: string
  }
  /** The same as a command. Absent for suite objects. */
  readonly command?: string
}
