/** Declares how the log of a program maps to the steps of a model. `real-code/logs/` checks such logs. */
import type { NodeId } from '../../../kernel/index.js'
import type { MachineSuite } from '../machine-suite.js'
import type { ValuePattern } from '../script-lines.js'
import type { Suite } from '../suite-types.js'

/** One parsed line of a file. Its shape is not known, so it has the type that `JSON.parse` gives. */
type LogRecord = ReturnType<typeof JSON.parse>

interface ModelTypes {
  readonly message: unknown
  readonly timer: unknown
  readonly operation: unknown
  readonly state: unknown
  readonly config: unknown
}

interface ErasedTypes {
  readonly message: object
  readonly timer: string | object
  readonly operation: Readonly<Record<string, unknown>>
  readonly state: object
  readonly config: object
}

type TypesOf<Model> = Model extends ModelTypes ? Model : ErasedTypes

/** A collection may also be described by its size, or by one of its elements. */
type StatePattern<State> = State extends unknown
  ? {
      readonly [Field in keyof State]?:
        | ValuePattern<State[Field]>
        | (State[Field] extends object ? { readonly $size?: number; readonly $has?: unknown } : never)
        | (State[Field] extends { get(key: never): infer Value }
            ? Readonly<Record<string, ValuePattern<Value>>>
            : never)
    }
  : never

type NodeFault = 'crash' | 'restart' | 'wipe' | 'pause' | 'resume' | 'gray' | 'slow'

/** The steps of a protocol that have these fields. Any field may be left out, at any depth. */
export interface LoggedEvent<Types extends ModelTypes = ErasedTypes> {
  readonly type?: 'deliver' | 'timeout' | 'invoke' | 'clock' | NodeFault
  /** The node that takes the step. In `unlogged`, also the name of a role. */
  readonly node?: NodeId
  readonly from?: NodeId
  readonly message?: StatePattern<Types['message']>
  readonly timer?: ValuePattern<Types['timer']> | Extract<Types['timer'], { readonly type: string }>['type']
  /** In a line, the whole operation, with the `id` that messages give it. */
  readonly operation?: ValuePattern<Types['operation']> & { readonly id?: string | number }
  /** The label of the outcome, if the handler chooses. */
  readonly choice?: string
  /** Whether a crash loses what was not synced. */
  readonly unsynced?: boolean
  /** The ticks by which a clock jumps. */
  readonly by?: number
}

/** The steps of a machine that have these fields. */
export interface LoggedAction {
  /** An action, a step such as `relay.Poll`, or a process, which stands for each of its steps. */
  readonly action?: string
  readonly parameters?: readonly unknown[]
  /** The option that `choose` returns, by label. */
  readonly choices?: Readonly<Record<string, unknown>>
}

interface LineFields<State> {
  /** A part of the state after the step. */
  readonly state?: StatePattern<State>
  /** Adds this line to the previous one of its node, for a step that writes several records. */
  readonly sameStep?: boolean
  /** Sorts the lines of a file, or of a node, if they were not written in order. */
  readonly order?: number
}

/** One step of a protocol, as far as the log shows it. */
export interface LogLine<Types extends ModelTypes = ErasedTypes>
  extends LoggedEvent<Types>,
    LineFields<Types['state']> {
  readonly node: NodeId
  readonly client?: string
  /** The true time of the step, in ticks of the model's clock. */
  readonly time?: number
  /** All messages that the step sends, in any order. */
  readonly sent?: readonly { readonly to?: NodeId; readonly message?: StatePattern<Types['message']> }[]
  /** All responses that the step gives to clients, in any order. */
  readonly completed?: readonly {
    readonly id?: string | number
    readonly type?: 'ok' | 'fail' | 'info'
    readonly value?: unknown
    readonly error?: string
  }[]
}

/** One step of a machine, as far as the log shows it. */
export interface MachineLogLine<State = object> extends LoggedAction, LineFields<State> {
  /** The writer of the line, for `ordered: 'node'` and `sameStep`. */
  readonly node?: string
}

/** A value, or a function that computes it from all lines of the log. */
type FromLines<Line, Value> = Value | ((lines: readonly NoInfer<Line>[]) => Value)

interface SharedOptions<Line, Config> {
  /** Translates one record, or returns the reason to skip it. Default: the records are lines already. */
  readonly line?: (record: LogRecord, file: string) => Line | string
  /** What is known to be in order: the lines of each `file` (the default), or only those of each `node`. */
  readonly ordered?: 'file' | 'node'
  /** States that no node took a step after its last line, or without having any. Default: its file may be cut or missing. */
  readonly complete?: boolean
  /** The name of a configuration, or fields that replace those of the first. */
  readonly config?: FromLines<Line, string | Partial<Config>>
}

/** The cluster at the first line of a log that begins in mid-run. What it leaves out is as `init` gives it. */
export interface LogStart<Types extends ModelTypes = ErasedTypes> {
  /** By node, the fields that differ from its initial state. */
  readonly state?: Readonly<Record<NodeId, Partial<Types['state']>>>
  /** By node, all timers that are set. */
  readonly timers?: Readonly<Record<NodeId, readonly Types['timer'][]>>
  /** The nodes that are down. */
  readonly down?: readonly NodeId[]
  /** All messages in flight, oldest first. Default: none. */
  readonly inFlight?: readonly { readonly from: NodeId; readonly to: NodeId; readonly message: Types['message'] }[]
  /** The operations that have been invoked, and may still be answered. */
  readonly pending?: readonly (Types['operation'] & { readonly id: string | number })[]
}

export interface LogOptions<Types extends ModelTypes = ErasedTypes>
  extends SharedOptions<LogLine<Types>, Types['config']> {
  /** The steps that may happen without a line. Default: none. */
  readonly unlogged?: readonly LoggedEvent<Types>[]
  /** One list of operations for each client whose invocations have no lines. */
  readonly workload?: FromLines<LogLine<Types>, readonly (readonly Types['operation'][])[]>
  readonly start?: FromLines<LogLine<Types>, LogStart<Types>>
}

interface MachineTypes {
  readonly config: unknown
  readonly state: unknown
}

type MachineTypesOf<Model> = Model extends MachineTypes ? Model : Record<keyof MachineTypes, object>

export interface MachineLogOptions<Types extends MachineTypes>
  extends SharedOptions<MachineLogLine<Types['state']>, Types['config']> {
  /** The steps that may happen without a line. Default: none. */
  readonly unlogged?: readonly LoggedAction[]
  /** For a log that begins in mid-run: the variables that differ from `init`. */
  readonly start?: FromLines<
    MachineLogLine<Types['state']>,
    { readonly state: { readonly [Name in keyof Types['state']]?: unknown } }
  >
}

export interface LogFormat {
  readonly kind: 'log format'
  /** @internal */
  readonly suite: Suite | MachineSuite
  /** @internal */
  readonly options: object
}

/**
 * Says which step of a suite's model each record of a log stands for. `faultline conform` then decides whether a log is a run of
 * the model.
 *
 *     export const format = logFormat(checks, {
 *       line: ({ host, peer, rpc, term }) => ({ node: host, type: 'deliver', from: peer, message: { type: rpc, term } }),
 *       unlogged: [{ type: 'timeout' }],
 *     })
 */
export function logFormat<Model>(
  suite: MachineSuite<Model>,
  options?: NoInfer<MachineLogOptions<MachineTypesOf<Model>>>,
): LogFormat
export function logFormat<Model>(suite: Suite<Model>, options?: NoInfer<LogOptions<TypesOf<Model>>>): LogFormat
export function logFormat(suite: Suite | MachineSuite, options: object = {}): LogFormat {
  return { kind: 'log format', suite, options }
}
