/** What a row of the table of events must state. A field that a verdict depends on is never optional. */
import type { ScheduledEvent } from '../scheduled-event.js'

export type NodeFlag = 'up' | 'paused' | 'gray' | 'slow'

/** What a protocol must declare before a fault can have a budget. */
export type FaultRequirement = 'clock' | 'program' | 'synchronous clock' | 'forgeries' | 'buffered role' | 'log'

/** What a fault does to messages on their way. One that `drops` them loses only those whose sender is down. */
export type MessageEffect = 'loses' | 'drops' | 'duplicates' | 'forges'

export interface BudgetRow {
  /** The key in `faults` or `bounds`. */
  readonly name: string
  /** The order in states and files, where faults precede bounds. It never changes; a new budget takes the next one. */
  readonly position: number
  /** Set if the budget only keeps a search finite, and so belongs in `bounds`. */
  readonly isBound?: true
  /** Singular and plural, as in "at most 2 lost messages". */
  readonly nouns: readonly [string, string]
  /** Replaces a name that is not self-explanatory in the header of a trace. */
  readonly label?: string
  /** Why an event that the declarations allow can be enabled in no reachable state. */
  readonly whyNeverEnabled?: string
}

/** A step of the protocol, of a client or of time. */
interface StepRow {
  readonly category: 'step'
  readonly budget: BudgetRow | null
}

interface FaultRow {
  readonly category: 'fault'
  readonly budget: BudgetRow
  readonly requires: FaultRequirement | null
  /** The event that ends the fault. */
  readonly recovery: ScheduledEvent['type'] | null
  readonly messages: MessageEffect | null
  /** Set if quiescence waits for it, as for a recovery. Completes "finally waits until …". */
  readonly awaited?: string
  /** Set if it is a form of another fault, whose budget it spends as well, and whose type it has in a schedule. */
  readonly variationOf?: ScheduledEvent['type']
}

/** The end of a fault. Fairness can be assumed of it, and a run may rely on it to finish. */
interface RecoveryRow {
  readonly category: 'recovery'
  readonly budget: BudgetRow
  /** Whether it goes without saying: its default budget is that of its faults, and reports do not count it. */
  readonly isImplied: boolean
  /** Completes "finally waits until …". */
  readonly awaited: string
}

/** `stimulus` is the id of the node's input. Seeds depend on it, so it never changes; a new one takes the next. */
export type NodeEffect =
  /** The node goes down, and loses its timers, flags and open operations. `keeps` is what remains of its state. */
  | { readonly type: 'stop'; readonly stimulus: number; readonly keeps: 'durable' | 'synced' | 'nothing' }
  /** A node that is down loses its disk. */
  | { readonly type: 'erase'; readonly stimulus: number }
  /** The node comes up, and runs `recover`. */
  | { readonly type: 'recover'; readonly stimulus: number }
  /** The role's runtime enables the event, even if the role is reliable, and has a handler of the event's name. */
  | { readonly type: 'runtime'; readonly stimulus: number }
  /** The node takes one of the actions that it offers. */
  | { readonly type: 'action'; readonly stimulus: number }
  /** A flag flips, and nothing else changes. */
  | { readonly type: 'toggle'; readonly flag: Exclude<NodeFlag, 'up'> }

export interface NodeRow {
  /** The flags that the node must have, or lack. */
  readonly where: { readonly up: boolean } & { readonly [flag in NodeFlag]?: boolean }
  readonly effect: NodeEffect
  /** What a trace says after the name of the node. */
  readonly words: string
}

/** `of` is the type of the operand, which determines the event's fields in a schedule. */
type OperandRow =
  | { readonly of: 'node'; readonly node: NodeRow }
  | { readonly of: 'message' | 'timer' | 'request' | 'jump' | 'client' | 'lie' | 'split' | 'nothing' }

export type EventRow = {
  /** The kind's id. Seeds and tie-breaks depend on it, so it never changes, and a new kind takes the next one. */
  readonly kind: number
} & OperandRow &
  (StepRow | FaultRow | RecoveryRow)
