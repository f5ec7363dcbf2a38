/** The events that an adapter receives and the replies that it gives. `adapter.schema.json` describes their JSON form. */
import type { Json, NodeId, OpId } from '../../kernel/index.js'

export const ADAPTER_PROTOCOL_VERSION = 1

/** A message between nodes: any JSON object with a `type`. */
export interface AdapterMessage {
  readonly type: string
  readonly [field: string]: Json
}

/** Something that the node's user may do now, such as an edit: its label, or the label with arguments for the adapter. */
export type AdapterAction = string | { readonly label: string; readonly args?: Json }

export const labelOfAction = (action: AdapterAction): string => (typeof action === 'string' ? action : action.label)

/** Discards the node's earlier instance, and starts a new one. */
export interface InitEvent<Config = { readonly [field: string]: Json }> {
  readonly type: 'init'
  readonly node: NodeId
  readonly version: typeof ADAPTER_PROTOCOL_VERSION
  /** The names of all nodes, by role. */
  readonly nodes: { readonly [role: string]: readonly NodeId[] }
  readonly config: Config
  /** A seed for the node's random numbers, below 2^31. */
  readonly seed: number
  /** The number of crashes that came before this start. */
  readonly restarts: number
  /** The last `disk` that the node reported before it crashed, or null. */
  readonly disk: Json
  /** The node's clock in ticks, if the protocol has one. */
  readonly now?: number
}

/** An event of a running node. `now` is the node's clock in ticks, if the protocol has one. */
export type AdapterEvent<Message = AdapterMessage> = { readonly node: NodeId; readonly now?: number } & (
  | { readonly type: 'init' }
  | {
      readonly type: 'invoke'
      readonly operation: { readonly id: OpId; readonly f: string; readonly key?: Json; readonly value?: Json }
    }
  | { readonly type: 'receive'; readonly from: NodeId; readonly message: Message }
  | { readonly type: 'timeout'; readonly timer: string; readonly data?: { readonly [field: string]: Json } }
)

/** The node takes one of the `actions` of its last reply. An adapter that offers none never gets this event. */
export interface AdapterActionEvent {
  readonly type: 'action'
  readonly node: NodeId
  readonly now?: number
  readonly label: string
  readonly args?: Json
}

/** Everything that a node did in response to one event. */
export interface AdapterReply<State = Json, Message = AdapterMessage> {
  /** The node's state after the event, in any form that the mapping understands. */
  readonly state?: State
  readonly sent?: readonly { readonly to: NodeId; readonly message: Message }[]
  /** Responses to clients. With `error`, the operation had no effect, unless `indefinite` says that it may have. */
  readonly done?: readonly {
    readonly id: OpId
    readonly value?: Json
    readonly error?: string
    readonly indefinite?: boolean
  }[]
  /** All that is now on stable storage. Leave it out if it has not changed. After a write, null is an error. */
  readonly disk?: Json
  /** The actions that are possible until the next reply, with distinct labels. They spend no budget, so limit them in the adapter. */
  readonly actions?: readonly AdapterAction[]
  /** Lines to show at this step of a counterexample. */
  readonly log?: readonly string[]
  /** Equal for two states of the node only if they respond alike to all later events. Such states are merged. */
  readonly fingerprint?: string
  /** The text of an exception that the implementation raised. It is a violation, and the node takes no further step. */
  readonly exception?: string
}

/** A reply with what Faultline has observed of a node that runs in its own process. */
export interface ObservedReply extends AdapterReply {
  /** Set once the node has drawn a random value, or read its seed. */
  readonly drawsRandom?: true
}
