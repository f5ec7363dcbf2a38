/** Messages, timers and rules of the idempotent sink. */
import type { Config } from './configs.js'

type Message =
  /** A `null` offset fetches from the group's committed offset. */
  | { type: 'fetch'; offset: number | null }
  | { type: 'record'; offset: number; order: string }
  | { type: 'end' }
  | { type: 'insert'; order: string; offset: number }
  | { type: 'count'; order: string; offset: number }
  | { type: 'written'; offset: number }
  /** The next offset to read. */
  | { type: 'commit'; offset: number }
  | { type: 'committed'; offset: number }
  | { type: 'upsert'; run: number; orderCount: number }
  | { type: 'upserted'; run: number }

export interface IdempotentSink {
  role: 'broker' | 'consumer' | 'run' | 'sink'
  message: Message
  timer: 'retry'
  /** `value` numbers the batch runs, or the runs of the cleanup job. */
  operation: { f: 'report'; value: number } | { f: 'expire'; value: number }
  config: Config
  /** The consumer's processing steps for each record, in order. */
  rules: { steps: readonly ('write' | 'commit')[] }
}
