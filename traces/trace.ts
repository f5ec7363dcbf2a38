/**
 * A trace is one schedule of one configuration of a protocol, with the effects of each step. Traces are saved, shown,
 * replayed and shrunk. Showing one needs no model; replaying does.
 * The file's JSON Schema is `trace.schema.json`. Every file starts with `format` and `version`.
 */

import type { Json, NodeId, ScheduledEvent, ServerTraffic } from '../kernel/index.js'
import type { TraceCode } from './code.js'
import type { ExplanationSentence } from './explanation/index.js'
import type { TraceProperty } from './property.js'

export const TRACE_FORMAT = 'faultline-trace'
export const TRACE_VERSION = 1

/** Result of shrinking: `shortest` is proved by search; `1-minimal` means that no single event can be removed. */
export type Minimality = 'shortest' | '1-minimal' | 'unshrunk'

export interface Trace {
  /** The run of a plain machine, with its actions as messages. Such traces have their own file format. */
  readonly machine?: true
  readonly format: typeof TRACE_FORMAT
  readonly version: typeof TRACE_VERSION
  readonly protocol: string
  readonly variant: string | null
  /** Path of the model file, relative to the trace file's folder; null for a built-in protocol. */
  readonly modelFile: string | null
  /** `instead` holds the named configuration's original value of each field that shrinking changed. */
  readonly config: {
    readonly name: string | null
    readonly value: Json
    readonly instead?: { readonly [field: string]: Json }
  }
  /** Each client's operations, if they differ from the protocol's for this configuration. */
  readonly workload?: TraceWorkload
  /** The budget of each fault, and the other bounds. An absent key means 0; null means unlimited. */
  readonly budgets: Readonly<Record<string, number | null>>
  /** The timers that the model adds to its base, if they fire without counting against the bound `timeout`. */
  readonly freeTimers?: readonly string[]
  /** The stream from which real code drew its random values. Absent for the usual one, stream 0. */
  readonly stream?: number
  readonly property: TraceProperty
  /**
   * Absent for a violation. `holds`: the steps do not violate the property, as in a witness or a manual run. `unknown`: they
   * lead to a state from which no progress was found.
   */
  readonly verdict?: 'holds' | 'unknown'
  readonly minimality: Minimality
  /**
   * The search for a shorter trace, if there was one: the states it visited and its scope. The scope is all runs, runs
   * with at most as many faults and timeouts of each kind, or those of them whose events resemble this trace's.
   */
  readonly searched?: { readonly states: number; readonly among: 'all' | 'as many faults' | 'like events' }
  /**
   * The seed, the run number, and the run's length before shrinking. Seed and run are null for an exhaustive search or
   * a manual run.
   */
  readonly origin: TraceOrigin
  readonly nodes: readonly TraceNode[]
  /** Client lanes: process 0 is `client1`, and so on. A process that ended with `info` continues in the same lane. */
  readonly clients: readonly string[]
  /** The name and version of each role that is a real server. The fingerprint does not cover them. */
  readonly servers?: Readonly<Record<string, string>>
  /** Messages sent and timers set by `init`. Absent if there are none. */
  readonly initially?: { readonly sent: readonly SentMessage[]; readonly timers: readonly TimerChange[] }
  readonly steps: readonly TraceStep[]
  /** The explanation, as printed sentences. A citation of step 3 reads `@3`. */
  readonly why: readonly string[]
  /** The sentences of `why` with their citations as data. If absent, each word such as `@3` is taken for a citation. */
  readonly explanation?: readonly ExplanationSentence[]
  /**
   * Fields that the property reads in the last state, as `node.field` or `observer.field`; a bare name means the whole
   * state. Summaries always show changes to them. Absent for machines and history properties.
   */
  readonly reads?: readonly string[]
  /**
   * Numbers of the necessary steps: removing one, with everything that depends on it, makes the property hold, whether
   * messages are matched by content or by position. Absent unless every step was checked.
   */
  readonly needs?: readonly number[]
  /** Present if the trace describes an infinite run. */
  readonly lasso?: TraceLasso
  /** @internal Added for display only. */
  readonly code?: TraceCode | undefined
  /** Digest of all steps' effects. It changes if the model behaves differently on this schedule. */
  readonly fingerprint: string
}

export interface TraceLasso {
  /** The steps after this one repeat forever. If it equals the number of steps, the run stays in its last state. */
  readonly start: number
  /** Name of the abstraction under which the cycle closes, if not the whole state. */
  readonly view?: string
}

export type ScriptEnd = 'followed' | 'impossible' | 'undecided'

interface RaisedBounds {
  /** The configuration whose bounds were raised, as `--config` takes it. */
  readonly config: string | object
  /** The new value of each bound that was raised. */
  readonly bounds: Readonly<Record<string, number>>
  /** Present if the cluster was enlarged too: the new value of each field that counts nodes. */
  readonly nodes?: Readonly<Record<string, number>>
}

export interface TraceOrigin {
  readonly seed: number | null
  /** Index of the random run. Null with a seed: guided search found it. */
  readonly run: number | null
  readonly steps: number
  /**
   * `hand`: a user chose the steps. `run`: that command picked them, without regard to any property. `log`: the log of a real system
   * showed them. Absent if a search found them.
   */
  readonly by?: 'hand' | 'run' | 'log'
  /** Present in a saved failure whose configuration was generated. */
  readonly world?: true
  /** Present if the clients' operations were generated, and are not those of a named configuration. */
  readonly generatedWorkload?: true
  /** Present in a saved failure that was found with raised bounds. */
  readonly raised?: RaisedBounds
  /** Present for the run of a script. Unless it was `followed`, the run ends before the first line that failed. */
  readonly script?: ScriptEnd
  /** @internal A user's test supplied the run, so how it was found and shrunk is unknown. Such a trace is only displayed. */
  readonly isFromTest?: true
}

export interface TraceWorkload {
  readonly operations: readonly (readonly Json[])[]
  /** The counts before shrinking. `workloads` is present if the workload was open, and counts those that it stood for. */
  readonly of: { readonly clients: number; readonly operations: number; readonly workloads?: number }
}

export interface TraceNode {
  readonly id: NodeId
  readonly role: string
  /** The node's state before the first step, field by field. */
  readonly initial: Json
}

/** One event applied to the cluster. Steps are counted from 1: `steps[0]` is step 1. */
export interface TraceStep {
  readonly event: ScheduledEvent
  /** The true time after the step, in ticks. Absent when the protocol has no clock. */
  readonly time?: number
  /** Clocks that differ from the true time after the step. Absent if there are none. */
  readonly skews?: readonly Skew[]
  /** The message this step delivers, loses or duplicates: present exactly when the event is one of these. */
  readonly message?: string
  /** The node dropped the message or request without running its handler: it is gray, or a program that is `down`. */
  readonly swallowed?: true | 'down'
  /** The node wrote changed durable fields to disk. Only buffered roles do. */
  readonly synced?: true
  /** Sentences that relate the step to the source of a simulated program, or to a refined machine. The fingerprint does not cover them. */
  readonly details?: readonly string[]
  /** The requests and statements of a step with real servers. The fingerprint does not cover them. */
  readonly traffic?: ServerTraffic
  /** Messages that this step puts in flight. A duplicate names the message it copies. */
  readonly sent: readonly SentMessage[]
  /** Messages that this step makes undeliverable forever (they were addressed to a node that crashed for good). */
  readonly lost: readonly string[]
  /** Changes to node states. */
  readonly changes: readonly StateChange[]
  /** Changes to observers, which nodes cannot see. `node` holds the observer's name. */
  readonly observed: readonly StateChange[]
  readonly timers: readonly TimerChange[]
  /** Client operations that begin or end in this step. */
  readonly client: readonly ClientEvent[]
}

export interface SentMessage {
  /** `m1`, `m2`, … in the order in which the trace sends them. */
  readonly id: string
  readonly from: NodeId
  readonly to: NodeId
  readonly body: Json
  readonly copyOf?: string
  /** A Byzantine message that no handler sent. Copies of it are not marked. */
  readonly forged?: true
}

/** A skewed clock. It reads the true time plus `by` ticks; `by` is never 0. */
export interface Skew {
  readonly node: NodeId
  readonly by: number
}

export interface StateChange {
  readonly node: string
  /**
   * Field names from the outside in. A map key or set member is one path element, so for a member added to a set, the
   * last element and `after` are the same value.
   */
  readonly path: readonly string[]
  /** Absent when the entry did not exist. */
  readonly before?: Json
  /** Absent when the entry was removed. */
  readonly after?: Json
}

export interface TimerChange {
  readonly node: NodeId
  readonly timer: string
  readonly change: 'set' | 'cleared'
}

export interface ClientEvent {
  /** Index into `clients`. */
  readonly client: number
  /** `client1#2`: the second operation of client 1. */
  readonly operation: string
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly f: string
  readonly key?: Json
  readonly value?: Json
  readonly error?: string
}
