/** The result type of `systems`. */

import type { Trace } from '../../../../traces/index.js'
import type { CapLabel, MatrixQuestion } from '../../statements/matrix/index.js'

/** The result of `systems`, and the output of `faultline systems --json`. */
export interface SystemsOutput {
  readonly seed: number
  /** Whether every check ended as expected; null if one did not finish. Many cells are expected to be `no`. */
  readonly asExpected: boolean | null
  /** The fault budgets of each column, the same for every row. */
  readonly faults: Readonly<Record<MatrixQuestion, Readonly<Record<string, number>>>>
  readonly systems: readonly SystemOutput[]
}

export interface SystemOutput {
  readonly name: string
  readonly title: string
  /** Whether the model restates documented behaviour, and says nothing about the implementation. */
  readonly contract: boolean
  readonly note?: string | undefined
  readonly rows: readonly SystemRowOutput[]
}

export interface SystemRowOutput extends Readonly<Record<MatrixQuestion, CellOutput>> {
  readonly setting: string
  readonly latency: LatencyOutput
  /** The usual CAP label, if there is one. */
  readonly label?: LabelOutput | undefined
}

export interface LabelOutput {
  readonly usual: CapLabel
  /** `writes`: the label is meant for writes only, so stale reads do not contradict it. */
  readonly scope?: 'writes' | undefined
  /** The questions whose answer `no` contradicts the label. */
  readonly contradictedBy: readonly MatrixQuestion[]
}

interface ComputedCell {
  readonly model: string
  readonly property: string
  readonly title?: string | undefined
  readonly asExpected: boolean
  /** The command that repeats the check. Availability has none apart from `faultline systems`. */
  readonly command?: string | undefined
}

interface PassedCell extends ComputedCell {
  readonly answer: 'yes'
  readonly bounds: string
  /** `proved`: every state of every workload was searched. `assumed`: the answer rests on `assumes`. */
  readonly evidence: 'proved' | 'sampled' | 'assumed'
  /** Completes "The model assumes that". */
  readonly assumes?: string | undefined
  /** One command for each workload; `command` is the first. */
  readonly commands: readonly string[]
}

export type CellOutput =
  | PassedCell
  | (ComputedCell & { readonly answer: 'no'; readonly trace: Trace })
  /** `unknown`: the check did not finish. `not computed`: there is no check. */
  | { readonly answer: 'unknown' | 'not computed'; readonly reason: string }

/** `delays` maps each operation to its message delays in a run without faults. */
export type LatencyOutput =
  | {
      readonly answer: 'measured'
      readonly model: string
      readonly delays: Readonly<Record<string, number>>
      /** Why the figures cannot be compared with those of other rows, if they cannot. */
      readonly incomparable?: string | undefined
    }
  | { readonly answer: 'unknown' | 'not computed'; readonly reason: string }
