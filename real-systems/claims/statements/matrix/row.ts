/** The system matrix as data: for each system and setting, the checks that fill its cells. It stores no result. */
import type { AvailabilityCheck, ModelCheck } from '../claim.js'

export const QUESTIONS = ['consistent', 'available', 'durable', 'powerFailure'] as const
export type MatrixQuestion = (typeof QUESTIONS)[number]
export type SafetyQuestion = Exclude<MatrixQuestion, 'available'>

const CRASH_FAULTS = { partition: 1, heal: 1, crash: 1, restart: 1 }

/**
 * The faults of each column, which replace those of a cell's configuration. Those of `powerFailure` include those of
 * `durable`, and suffice for every node of a cluster of three.
 */
export const COLUMN_FAULTS: Readonly<Record<MatrixQuestion, Readonly<Record<string, number>>>> = {
  consistent: CRASH_FAULTS,
  available: { partition: 1, heal: 0 },
  durable: CRASH_FAULTS,
  powerFailure: { ...CRASH_FAULTS, crash: 3, restart: 3, unsynced: 3 },
}

export type CapLabel = 'CP' | 'AP' | 'CA'

/** As `--config`: a name, or fields that replace those of the first configuration. */
type Configuration = string | object

/** One property of a protocol, checked under the faults of its column. */
export interface SafetyCell extends CellOptions {
  readonly target: string
  readonly property: string
  readonly expected: 'holds' | 'violated'
  /** The row's setting with different workloads. A yes needs all of them. */
  readonly configs: readonly Configuration[]
}

export interface CellOptions extends Pick<ModelCheck, 'exhaust' | 'runs'> {
  /** The setting includes a clock error, so one clock may jump. */
  readonly hasClockError?: true
  /** The model has no crashes. A violation without one still gives a no, but there can be no yes. */
  readonly lacksCrashes?: true
  /** What the answer rests on and the model takes for granted. Completes "The model assumes that". */
  readonly assumes?: string
  /** The answer needs a single writer, which the setting names. Every other yes must hold for any workload. */
  readonly hasOneWriter?: true
  /** The planted bugs of the property that cannot occur with this setting and these faults, each with the reason. */
  readonly unaffectedBy?: Readonly<Record<string, string>>
  /** Fields that break the property. Needed if the cell catches no planted bug, to show that it can fail. */
  readonly brokenBy?: object
}

export const yes = (
  target: string,
  property: string,
  configs: readonly Configuration[],
  options: Omit<CellOptions, 'lacksCrashes'> = {},
): SafetyCell => ({ target, property, expected: 'holds', configs, ...options })

export const no = (target: string, property: string, config: Configuration, options: CellOptions = {}): SafetyCell => ({
  target,
  property,
  expected: 'violated',
  configs: [config],
  ...options,
})

/** Each cell is a check, or a sentence that says why there is none. */
export interface MatrixRow {
  readonly setting: string
  /** Only for the setting that the label usually describes, not for one that people choose in order to change it. */
  readonly label?: CapLabel
  /** Only linearizability or strict serializability can give a yes, unless the system's note says what consistent means. */
  readonly consistent: SafetyCell | string
  readonly available: AvailabilityCheck | string
  /** That no acknowledged write is lost. */
  readonly durable: SafetyCell | string
  /** Default: the check of `durable`. */
  readonly powerFailure?: SafetyCell | string
  /** For a client at the leader, if there is one. Default: the protocol and configuration of `available`, or else its reason. */
  readonly latency?: Pick<ModelCheck, 'target' | 'config'> | string
  /** Default: that of the system. */
  readonly latencyDiffers?: string
}

export interface MatrixSystem {
  /** In lower case, as typed on the command line. */
  readonly name: string
  readonly title: string
  readonly aliases?: readonly string[]
  /** The model restates the product's documented behaviour, so its cells say nothing about the implementation. */
  readonly isContract?: true
  /** Every crash in the model loses unsynced data, so it needs no `unsynced` budget. */
  readonly crashIsPowerFailure?: true
  /** The usual label is meant for writes, so stale reads do not contradict it. */
  readonly labelIsForWrites?: true
  /** Why the model counts other delays than those between the replicas of a service. Completes "Not comparable, because". */
  readonly latencyDiffers?: string
  /** A caveat that is needed to interpret the rows. */
  readonly note?: string
  readonly rows: readonly MatrixRow[]
}

export const OBJECT_STORE_LATENCY = "it counts a writer's requests to storage that the model does not replicate"

export const NO_WRITE_LOST = 'no acknowledged write is lost'

/** A setting that people ask about and that the model lacks. */
export const notModelled = (setting: string, reason: string): MatrixRow => ({
  setting,
  consistent: reason,
  available: reason,
  durable: reason,
})
