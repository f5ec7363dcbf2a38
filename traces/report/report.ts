/**
 * A report is a counterexample prepared for a page: the indexed trace with all its descriptions. It is plain data, so
 * the page needs no model, checker or renderer. Lanes, messages and operations are referred to by index.
 */

import type { Json } from '../../kernel/index.js'
import type { ExplanationSentence, SentencePart } from '../explanation/index.js'
import type { TraceProperty } from '../property.js'
import type { Note } from '../render/index.js'
import type { ClientEvent, ScriptEnd, Skew, StateChange, TimerChange, TraceLasso } from '../trace.js'
import type { ReportSources } from './sources.js'

export const REPORT_VERSION = 1

export interface Report {
  /** Present for a plain machine: its only node holds the variables, and steps are actions. */
  readonly machine?: true
  readonly version: typeof REPORT_VERSION
  readonly property: TraceProperty
  /** Present if the run is a witness of a `sometimes` property. */
  readonly isWitness?: true
  /** Present for the run of a script. */
  readonly script?: ScriptEnd
  /** Set if the steps were matched with the log of a real system. */
  readonly isFromLog?: true
  /** Whether the steps violate the property; a manual run may not. `unknown`: they make no progress. Default: `violated`. */
  readonly verdict?: 'violated' | 'holds' | 'unknown'
  /** If the steps do not violate the property: whether it was judged on them. A trace file does not record that. */
  readonly isJudged?: boolean
  /** For example `raft/commits-earlier-terms`. */
  readonly target: string
  /** Phrases on the configuration, origin, length and minimality. */
  readonly about: readonly string[]
  readonly budgets: readonly string[]
  /** Phrases on how the initial states of nodes with the same role differ. */
  readonly start: readonly string[]
  /** From left to right. */
  readonly lanes: readonly ReportLane[]
  /** Names of the idle lanes, which are not drawn. */
  readonly folded: readonly string[]
  readonly nodes: readonly ReportNode[]
  readonly steps: readonly ReportStep[]
  readonly messages: readonly ReportMessage[]
  readonly operations: readonly ReportOperation[]
  readonly barriers: readonly ReportBarrier[]
  readonly nodeFaults: readonly ReportNodeFault[]
  readonly why: readonly string[]
  /** The sentences of `why` with their citations as data. */
  readonly explanation?: readonly ExplanationSentence[]
  /** For a planted bug, its description and fix. */
  readonly notes?: readonly Note[]
  readonly needs: readonly string[]
  /** The phrases of `needs` with their citations as data. */
  readonly needParts?: readonly (readonly SentencePart[])[]
  /** Label for the last step, such as `violated here`. */
  readonly ending: string
  readonly lasso?: TraceLasso
  /** The history checker's evidence; absent for other properties. */
  readonly evidence?: ReportEvidence
  /** Alternative events at each step; absent if they were not computed. */
  readonly alternatives?: ReportAlternatives
  /** The model's source code; absent if unavailable. */
  readonly sources?: ReportSources
  /** The data files that the page embeds with the model. */
  readonly dataFiles?: readonly string[]
  /** Sentences on what the page omits, and why. */
  readonly missing: readonly string[]
}

export interface ReportLane {
  readonly kind: 'node' | 'client'
  readonly name: string
  /** The role of a node. `rank` orders roles by rarity, with 0 the rarest. */
  readonly role?: string
  readonly rank: number
}

export interface ReportNode {
  readonly id: string
  readonly role: string
  readonly initial: Json
  /** Lane index; absent for an idle node. */
  readonly lane?: number
}

export type ReportTone = 'plain' | 'message' | 'client' | 'fault' | 'good'

export interface ReportStep {
  readonly type: string
  readonly tone: ReportTone
  /** The handler that ran, as coverage names it: `server.receive.vote`. */
  readonly handler?: string
  readonly words: string
  /** Which of several transitions the handler took. */
  readonly choice?: string
  /** Caveats, such as a late, duplicated or forged message. */
  readonly notes?: readonly string[]
  /** The phrases of `notes` with their citations as data. Absent if they have none. */
  readonly noteParts?: readonly (readonly SentencePart[])[]
  readonly effects?: readonly string[]
  /** The effects, split for the summary. Present only if the step changes a node field that the property reads. */
  readonly byRelevance?: { readonly read: readonly string[]; readonly other: readonly string[] }
  /** Descriptions of the client operations that complete in this step. */
  readonly ends?: readonly string[]
  /** Lane index; absent for partitions and ticks. */
  readonly lane?: number
  /** Label on the lane: `[election]`, `[crash]`. */
  readonly tag?: string
  /** Index of the message that the step delivers, loses or duplicates. */
  readonly message?: number
  /** The source lines of a simulated program's step. `effects` has them too. */
  readonly details?: readonly string[]
  /** A node that is gray or down drops the message or call. */
  readonly isSwallowed?: true
  readonly time?: number
  readonly skews?: readonly Skew[]
  readonly changes?: readonly StateChange[]
  readonly observed?: readonly StateChange[]
  readonly timers?: readonly TimerChange[]
}

export interface ReportMessage {
  readonly id: string
  readonly from: number
  readonly to: number
  /** The formatted message. `brief` has only its most informative value, and `type` no values. */
  readonly body: string
  readonly brief: string
  readonly type: string
  /** Present for the messages of a simulated program. */
  readonly form?: 'request' | 'reply'
  /** Step that sent the message; 0 if it is in flight initially. */
  readonly sentAt: number
  readonly end?: { readonly step: number; readonly how: 'delivered' | 'lost' | 'undeliverable' | 'swallowed' }
  readonly isLate?: true
  readonly copyOf?: string
  readonly isForged?: true
}

export interface ReportOperation {
  /** For example `client1#2`. */
  readonly id: string
  readonly lane: number
  /** The formatted call, such as `write x 1`. `brief` is its short form. */
  readonly call: string
  readonly brief: string
  readonly beganAt: number
  /** Lane index of the node that was called. */
  readonly asked?: number
  readonly end?: {
    readonly step: number
    readonly type: Exclude<ClientEvent['type'], 'invoke'>
    readonly result: string
    /** Lane index of the node that responded. */
    readonly by?: number
  }
}

/** A partition barrier between lane `after` and the next, from step `from` to step `to`. */
export interface ReportBarrier {
  readonly after: number
  readonly holds: 'both' | 'rightwards' | 'leftwards'
  readonly from: number
  /** Absent if the partition lasts to the end. */
  readonly to?: number
}

export interface ReportNodeFault {
  readonly lane: number
  readonly kind: 'down' | 'paused' | 'gray'
  readonly from: number
  readonly to?: number
}

export interface ReportCycle {
  /** Present if the nodes are transactions, and not operations or versions. */
  readonly isOfTransactions?: true
  readonly nodes: readonly ReportCycleNode[]
  /** Each node points to the next, and the last to the first. */
  readonly edges: readonly {
    readonly from: number
    readonly to: number
    readonly type: string
    readonly text: string
  }[]
}

export interface ReportCycleNode {
  /** A transaction name such as `T1`, or an operation. */
  readonly name: string
  readonly text: string
  readonly operation?: number
}

export interface ReportEvidence {
  readonly level: string
  /** Name of the anomaly, such as `write-skew`, if it has one. */
  readonly anomaly?: string
  readonly cycle?: ReportCycle
  /** The longest partial linearization: each operation takes effect after `at` steps. */
  readonly points?: readonly { readonly operation: number; readonly at: number }[]
  /** Operations that cannot extend it or are invalid by themselves, with the reason. */
  readonly stuck?: readonly { readonly operation: number; readonly why: string }[]
  /** Operations that the stuck ones contradict. */
  readonly marked?: readonly number[]
}

export interface ReportAlternatives {
  /** The enabled events in each state but the last; `null` where not computed. */
  readonly choices: readonly (readonly ReportChoice[] | null)[]
  /** Outcomes of random continuations of the run. This is a sample, not a proof. */
  readonly doom?: {
    /** For each state from the initial one on, the number of continuations that violate the property. */
    readonly bad: readonly number[]
    readonly of: number
    /** Maximum steps that a continuation took beyond the trace's length. */
    readonly beyond: number
  }
}

export interface ReportChoice {
  readonly words: string
  readonly isTaken?: true
  /**
   * The verdict after taking this event and then the rest of the schedule, skipping disabled events. `unknown`: those
   * steps decide nothing, as for a `finally` if they leave work to do.
   */
  readonly outcome: 'violated' | 'holds' | 'unknown'
  readonly skipped: number
}
