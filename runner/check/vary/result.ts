/** The part of the public result of `check` that describes the generated scenarios of `--vary`. `json.ts` builds it. */
import type { ScenarioSummary } from '../../../explore/vary/index.js'
import type { Json } from '../../../kernel/index.js'
import type { ChangeEffect } from '../../change/result.js'
import type { RaisedBoundsOutput, WorldsOutput } from '../result.js'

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
