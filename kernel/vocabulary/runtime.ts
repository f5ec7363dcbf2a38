/**
 * Hooks for roles that are backed by a running program instead of a table of pure handlers. `faultline/simulation`
 * implements them. They are not part of the modelling vocabulary.
 */
import type { EventsWith, MessageEffect } from '../base/events/index.js'
import type { NodeId } from '../base/scheduled-event.js'
import type { ModelWarning } from '../user-code/diagnostics.js'

type Handler = (...args: never[]) => unknown

interface CrashMessage {
  readonly effect: 'send'
  readonly to: string
  readonly message: { readonly type: string }
}

/** The input of a transition: a message, or else the label of the choice that was taken. */
export interface RoleStimulus {
  readonly message: object | undefined
  readonly choice: string | null
  /** The reading of the node's clock, in ticks. */
  readonly now: number
}

/** What a step does on the connections to real servers. A connection is named `<node>/<life>.<number>`. */
export interface ServerTraffic {
  /** At a client: the requests that it sends, each with the line of the program that made it. */
  readonly requests?: readonly { readonly connection: string; readonly source?: string }[]
  /** At a server: its node. */
  readonly server?: NodeId
  /** At a server: the connection whose next request starts. */
  readonly starts?: string
  /** At a server: the statements that it runs, and its other actions. */
  readonly statements?: readonly { readonly connection: string; readonly text: string; readonly outcome?: string }[]
  /** At a server: the changes of its committed rows. */
  readonly rows?: readonly string[]
}

/** How one execution of a statement on a real server ended. */
export interface StatementResult {
  /** An error is dropped once a result with the same id has none. No success has the id of a programming error. */
  readonly id: string
  /** Present with `error`. */
  readonly text?: string
  readonly error?: {
    readonly message: string
    /** Whether the server blames the statement, and not the data or another client. */
    readonly isProgrammingError: boolean
    /** For a programming error that may depend on the state: the id of a success with the same text and values. */
    readonly successId?: string
    /** If the statement may be a test for a missing object: the id of the results that create that object. */
    readonly creationId?: string
  }
}

/** What a step of a real server contributes to the activity of a check. */
interface ServerResults {
  readonly results: readonly StatementResult[]
  /** Whether the committed contents are then known to differ from those after `setup`. */
  readonly hasChanged: boolean
}

export interface RoleRuntime {
  /** Set if the node is a real server. It has no methods, and never crashes. */
  readonly isServer?: true
  /** The messages that others receive when the node crashes in this state. */
  crashNotices?(before: never, context: never): readonly CrashMessage[]
  /** @internal What the program logs in a transition. `repeat` calls the role's handler for it once more. */
  logOf?(after: never, context: never, repeat: () => unknown): readonly string[]
  /** For traces; `undefined` if the step uses no connection. */
  traffic?(before: never, after: never, stimulus: RoleStimulus, context: never): ServerTraffic | undefined
  /** At a server: the results of a transition that its handlers have returned. */
  results?(before: never, after: never, stimulus: Omit<RoleStimulus, 'now'>): ServerResults | undefined
  /** Completes the state after a crash. `reset` is the initial state with the durable fields of `before`. */
  crashed(before: never, reset: never): unknown
  /** Whether a crash may drop a message that waits for the node. */
  mayLoseMessage(message: never): boolean
  /** Whether the crash that led to this state may have dropped the operation with this id. */
  mayLoseOperation(state: never, operation: string): boolean
  /** @internal The choice of `proceed` that stands for a choice of `timeout` in a trace of an earlier release, if any. */
  proceedingFor?(choice: string): string | undefined
  /** @internal Drops a message at a node that is down, and tells its sender if the connection would. */
  readonly loseMessage?: Handler
  /** Drops an operation at a node that is down. */
  readonly loseOperation: Handler
  /** Returns the state of a crashed node after the loss of its disk. */
  wiped(state: never): unknown
  /** Whether the node's timers may fire at this reading of its clock. */
  isDue(state: never, now: number, context: never): boolean
  /** Whether a client's operation awaits a reply, a timer or another operation at the node. */
  isWaiting(state: never): boolean
  /** Whether the node can take one of the events that only such roles have. */
  allows(event: RuntimeEvent, state: never, context: never): boolean
  /** Carries out the next effect of a step that has several, or else work that waits for no time, such as an immediate. */
  readonly proceed: Handler
  /** Makes one of the node's calls fail. */
  readonly callFailure: Handler
  /** @internal Present if the node is a partitioned log. Takes partitions from a consumer, or rebalances its group. */
  readonly eviction?: Handler
  /** @internal Whether a fault of the network cannot strike this message, which the node sends or receives. */
  exempts?(fault: MessageEffect, message: never): boolean
  /** Describes a transition in terms of the program's source, for traces. */
  describe(before: never, after: never, context: never): readonly string[]
}

/** The key under which a view holds the context of a node, by which a runtime finds what it stores for that system. */
export const VIEW_CONTEXT = Symbol.for('faultline.view.context')

/** The key under which the view of a simulation holds a `ViewSource`, for properties that explore other runs of it. */
export const VIEW_SOURCE = Symbol.for('faultline.view.source')

export type RuntimeEvent = EventsWith<{ node: { effect: { type: 'runtime' } } }>

/** A node of one state, with its context. */
export interface RestingNode {
  readonly id: NodeId
  readonly role: string
  readonly state: unknown
  readonly isUp: boolean
  readonly context: object
  /** The reading of its clock, in ticks. */
  readonly now: number
}

/** @internal A role of a simulation that stands for infrastructure, such as a store or a queue. */
interface ServiceDescription {
  readonly methods: readonly string[]
  /** Each `text` follows the name of the role, and is stated if one of its `methods` was called. */
  readonly guarantees: readonly { readonly text: string; readonly methods: readonly string[] }[]
}

export interface ProtocolRuntime {
  /** The cost of a step, as a multiple of a pure handler's. Default search budgets are divided by it. */
  readonly stepCost: number
  /** @internal Whether the bounded search of a check is charged `stepCost` only for the steps that run a program. */
  readonly extendsSearch?: boolean
  /** A digest of the program's code, which is not among the model file's imports. */
  readonly sourceDigest: string
  /** The digest under which an earlier release stored checkpoints of the same program. Slow. */
  formerDigest?(): string | undefined
  /** @internal What may have changed if a trace no longer replays, as in "the model". */
  readonly changingParts?: string
  /** The folder to which the file names in descriptions are relative. */
  readonly sourceFolder: string
  /** Properties that every suite of the protocol checks. */
  readonly properties: readonly { readonly name: string }[]
  /** The name and version of each role that is a real server. Absent if there is none. */
  readonly servers?: Readonly<Record<string, string>>
  /** @internal By role. Real servers are not among them. */
  readonly services?: ReadonlyMap<string, ServiceDescription>
  /** Present with `servers`. Returns the fields that a trace adds to the step in which a node reacts. */
  annotate?(system: never, before: never, reaction: never): { traffic?: ServerTraffic; details?: string[] }
  /** The number of steps of the programs that are stored for the system with this context of a node. */
  storedSteps(context: never): number
  /** Describes, for traces, the tick that led to this true time and these nodes. */
  describeTick(nodes: readonly RestingNode[], time: number): readonly string[]
  /**
   * Whether the programs' timers, and the messages that they cause, would change nothing but hidden fields. If an operation
   * waits, and may or may not end, they are not idle, and `onUndecided` receives the reason.
   */
  areTimersIdle(nodes: readonly RestingNode[], onUndecided?: (wait: ModelWarning) => void): boolean
  /** @internal Whether idle timers would go on firing for ever. Absent if random runs are not to be paced for that. */
  hasPeriodicTimers?(nodes: readonly RestingNode[]): boolean
  /** @internal If they are not idle: the first timer with a visible effect, and that effect, as a clause. */
  describeBusyTimers?(nodes: readonly RestingNode[]): string | undefined
  /** Present with `servers`. The cost of `areTimersIdle`, in steps; 0 if none of them is a server's. */
  countIdleSteps?(nodes: readonly RestingNode[]): number
  /** @internal The entries of a simulation's option `checks` that are `false`. */
  readonly disabledChecks?: readonly string[]
  /** @internal Present if a programming error in a method is a violation. */
  readonly programmingErrors?: {
    /** Whether the explanation of a counterexample blames such an error. */
    isBlamedBy(why: readonly string[]): boolean
    /** Defines the protocol again, with `programmingErrors: false`. */
    allow(): object
  }
  /** @internal The operations and HTTP routes that need not succeed in a configuration. */
  expectedFailures(config: never): readonly string[]
  /** @internal Whether a role is a whole process. Its packages keep many timers, which would dominate an unbiased run. */
  readonly hasProcesses?: boolean
  /** @internal The cost of starting a process, which each branch of a search repeats, as a multiple of a small program's. */
  readonly startCost?: number
  /** @internal Replaces `startCost` in the budgets of these configurations. */
  readonly startCosts?: ReadonlyMap<unknown, number>
  /** @internal Divides the default runs of these configurations. */
  readonly runCosts?: ReadonlyMap<unknown, number>
  /** Whether default budgets also shrink with the background work of the programs. */
  readonly adaptsBudgets?: boolean
}
