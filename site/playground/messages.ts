/**
 * The messages between the page, the worker that runs a model, and the viewer. A model shares the worker with the runner
 * and can forge any of its messages, so the page shows them only as text, or passes them to the viewer's sandbox.
 */
import type { Status } from '../../runner/summary/index.js'
import type { StepCode } from '../../traces/index.js'

export type Command = 'check' | 'exhaust'

export interface RunRequest {
  readonly command: Command
  /** The name of the model's file, without a folder. */
  readonly file: string
  readonly source: string
  /** Flags, as on a command line. */
  readonly options: string
}

export type ToWorker =
  | ({ readonly type: 'run' } & RunRequest)
  /** Answers `needs-libraries` with the text of their script. */
  | { readonly type: 'libraries'; readonly text: string }
  /** Comes with the port on which the viewer calls the stepper of the counterexample with this index. */
  | { readonly type: 'step'; readonly index: number }

export interface Counterexample {
  readonly label: string
  /** Selects the viewer: a space-time diagram, or the table of states of a plain machine. */
  readonly page: 'trace' | 'machine'
  /** The viewer's input, as JSON. */
  readonly data: string
  /** The page's exports, as JSON in gzip and base64. */
  readonly exports: string
  /** The source of its handlers, as JSON in gzip and base64. Empty if that is not known. */
  readonly sources: string
  /** For each step, what it executed in the model. */
  readonly code: readonly (StepCode | null)[]
  readonly hasStepper: boolean
  /** The contents of the trace file that the reader can download. */
  readonly trace: string
}

export type FromWorker =
  | { readonly type: 'ready' }
  | { readonly type: 'needs-libraries' }
  | { readonly type: 'progress'; readonly text: string }
  /** A part of the command line's report. */
  | { readonly type: 'output'; readonly kind: 'violation' | 'report' | 'error'; readonly text: string }
  | { readonly type: 'counterexample'; readonly counterexample: Counterexample }
  | { readonly type: 'result'; readonly status: Status; readonly headline: string }

/** The texts of the scripts with which a worker starts. */
export type WorkerScripts = Readonly<Record<'immutable' | 'runner', string>>

export interface StepperCall {
  readonly id: number
  readonly method: string
  readonly args: readonly unknown[]
}

export type StepperReply = { readonly id: number } & ({ readonly answer: unknown } | { readonly error: string })
