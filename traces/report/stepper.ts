/**
 * The interface through which a page queries a model: embedded in a saved page, or on the server of `faultline
 * explore`. Paths are schedules by content. Every request is self-contained, so caching affects only speed. All values
 * are JSON-serialisable.
 */
import type { Json, ScheduledEvent } from '../../kernel/index.js'
import type { ExtendedClock } from '../../kernel/system/time/index.js'
import type { Report, ReportChoice, ReportTone } from './report.js'

export interface StepperSetting {
  /** Variant name; null for the base protocol. */
  readonly variant: string | null
  readonly config: string | { readonly [field: string]: Json }
  /** If `config` is a value, the named configuration whose properties apply. If absent, all properties apply. */
  readonly madeFrom?: string
  /** Overrides for the configuration's fault budgets and bounds; null means unlimited. */
  readonly faults?: Readonly<Record<string, number | null>>
  /** Overrides each client's operations. */
  readonly workload?: readonly (readonly Json[])[]
  /** The stream from which real code draws its random values, unless it is the usual one. */
  readonly stream?: number
  /** The clock of a trace that leaps, or that goes past the declared horizon. */
  readonly clock?: ExtendedClock
  /** The target property; null for whichever is violated first. */
  readonly property: string | null
}

export interface StepperOffer {
  readonly protocol: string
  /** The name of the suite's own protocol, if that is a variant of another. A setting selects it with `variant: null`. */
  readonly baseVariant: string | null
  readonly source: string | null
  readonly variants: readonly {
    readonly name: string
    readonly about: string | null
    readonly caughtBy: string
    readonly config: string
  }[]
  readonly configs: readonly {
    readonly name: string
    readonly value: Json
    /** The configuration's budgets; null means unlimited. */
    readonly budgets: Readonly<Record<string, number | null>>
  }[]
  readonly properties: readonly {
    readonly name: string
    readonly title?: string
    readonly kind: string
    /** Configurations to which the property applies. Default: all. */
    readonly only?: readonly string[]
  }[]
  readonly budgets: readonly string[]
  /** The initial setting and path: those of the trace, or the first configuration and an empty path. */
  readonly setting: StepperSetting
  readonly path: readonly ScheduledEvent[]
}

export interface StepperNext {
  readonly event: ScheduledEvent
  /** `server1 → server3 m11 vote(granted true)`. */
  readonly words: string
  readonly tone: ReportTone
  readonly isFault: boolean
}

export interface StepperResult {
  /** Report on the steps taken. Its `verdict` and `why` refer to the target property, or to the first one violated. */
  readonly report: Report
  /** The events taken, one per step of the report. */
  readonly path: readonly ScheduledEvent[]
  /** Indices of the requested events that were skipped because they were disabled. */
  readonly skipped: readonly number[]
  readonly next: readonly StepperNext[]
  /** Each violated property, with the step of its first violation. */
  readonly violated: readonly { readonly property: string; readonly step: number }[]
  /** Whether only faults are still enabled. */
  readonly isQuiescent: boolean
}

/** The verdict after taking an event after `at` steps and then the rest of the path, skipping disabled events. */
export interface StepperOutcome {
  readonly event: ScheduledEvent
  readonly words: string
  readonly isTaken: boolean
  readonly isFault: boolean
  readonly outcome: ReportChoice['outcome']
  readonly skipped: number
}

export type StepperGoal =
  /** A property is violated, or a `sometimes` is reached. */
  | { readonly type: 'property'; readonly name: string }
  /** A node's field has a value. `path` is as in state changes. */
  | { readonly type: 'field'; readonly node: string; readonly path: readonly string[]; readonly value: Json }
  /** Only faults are still enabled. */
  | { readonly type: 'quiet' }
  | { readonly type: 'steps'; readonly count: number }

export interface StepperRunResult {
  /** Absent if no run reached the goal. */
  readonly result?: StepperResult
  /** Number of runs tried, each of at most `depth` steps. */
  readonly tried: number
  readonly depth: number
}

export interface StepperCompared {
  readonly base: StepperResult
  readonly variant: StepperResult
  /** The first step that one side cannot take or whose effects differ; absent if they never diverge. */
  readonly parting?: {
    readonly step: number
    readonly kind: 'enabled' | 'effects'
    readonly differsIn: readonly string[]
  }
}

/** Methods reject with a user-facing message if the request is invalid or the model fails. */
export interface Stepper {
  offer(): Promise<StepperOffer>
  tell(setting: StepperSetting, path: readonly ScheduledEvent[]): Promise<StepperResult>
  outcomes(setting: StepperSetting, path: readonly ScheduledEvent[], at: number): Promise<readonly StepperOutcome[]>
  /** Continues the path with random runs. Deterministic for a given seed. */
  run(
    setting: StepperSetting,
    path: readonly ScheduledEvent[],
    goal: StepperGoal,
    seed: number,
  ): Promise<StepperRunResult>
  compare(setting: StepperSetting, variant: string, path: readonly ScheduledEvent[]): Promise<StepperCompared>
  /** Returns the path as the text of a trace file. Rejects if one of its events is not enabled. */
  trace(setting: StepperSetting, path: readonly ScheduledEvent[]): Promise<string>
}

/** Type of `globalThis.faultlineStepper`, which only pages with an embedded model define. */
export type StepperFactory = () => Stepper

/** The stepper of `faultline explore`, which can also save traces. */
export interface RemoteStepper extends Stepper {
  /** Writes the path as a trace file and returns its location. */
  save(setting: StepperSetting, path: readonly ScheduledEvent[]): Promise<{ readonly file: string }>
}
