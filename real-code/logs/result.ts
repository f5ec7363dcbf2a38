/** The result of `conform`, as `--json` prints it. */
import type { Verdict } from '../../checkers/index.js'
import type { Json } from '../../kernel/index.js'

export interface ConformOutput {
  /** The worse of `conformance` and the verdicts of the properties. */
  readonly verdict: Verdict
  /** Whether the log is a run of the model. */
  readonly conformance: Verdict
  /** Why `conformance` is `unknown`, and what to do. */
  readonly reason?: string
  readonly model: string
  /** The lines that the mapping gave, and how many of them the longest run matches. */
  readonly lines: number
  readonly matched: number
  /** The steps of that run that have no line. */
  readonly unloggedSteps: number
  /** The lines that name no event, and so match any step that has their state and effects. */
  readonly linesWithoutEvent: number
  /** The states that the search tried. */
  readonly states: number
  /** The number of records that the mapping skipped, by reason. */
  readonly skipped: Readonly<Record<string, number>>
  /** The last lines that were cut off, and so left out, as `file:line`. */
  readonly cutOff: readonly string[]
  /** Absent if every line was matched. */
  readonly stuck?: StuckOutput
  /** Whether the properties were to be judged. They are only if the log conforms. */
  readonly safety: boolean
  readonly properties: readonly LogPropertyOutput[]
}

export interface StuckOutput {
  readonly file: string
  readonly line: number
  /** The text of that line. */
  readonly record: string
  /** The step of the model that comes nearest, or `null` if it allows none that resembles the line. */
  readonly nearest: string | null
  /** A value is absent where the log or the model has none. */
  readonly differences: readonly {
    readonly field: string
    readonly log?: Json
    readonly model?: Json
    readonly note?: string
  }[]
  /** Further steps that the model allows. */
  readonly alternatives: readonly string[]
  /** What rules the line out, if the differences do not show it. */
  readonly obstacle?: string
  /** Set if the line comes so early that the log may begin in mid-run, and the format has no `start`. */
  readonly mayNeedStart?: true
  /** If nodes wait for each other, the next lines of the others, as `file:line`. Any of them may be at fault. */
  readonly waiting: readonly string[]
}

export interface LogPropertyOutput {
  readonly name: string
  readonly verdict: Verdict
  /** Why the verdict is `unknown`. */
  readonly reason?: string
  /** The line by which the run violates it, as `file:line`. */
  readonly at?: string
  /** Set if the suite allows the violation in this configuration. */
  readonly expected?: true
  /** The path of the counterexample, if it was written. */
  readonly trace?: string
}
