/** The interface between the role of a real server and the driver that operates it. Drivers run in a thread of their own. */
import type { Json, StatementResult } from '../../../kernel/index.js'

/** The date at which every simulation starts. */
export const SERVER_EPOCH_MS = Date.UTC(2024, 0, 1)

export type ServerEvent =
  /** Bytes of a client, as latin1 text. The first request of a connection has the handshake that the socket answered. */
  | {
      readonly kind: 'request'
      readonly connection: string
      readonly bytes: string
      readonly opening?: string
      /** Delays the request to this time within its tick. Chosen from `ServerStep.laterTimesMs`. */
      readonly atMs?: number
    }
  /** The client has closed these connections, or has crashed. Some may be unknown to the driver. */
  | { readonly kind: 'close'; readonly connections: readonly string[] }
  /** One of the `actions` of the previous step. */
  | { readonly kind: 'action'; readonly id: string }

/** `nowMs` is the simulated time since the start. */
export type ServerInput = ServerEvent & { readonly nowMs: number }

/** Something that the server may do next without a request. The search chooses whether it comes first. */
export interface ServerAction {
  readonly id: string
  /** Distinguishes the actions of one state in traces. */
  readonly label: string
  /** Makes it a timeout. With a clock it is enabled from this time on; without one, at any time. */
  readonly dueMs?: number
  /** Set if the driver takes it by itself before any input from `dueMs` on. With a clock it then needs no step. */
  readonly isImplied?: boolean
  /** Set if it may change `data`. It then gets a step even if it is implied, because no input may follow. */
  readonly changesData?: boolean
  /** Set if the driver moves its clock to `dueMs` when it takes it, so that it can be taken within a tick. */
  readonly movesClock?: boolean
}

export interface ServerOutput {
  readonly connection: string
  /** As latin1 text. */
  readonly bytes: string
  /** Whether it ends the connection's request; the next one is held back until then. Otherwise it is a push, such as a notification. */
  readonly isReply: boolean
  /** Whether the server then closes the connection. */
  readonly closes?: boolean
}

/** One line of a trace. */
export interface ServerActivity {
  readonly connection: string
  /** The statement with its parameters, or what the server did. */
  readonly text: string
  /** Its result, or what it waits for. */
  readonly outcome?: string
}

/** What a step does. It must be equal at every replay. */
export interface ServerEffects {
  readonly outputs: readonly ServerOutput[]
  /** All actions that are possible after the step. */
  readonly actions: readonly ServerAction[]
  readonly activity: readonly ServerActivity[]
  /** Digests of whole results, by their index in `activity`, whose outcomes are abbreviated. */
  readonly digests?: Readonly<Record<number, string>>
}

export interface ServerStep extends ServerEffects {
  /** The results of `watch`. Those that are absent keep their value. */
  readonly data?: { readonly [name: string]: Json } | undefined
  /**
   * Everything that later steps can depend on, apart from `nowMs`. States with equal fingerprints merge. Absent if
   * that is not known, as inside a transaction; the state is then identified by its inputs.
   */
  readonly fingerprint?: string | undefined
  /** Whether `nowMs` may have affected the step, or the state after it. */
  readonly readsClock: boolean
  /** Alternative execution times that may reorder key expiries. Only those within the current tick are explored. */
  readonly laterTimesMs?: readonly number[]
  /** Set if a request affects only its own connection, and commutes with every input of the others. */
  readonly isLocal?: boolean
  /** What a result that includes this step takes for granted, as clauses that follow the server's name. */
  readonly assumptions?: readonly string[]
  /** Further assumptions, if the simulation has no clock. */
  readonly untimedAssumptions?: readonly string[]
  /** The statements that the step has ended. */
  readonly results: readonly StatementResult[]
  /** Whether the committed contents are known to differ from those after `setup`. */
  readonly hasChanged: boolean
  /** Rows whose deletion `activity` already describes. */
  readonly expiredRows?: readonly string[]
  /** Private to the driver, which gets it back when the step is replayed. */
  readonly memo?: Json
}

/** Committed rows by table, and then by the text of their key. A row has one line for each other field. */
export type ServerContents = Readonly<Record<string, Readonly<Record<string, string>>>>

/** All committed data, unabridged. */
export interface ServerRecords {
  readonly tables: readonly ServerTable[]
  /** The values of keys, without their deadlines. */
  readonly keys: readonly (readonly [key: string, value: Json])[]
  readonly sequenceCount: number
  /** The most by which the server's clock has been ahead of the simulated time. */
  readonly leadMs: number
}

export interface ServerTable {
  readonly name: string
  /** Absent while the table is locked exclusively. */
  readonly rows?: readonly Json[]
}

/**
 * Actions that no search takes. They change what the server generates, which shows where those values go.
 * - `offset-sequences <n>` advances each sequence by an amount of its own, beginning with that of the rank `n`;
 * - `mirror-draws` makes each random value differ from the usual one, in every bit if the server allows that;
 * - `reseed <n>` begins another stream of random values.
 */
export type ServerVariation = `offset-sequences ${number}` | 'mirror-draws' | `reseed ${number}`

/** Small enough for a `smallserial`, and for an id that is padded to a few digits. */
export const SEQUENCE_OFFSETS = { first: 1_000, step: 100 }

export interface RecordedStep {
  readonly input: ServerInput
  readonly step: ServerStep
  /** Identifies the state after the step. Absent if the step is replayed in order to verify it. */
  readonly key?: string
}

export interface ServerDriver {
  /** Such as `PostgreSQL 15.8`. */
  readonly version: string
  /** Describes the state after `setup`. */
  readonly initial: ServerStep
  /**
   * Runs until every connection has been answered or is blocked. Throws `ServerRefusal` for an unsupported request.
   * @param origin identifies the state and the input, for a fingerprint that cannot describe what the step changed
   */
  apply(input: ServerInput, origin: string): Promise<ServerStep>
  /** Repeats a step. `recorded` only saves the work of observing the server; the effects must be the real ones. */
  replay(input: ServerInput, recorded: ServerStep): Promise<ServerEffects>
  /** Closes all connections, and returns to the state after `setup`. It is also called after an error. */
  reset(): Promise<void>
  /** Like `reset`, but may return to the state after the first of the steps to replay. Resolves with their number. */
  rewind?(replays: readonly RecordedStep[]): Promise<number>
  /** For the changed rows in traces. */
  contents(): Promise<ServerContents>
  records(): Promise<ServerRecords>
}

/** Which server a role needs. */
export interface ServerSpec {
  readonly kind: 'postgres' | 'redis'
  readonly options: Json
  /** Whether the simulation has a clock. */
  readonly isTimed?: boolean
}

/** The simulation cannot give a verdict. The message has the cause and the fix. */
export class ServerRefusal extends Error {
  /** Whether the server can no longer be reset, and must be replaced. */
  readonly isFatal: boolean
  /** Whether the cause is a tool that is not installed, and not the program. */
  readonly isMissingTool: boolean
  /** Whether the cause is real time, so that the same inputs may succeed after a reset. */
  readonly isTransient: boolean
  /** Whether the present request uses a feature that is not simulated. */
  readonly isUnsupported: boolean

  constructor(
    message: string,
    { isFatal = false, isMissingTool = false, isTransient = false, isUnsupported = false } = {},
  ) {
    super(message)
    this.isUnsupported = isUnsupported
    this.isTransient = isTransient
    this.isMissingTool = isMissingTool
    this.isFatal = isFatal
  }
}
