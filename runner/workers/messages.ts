/** The messages between the runner and its workers. Every type here must survive structured cloning. */

import type { RecheckBudget, RemedyAdvice } from '../../explore/analyses/advice/index.js'
import type { BoundedSearch, IdleDeliveries, ScopeProofs } from '../../explore/bounded/index.js'
import type { BatchRequest, BatchResult, LassoRequest, LassoResult, StoredRun } from '../../explore/index.js'
import type { GuidedRequest, GuidedResult, PathStep } from '../../explore/random/guided/index.js'
import type { Budgets, ScheduledEvent } from '../../kernel/index.js'
import type { FailedAssertion } from '../../kernel/vocabulary/assertions/index.js'
import type { Trace } from '../../traces/index.js'
import type { WireTarget } from '../loading/wire-target.js'

export interface CounterexampleRequest {
  readonly seed: number
  /** The index of a random run, or the path that guided search found. */
  readonly run: number | readonly PathStep[]
  readonly depth: number
  readonly property: string
  /** State limit of the search for a shorter counterexample. */
  readonly proofStates: number
  /** Number of threads for that search. */
  readonly workers: number
  /** Set if the trace is to be printed at once, so that the searches get only a small budget. */
  readonly isPrompt?: boolean
}

export interface AssertionRequest {
  readonly failed: FailedAssertion
  readonly origin: Pick<Trace['origin'], 'seed' | 'run'>
  readonly proofStates: number
}

/** Identifies the run that reaches a `sometimes`. */
/** Without `run`, because a search reached the property, the first random run that reaches it is used. */
export type WitnessRequest = Pick<CounterexampleRequest, 'seed' | 'depth' | 'property'> & {
  readonly run?: number | undefined
}

/** A saved failure to replay. */
export interface RerunRequest {
  readonly property: string
  readonly saved: Trace
  /** The run before its scenario was shrunk, if that was stored. */
  readonly unshrunk: StoredRun | undefined
  /** Set if the failure will be compared with the base. */
  readonly isCompared: boolean
  readonly proofStates: number
  readonly depth: number
}

export interface RerunAnswer {
  readonly budgets: Budgets
  /** The counterexample on the current model, and the run from which it was shrunk. */
  readonly trace?: Trace
  readonly path?: readonly PathStep[] | undefined
  /** The error that the property threw instead of returning `false`. */
  readonly threw?: string | undefined
  readonly failsElsewhere?: true
  /** The number of the first step of the saved trace that could not be followed. */
  readonly stuckAt?: number
}

export interface ReplayRequest {
  readonly trace: Trace
  /** The path of the trace file. */
  readonly file: string
  /** Overrides the model file that the trace names. */
  readonly modelFile: string | undefined
}

export interface ShrinkRequest extends ReplayRequest {
  readonly proofStates: number
}

/**
 * The jobs whose types belong to a command. The module that answers one adds it here, and to `Answers` and
 * `ProgressByJob`, with `declare module`. So `WorkerPool.run` is typed, although this folder imports no command.
 */
// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be augmented
export interface CommandJobs {}

/** All user code runs in jobs, including `cluster` and a file's top level, because it may never return. */
export type Job =
  | { readonly type: 'load'; readonly file: string }
  | { readonly type: 'budgets'; readonly target: WireTarget }
  | { readonly type: 'cost'; readonly target: WireTarget }
  | { readonly type: 'batch'; readonly target: WireTarget; readonly request: BatchRequest }
  /** Executes runs only to see whether the model throws. Unlike a batch, it is no part of a check's result. */
  | { readonly type: 'trial'; readonly target: WireTarget; readonly request: BatchRequest }
  | { readonly type: 'counterexample'; readonly target: WireTarget; readonly request: CounterexampleRequest }
  | { readonly type: 'assertion'; readonly target: WireTarget; readonly request: AssertionRequest }
  /** Ends early at `deadline`, in epoch milliseconds, or once the shared flag `cancel` is set. */
  | {
      readonly type: 'guided'
      readonly target: WireTarget
      readonly request: GuidedRequest
      readonly deadline: number | undefined
      readonly cancel: Int32Array
      /** Whether the worker keeps the search, so that a request for more steps can resume it. */
      readonly hasNextTurn: boolean
    }
  | {
      readonly type: 'lassos'
      /** That of the runs, whose tables the job reuses. */
      readonly target: WireTarget
      /** Liveness properties. */
      readonly properties: readonly string[]
      readonly request: LassoRequest
    }
  | { readonly type: 'witness'; readonly target: WireTarget; readonly request: WitnessRequest }
  | { readonly type: 'rerun'; readonly target: WireTarget; readonly request: RerunRequest }
  /** Confirms a counterexample of a smaller configuration in the target, which has only the trace's property. */
  | { readonly type: 'confirm'; readonly target: WireTarget; readonly trace: Trace }
  /** Searches small configurations of the target, up to `states` states. */
  | {
      readonly type: 'bounded'
      readonly target: WireTarget
      readonly states: number
      readonly extendedStates?: number
      readonly callsMax?: number
      readonly restrictionStates: number
      readonly skipsSymbolic: boolean
      readonly until?: readonly string[]
    }
  | { readonly type: 'scopes'; readonly target: WireTarget; readonly states: number }
  | {
      readonly type: 'advice'
      readonly target: WireTarget
      readonly traces: readonly Trace[]
      readonly budget: RecheckBudget
    }
  | { readonly type: 'shrink'; readonly request: ShrinkRequest }
  /** For a kind of worker that is defined outside the runner, along with its requests and answers. */
  | { readonly type: 'custom'; readonly request: unknown }
  | CommandJobs[keyof CommandJobs]

/** The answer to each type of job. */
export interface Answers {
  /** The signature of the file's suites. */
  load: string
  custom: object
  budgets: Budgets
  cost: number
  batch: BatchResult
  trial: null
  guided: GuidedResult
  /** The index of a run, by the liveness property that its continuation violates. */
  lassos: LassoResult
  /** `mayBeShortened` is set if a prompt request has cut its searches short. */
  counterexample: Trace & { readonly mayBeShortened?: true }
  /** Null if the steps do not reproduce the failure. */
  assertion: Trace | null
  witness: Trace | null
  advice: ReadonlyMap<string, RemedyAdvice>
  /** Null if nothing was searched. A shard's log cannot tell `undefined` from a missing answer. */
  bounded: BoundedSearch | null
  scopes: ScopeProofs & { readonly idle: IdleDeliveries | undefined }
  /**
   * The saved failure, replayed on the current model. `trace` is absent if it no longer fails in the target's configuration.
   * `failsElsewhere` is set if it still fails in the configuration with which it was saved.
   */
  rerun: RerunAnswer
  confirm: boolean
  /** Null if the trace no longer violates its property. */
  shrink: Trace | null
}

/** The intermediate results that each type of job reports. */
export interface ProgressByJob {
  /** The runs before the one in which the model threw. */
  batch: BatchResult
  guided: GuidedResult
  /** The counterexample before the proof of minimality, which may never finish. */
  counterexample: Trace
  assertion: Trace
  rerun: RerunAnswer
  shrink: Trace
}
export type ProgressOf<T extends Job['type']> = T extends keyof ProgressByJob ? ProgressByJob[T] : never

export interface WireError {
  readonly name: string
  readonly message: string
  readonly place?: string
  readonly missingTool?: string | undefined
  readonly failedAssertion?: FailedAssertion | undefined
  readonly schedule?: readonly ScheduledEvent[]
  readonly stack?: string
  readonly unmapped?: { readonly property: string; readonly needs: string } | undefined
}

export interface WorkerSetup {
  /** Shared. Holds a `FINISH` level, which makes jobs return partial results. */
  readonly finishEarly: Int32Array
  /** What to load before the first job: a shipped suite, or the hooks that model files need. */
  readonly preload: { readonly shipped: string } | 'loader' | undefined
}

export interface WorkerData extends WorkerSetup {
  /** Shared: the number of the running step of a simulated program. */
  readonly heartbeat: Int32Array
}

export type AnswerMessage =
  | { readonly progress: ProgressByJob[keyof ProgressByJob] }
  /** With `hasUnsavedCode`, the thread should be told to `exit` rather than be terminated, so that it saves its bytecode. */
  | { readonly answer: Answers[keyof Answers]; readonly hasUnsavedCode: boolean }
  | { readonly error: WireError }
