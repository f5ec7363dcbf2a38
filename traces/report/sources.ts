/** The source code of a protocol's functions, for display in pages. */

import type { StepCode } from '../code.js'

export interface SourceFunction {
  /** The function's name in the source; absent if it is anonymous. */
  readonly name?: string
  /** Path relative to the model file, or prefixed with the package name. */
  readonly file: string
  /** First line of the function; `last` is its last. */
  readonly line: number
  readonly last: number
  /** The source with surrounding context, starting at line `from`. */
  readonly text: string
  readonly from: number
  /** Number of trailing lines omitted. */
  readonly more?: number
}

export interface MissingSource {
  readonly lacking: string
}

export interface ReportSources {
  /** Set for a simulated program: `calls` then lists excerpts around the lines of each step, and there are no handlers. */
  readonly isProgram?: true
  readonly functions: readonly (SourceFunction | MissingSource)[]
  /** Target name of the base protocol. */
  readonly base: string
  /**
   * Indices into `functions`, by target name and then function name (`server.receive.vote`, `rules.majority`). The base
   * lists all handlers; a variant lists those that it replaces.
   */
  readonly targets: Readonly<Record<string, Readonly<Record<string, number>>>>
  /** Descriptions of the non-function values that a variant replaces. */
  readonly values: Readonly<Record<string, string>>
  /** For each step, an index into `calls`; -1 if unknown. */
  readonly steps: readonly number[]
  /** Functions that ran besides the handler, in source order. */
  readonly calls: readonly (readonly number[])[]
  /** For each step, the lines and conditions that it executed. Absent if the model cannot be instrumented. */
  readonly code?: readonly (StepCode | null)[]
  /** A sentence on what the page omits, and why. */
  readonly missing?: string
}
