/** Messages, rules and state of the upsert sink, and the typed vocabulary for its handlers. */
import { List, Record } from 'immutable'
import { type Context as ContextOf, type Received as ReceivedOf, vocabulary } from '../../kernel/index.js'
import type { Config } from './configs.js'

/** A change event, and the row that it leaves in the table. The value of a delete, and of its tombstone, is `null`. */
export const Change = Record({ key: '', version: 0, value: null as string | null })
export type Change = ReturnType<typeof Change>

/** What the writer makes of the log from offset `start` up to, but not including, `end`. */
export const Batch = Record({ start: 0, end: 0, changes: List<Change>() })
export type Batch = ReturnType<typeof Batch>

/** `epoch` counts the writer's restarts, and `request` its writes since the last one. A reply repeats both. */
type Message =
  | { type: 'fetch'; offset: number }
  | { type: 'events'; offset: number; changes: List<Change> }
  | { type: 'write'; epoch: number; request: number; batch: Batch }
  | { type: 'written'; epoch: number; request: number }
  /** The writer cannot tell whether the write took effect. */
  | { type: 'failed'; epoch: number; request: number }

/** The decisions that a correct table depends on. Variants override them. */
export interface Rules {
  /** Whether a change replaces an earlier arrival for its key, in a batch or in the table. */
  supersedes: (change: Change, earlier: Change, config: Config) => boolean
  /** Reduces fetched changes to those that are written. The table needs at most one for each key. */
  reduce: (changes: List<Change>, supersedes: (change: Change, earlier: Change) => boolean) => List<Change>
  /** The offset that a periodic commit stores, and from which the writer resumes after a crash. */
  offsetToCommit: (writer: Writer) => number
  /** The batches that are left to write when the write of the first has reported an error. */
  afterError: (pending: List<Batch>) => List<Batch>
  /** Whether a table that stores its offset skips a batch. */
  isApplied: (batch: Batch, storedOffset: number) => boolean
}

export interface UpsertSink {
  role: 'source' | 'writer' | 'table'
  message: Message
  timer: 'change' | 'commit'
  config: Config
  rules: Rules
}

export const { role, next, choose, send, setTimer, protocol } = vocabulary<UpsertSink>()
export type Context = ContextOf<UpsertSink>
export type Received<T extends Message['type']> = ReceivedOf<UpsertSink, T>

export const Source = Record({
  log: List<Change>(),
  /** The offset of a fetch that waits for its first change. */
  awaited: null as number | null,
})
export type Source = ReturnType<typeof Source>

export const Writer = Record({
  epoch: 0,
  request: 0,
  /** The offset of the next fetch. */
  position: 0,
  /** The offset from which a restarted writer reads. */
  committed: 0,
  /** Unacknowledged batches, oldest first. Only the first is being written. */
  pending: List<Batch>(),
})
export type Writer = ReturnType<typeof Writer>

export type WriteError = 'error before the write' | 'error after the write'

export const Table = Record({
  /** Rows and tombstones, sorted by key. As in most warehouses, nothing enforces that a key is unique. */
  rows: List<Change>(),
  /** The highest epoch and the offset that the table has stored, each only with the guard of that name. */
  epoch: 0,
  offset: 0,
  /** The errors reported so far, which count against the budget. */
  errors: List<WriteError>(),
})
export type Table = ReturnType<typeof Table>

/** The rows that a query returns. */
export const visibleRows = ({ rows }: Table): List<Change> => rows.filter(({ value }) => value !== null)
