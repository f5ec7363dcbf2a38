/** The messages and states of producer, coordinator and partitions, and the vocabulary of their handlers. */
import { List, Map, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type Received as ReceivedOf, vocabulary } from '../../kernel/index.js'
import type { Config, Outcome } from './configs.js'

export type Refusal =
  'PRODUCER_FENCED' | 'INVALID_PRODUCER_EPOCH' | 'INVALID_TXN_STATE' | 'OUT_OF_ORDER_SEQUENCE_NUMBER'

/** `id` is the correlation id, by which a sender matches responses. No receiver orders requests by it. */
export type Message =
  | { type: 'addPartition'; partition: NodeId; epoch: number; id: number }
  | { type: 'verify'; partition: NodeId; epoch: number; id: number }
  | { type: 'produce'; record: string; epoch: number; sequence: number; id: number }
  | { type: 'endTxn'; outcome: Outcome; epoch: number; id: number }
  | { type: 'marker'; outcome: Outcome; epoch: number; id: number }
  | { type: 'ok'; id: number }
  | { type: 'ended'; epoch: number; id: number }
  | { type: 'error'; error: Refusal; id: number }

/** The decisions that atomicity depends on. Variants override them to plant bugs. */
export interface Rules {
  /** Whether the coordinator accepts a request of this epoch. */
  isCurrent: (epoch: number, current: number) => boolean
  /** Whether a transaction is complete while these partitions have not confirmed their marker. */
  isComplete: (unconfirmed: Set<NodeId>) => boolean
  /** How the application ends a transaction after a write has failed. */
  afterFailedWrite: (planned: Outcome) => Outcome
}

export interface KafkaTransactions {
  role: 'producer' | 'coordinator' | 'partition'
  message: Message
  timer: 'request'
  config: Config
  rules: Rules
}

export const { role, next, choose, send, setTimer, cancelTimer, protocol } = vocabulary<KafkaTransactions>()
export type Context = ContextOf<KafkaTransactions>
export type Received<T extends Message['type']> = ReceivedOf<KafkaTransactions, T>

export const Producer = Record({
  role: 'producer' as const,
  epoch: 0,
  /** Outcomes reported to the application so far. The size is the index of the current transaction. */
  outcomes: List<Outcome>(),
  doing: 'stopped' as 'addPartition' | 'produce' | Outcome | 'stopped',
  /** Number of acknowledged records in the current transaction. */
  written: 0,
  sequences: Map<NodeId, number>(),
  /** Correlation id of the outstanding request. */
  id: 0,
})
export type Producer = ReturnType<typeof Producer>

/** A request as stored by the coordinator. */
export const Call = Record({
  asks: 'addPartition' as 'addPartition' | 'verify' | Outcome,
  from: '' as NodeId,
  partition: '' as NodeId,
  epoch: 0,
  id: 0,
})
export type Call = ReturnType<typeof Call>

export const Coordinator = Record({
  role: 'coordinator' as const,
  epoch: 0,
  phase: 'empty' as 'empty' | 'ongoing' | 'prepare' | 'complete',
  outcome: null as Outcome | null,
  /** The transaction's partitions; in the prepare phase, those that have not confirmed their marker. */
  partitions: Set<NodeId>(),
  /** Requests that arrived while markers were being written. */
  waiting: List<Call>(),
  /** Correlation id of the most recent markers. */
  id: 0,
})
export type Coordinator = ReturnType<typeof Coordinator>

export const Write = Record({ record: '', epoch: 0, sequence: 0 })
export type Write = ReturnType<typeof Write>

export const Partition = Record({
  role: 'partition' as const,
  epoch: 0,
  /** Sequence number of the producer's last record in this epoch. */
  sequence: -1,
  /** The log: `open` holds the records after the last marker; the other lists hold decided records. */
  open: List<string>(),
  committed: List<string>(),
  aborted: List<string>(),
  /** Records awaiting verification by the coordinator, by request id. */
  unverified: Map<number, Write>(),
})
export type Partition = ReturnType<typeof Partition>
