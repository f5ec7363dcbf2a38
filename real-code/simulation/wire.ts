/** The inputs and outputs of one node. They cross the sandbox boundary as JSON text. */
import type { Encoded } from './guest/environment/codec.js'

/** The outcome of a method: its encoded return value, or the encoded value that it threw. */
export type WireResult = { readonly value: Encoded } | { readonly error: Encoded }

export type NodeInput = InputEvent & {
  /**
   * With `tickMs`, the reading of the node's clock in ticks. Without it, the least time since the start of the node, in
   * milliseconds. It has no effect on a step whose output lacks `readsClock`.
   */
  readonly now?: number
  /** How far the clocks that the program reads are ahead of those of its timers. Like `now`, it matters only with `readsClock`. */
  readonly aheadMs?: number
  /** Selects other random values within the system's stream. They begin anew whenever the seed changes. */
  readonly seed?: number
  /** Whether the first connection that the step opens is refused. */
  readonly refusesConnection?: true
  /** The index of the option for each call of `choose` in the step. Further calls take the first. */
  readonly picks?: readonly number[]
}

/** A role of the simulation that is a real server. */
export interface ServerEndpoint {
  readonly protocol: 'postgres' | 'redis'
  readonly version: string
}

type InputEvent =
  | {
      readonly kind: 'start'
      /** The export of the program that creates the node. */
      readonly role: string
      readonly self: string
      /** Node names by role. */
      readonly nodes: Readonly<Record<string, readonly string[]>>
      /** The number of restarts so far. */
      readonly life: number
      readonly config: Encoded
      readonly disk: Encoded
      /** The length of a tick. Absent if the protocol has no clock. */
      readonly tickMs?: number | undefined
      /** The last `resumeMs` of the earlier lives. */
      readonly resumeMs?: number
      /** Whether to capture the source lines of calls and timers, which is slow. Default: true. */
      readonly locates?: boolean
      /** Whether outputs have `logged`. Formatting a value may run its getters, so such a replay serves nothing else. */
      readonly keepsLogs?: boolean
      /** By role. Absent if there are none. */
      readonly servers?: Readonly<Record<string, ServerEndpoint>>
      /** The roles that are partitioned logs. Absent if there are none. */
      readonly logs?: readonly string[]
      /** Whether the search fires the timers of drivers like any others. */
      readonly driverTimers?: true
      /** The roles or nodes that outside names stand for. Absent if there are none. */
      readonly hosts?: Readonly<Record<string, string>>
      /** The system's stream of random values, unless it is 0. */
      readonly stream?: number
      /** Inverts every random bit. */
      readonly isMirrored?: true
      /** Set if the program exports `connect` for `distributedLock`, in place of the role. */
      readonly isLock?: true
      /** Set if the program is an entry file, which has started once it listens, on `port` if that is given. */
      readonly process?: { readonly port?: number | undefined }
    }
  | { readonly kind: 'invoke'; readonly id: number; readonly method: string; readonly args: readonly Encoded[] }
  | {
      readonly kind: 'request'
      readonly from?: string
      /** Absent if the sender expects no reply. */
      readonly id?: string
      readonly method: string
      readonly args: readonly Encoded[]
    }
  | { readonly kind: 'reply'; readonly id: string; readonly result: WireResult }
  | { readonly kind: 'timer'; readonly id: number }
  | {
      readonly kind: 'data'
      readonly connection: string
      readonly bytes: string
      /** The number of requests that the bytes complete. */
      readonly answers: number
      readonly isLast?: true | undefined
    }
  | { readonly kind: 'reset'; readonly connection: string }
  /** An error in reply to the oldest unanswered request. Only used to find its source line. */
  | { readonly kind: 'rejection'; readonly connection: string }

/** Where the program did something. Present only if the node locates. */
export interface Located {
  /** The innermost of `frames`, such as `saga.ts:12`. */
  readonly site?: string | undefined
  /** The lines outside node_modules on the stack, innermost first, including the callers that await it. */
  readonly frames?: readonly string[]
}

export interface WireRequest extends Located {
  readonly kind: 'request'
  readonly to: string
  /** Absent if no reply is expected. */
  readonly id?: string
  readonly method: string
  readonly args: readonly Encoded[]
}

/** Requests that the program wrote to a server with no other effect between them. Bytes are Latin-1 text. */
export interface WireSegment extends Located {
  readonly kind: 'segment'
  readonly to: string
  readonly connection: string
  readonly sequence: number
  /** In the first segment: the handshake, which the socket has answered itself. */
  readonly opening?: string
  /** In the first segment: the host and port that the program asked for. */
  readonly address?: string
  readonly requests: string[]
  isLast?: true
}

export interface WireConnection {
  readonly id: string
  readonly to: string
  /** The number of requests without a reply. */
  readonly unanswered: number
  /** Whether it has sent a segment. */
  readonly isUsed: boolean
}

export type WireMessage =
  | WireSegment
  | WireRequest
  | { readonly kind: 'reply'; readonly to?: string | undefined; readonly id: string; readonly result: WireResult }

export interface WireTimer extends Located {
  /** Increases in the order of arming. An interval gets a new id each time that it fires. */
  readonly id: number
  readonly delayMs: number
  /** The first reading of the node's clock at which it may fire. Absent without a clock. */
  readonly dueTick?: number
  /**
   * `pooled` is work of the thread pool, which ends at any time. A `late-immediate` waits for the next turn of the event
   * loop, so a timer of 1 ms may fire before or after it.
   */
  readonly kind?: 'pooled' | 'late-immediate'
  /** Names the group and the log, if it is the timeout of a poll. That may come in any order with other timers. */
  readonly poll?: string
}

/** How many polls in a row a log lets time out by itself. Later ones wait for a timer of their node. */
export const PROMPT_TIMEOUTS_MAX = 2

/** The message with which that timer ends a poll. */
export const POLL_TIMEOUT = 'pollTimeout'

export interface PollTimeout {
  readonly group: string
  /** The id of the poll. */
  readonly call: string
}

/** The position of a send or a completion in its step. `disk` and `show` are absent if they already had their final value. */
export interface WireEffect {
  readonly list: 'sends' | 'completions'
  readonly disk?: Encoded
  readonly show?: Encoded
}

export interface WireDefect {
  /** What the node does with the error. `reports` puts its message into a result, a message, `disk` or `show`. */
  readonly exposure: 'throws' | 'logs' | 'serialises' | 'reports' | 'answers with status 500'
  /** The method that threw or returned it. */
  readonly method?: string | undefined
  readonly message: string
  readonly site?: string | undefined
  /** Whether the engine raised it, so that it cannot be a deliberate failure. */
  readonly isCertain: boolean
}

/** The node's answer to an HTTP request of another node, or of its own code. */
export interface WireHttpReply {
  readonly method: string
  readonly path: string
  /** The pattern that the path matches, if the role is a router that lists its routes. */
  readonly pattern?: string | undefined
  /** Absent if the handler threw. */
  readonly status?: number | undefined
  /** The start of the body, or else the handler's error. */
  readonly text: string
}

/** A call of `choose` with several options. */
export interface WireChoice {
  /** The label, with the option that was taken. */
  readonly text: string
  readonly optionCount: number
}

export interface WireStart {
  /** The latest errors that the program has logged or caught, oldest first. */
  readonly errors: readonly string[]
  /** The ports on which it listens, none of which is the expected one. */
  readonly ports: readonly number[]
}

export interface NodeOutput {
  readonly sends: readonly WireMessage[]
  /** Workload operations that ended in this step. */
  readonly completions: readonly { readonly id: number; readonly result: WireResult }[]
  /** One entry for each send and completion, in program order. */
  readonly effects: readonly WireEffect[]
  /** The pending timers, earliest deadline first. */
  readonly timers: readonly WireTimer[]
  /** The packages with pending timers that are left out of `timers`. Absent if there are none. */
  readonly dormantOwners?: readonly string[] | undefined
  /** The open connections. Absent if there are none. */
  readonly connections?: readonly WireConnection[] | undefined
  readonly opensConnection?: true | undefined
  readonly disk: Encoded
  readonly show: Encoded
  /** The methods of the node, in the step that completes its start. */
  readonly methods?: readonly string[] | undefined
  /** Present until start-up completes. Requests are queued until then. */
  readonly starting?: WireStart | undefined
  /** The call, as in `process.exit(1) (main.ts:7)`, if the step ends the process. */
  readonly exit?: string | undefined
  /** The first uncaught exception or unhandled rejection of this step. */
  readonly uncaught?: { readonly message: string; readonly site?: string | undefined } | undefined
  /** The first certain defect of this step, or else the first likely one. */
  readonly defect?: WireDefect | undefined
  /** Absent if there are none. */
  readonly httpReplies?: readonly WireHttpReply[] | undefined
  /** The text of each call of `console`. Absent unless the node keeps logs. */
  readonly logged?: readonly string[] | undefined
  /** In program order. Absent if there are none. */
  readonly choices?: readonly WireChoice[] | undefined
  /** The time at which the wall clock resumes after a crash, in milliseconds from its origin. Absent if it was not read. */
  readonly resumeMs?: number | undefined
  /** Whether the step depends on the time. */
  readonly readsClock?: true | undefined
  readonly drawsRandom?: true | undefined
}

/** The memory of a node that has no call, request or timer pending. */
export interface NodeMemory {
  /** The values from which the program can reach all of its state. */
  readonly roots: readonly unknown[]
  /** Functions of the runtime whose state is in `counters`. */
  readonly constants: readonly unknown[]
  readonly counters: string
  readonly changesBuiltIns: boolean
  /** The globals of which the node has loaded its own copy, such as `crypto`. */
  readonly ownGlobals: readonly string[]
}
