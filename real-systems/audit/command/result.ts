/** The result type of `audit`. */

import type { Verdict } from '../../../checkers/index.js'
import type { ReductionDeclaration } from '../../../explore/exhaustive/explicit/reduction/index.js'
import type { Trace } from '../../../traces/index.js'
import type { AdviceStep } from '../advice/steps.js'
import type { SettingValue } from '../setting.js'
import type { AuditSubject, SettingOrigin, SkippedFile, SubjectScope } from '../subject.js'

export interface AuditedSetupOutput {
  readonly system: string
  readonly version: string
  readonly settings: readonly {
    readonly name: string
    readonly value: SettingValue
    readonly from: SettingOrigin
    /** The client or platform whose default applies, if not the system's own. */
    readonly defaultOf?: string
  }[]
  readonly remarks: readonly string[]
  /** Settings in the files that no promise depends on. */
  readonly notConsidered: readonly string[]
  readonly files: readonly string[]
}

export interface AuditedPromiseOutput {
  readonly name: string
  readonly text: string
  /** Settings that the verdict depends on. */
  readonly settings: readonly string[]
  readonly applies: boolean
  /** False if `require` excluded the promise, or if it is checked only when `require` names it. */
  readonly selected: boolean
  readonly verdict: Verdict
  /** Why the verdict is `unknown`. */
  readonly reason?: string
  /** Unmodelled causes of loss, such as a volatile disk. They rule out a pass, and `change` does not remove them. */
  readonly hazards?: readonly string[]
  readonly protocol?: string
  readonly config?: object
  /** Fault budgets; `null` is unlimited. */
  readonly faults?: Readonly<Record<string, number | null>>
  /** Those of `settings` that were not set, with the values that were used. */
  readonly defaults?: Readonly<Record<string, SettingValue>>
  readonly assumed?: readonly string[]
  /** The extent of a pass, in words. */
  readonly bounds?: string
  /** True for a proof, false for a bounded pass. */
  readonly complete?: boolean
  /** Number of steps up to which every run was checked. */
  readonly depth?: number
  readonly randomRuns?: number
  /** Steps of coverage-guided search, which follows a truncated search. */
  readonly guidedSteps?: number
  /** The model's declarations that a pass relies on. */
  readonly declarations?: readonly ReductionDeclaration[]
  /** Length of the counterexample. */
  readonly steps?: number
  readonly why?: readonly string[]
  /** Why no change is proposed for a broken promise. */
  readonly noChange?: string
  readonly mitigation?: string
  /** Settings with which a broken promise holds, named as `assume` takes them. */
  readonly change?: Readonly<Record<string, SettingValue>>
  readonly upgrade?: string
  readonly boundsAfterChange?: string
  readonly declarationsAfterChange?: readonly ReductionDeclaration[]
  /** Steps that apply the change, in a safe order. */
  readonly apply?: readonly AdviceStep[]
  readonly cost?: string
  readonly latency?: readonly { readonly operation: string; readonly before: number; readonly after: number }[]
  /** Promises whose own change this one defeats. */
  readonly undoes?: readonly string[]
  /** Promises that the change leaves undecided. */
  readonly unsettles?: readonly string[]
  /** Promises that the change breaks. */
  readonly breaks?: readonly string[]
}

export interface AuditedSubjectOutput extends AuditedSetupOutput {
  readonly label: string
  /** Product and version, such as `MariaDB 10.11`. */
  readonly title: string
  readonly scopes: readonly SubjectScope[]
  readonly versionFrom: AuditSubject['versionSource']
  /** `traceIndex` refers to the top-level `traces`. */
  readonly promises: readonly (AuditedPromiseOutput & { readonly traceIndex?: number })[]
}

/** The result of `audit`, and the output of `faultline audit --json`. `system`, `version` and `settings` are the first subject's. */
export interface AuditOutput extends AuditedSetupOutput {
  /** The worst verdict on a required promise. It determines the exit code. */
  readonly verdict: Verdict
  readonly assumed: readonly string[]
  /** Each promise of each system, for the subject with the worst verdict. */
  readonly promises: readonly (AuditedPromiseOutput & {
    readonly system: string
    readonly subject: string
    readonly trace?: Trace
  })[]
  readonly subjects: readonly AuditedSubjectOutput[]
  readonly traces: readonly Trace[]
  readonly skipped: readonly SkippedFile[]
}
