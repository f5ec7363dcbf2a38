/** The interface between the recorder and a system under test. The built-in databases implement it too. */
import type { Value } from '../../kernel/base/index.js'

export type WorkloadName = 'register' | 'compare-and-set' | 'list-append' | 'phantom' | 'set' | 'bank'

/** A step of a transaction. In the outcome, each read has the whole list in place of `null`: `[]` for an absent key. */
export type ListStep = ['append', key: number, element: number] | ['r', key: number, list: readonly number[] | null]

/**
 * An operation of any workload but `phantom`. Keys and values are non-negative integers, and no value is written twice.
 *
 * | workload | operation | `value` of an `ok` outcome |
 * |---|---|---|
 * | `register`, `compare-and-set` | `read`, `write` | `read`: the number, or `null` for an absent key |
 * | `compare-and-set` | `cas` | whether the key held `expected` and now holds `next` |
 * | `list-append` | `txn` | the steps, with the lists that were read |
 * | `set` | `add`, `read-set` | `read-set`: an array of the elements |
 * | `bank` | `transfer`, `read-balances` | `read-balances`: an object with the balance of each account |
 *
 * A transfer that would overdraw its account must end with `fail`.
 */
export type AdapterOperation = (
  | { readonly f: 'read'; readonly key: number }
  | { readonly f: 'write'; readonly key: number; readonly value: number }
  | { readonly f: 'cas'; readonly key: number; readonly value: readonly [expected: number, next: number] }
  | { readonly f: 'txn'; readonly value: ListStep[] }
  | { readonly f: 'add'; readonly key: number; readonly value: number }
  | { readonly f: 'read-set'; readonly key: number }
  | { readonly f: 'transfer'; readonly value: { readonly from: number; readonly to: number; readonly amount: number } }
  | { readonly f: 'read-balances' }
) & {
  /** Marks the reads that end a run, after all faults were healed. They must see the latest state: use the primary. */
  readonly final?: true
}

type Row = readonly [key: number, value: number]

/** `rp` selects the rows with keys from `low` to `high`, inclusive. In the outcome, it has them in place of `null`. */
export type RowStep =
  | ['insert', key: number, value: number]
  | ['rp', predicate: readonly ['keys', low: number, high: number], rows: readonly Row[] | null]

/**
 * The operation of the workload `phantom`: a transaction on a table that starts empty. No key is inserted twice. The
 * `value` of an `ok` outcome is the steps, with the rows that were read, in any order.
 */
export interface RowTransaction {
  readonly f: 'row-txn'
  readonly value: RowStep[]
  /** As in `AdapterOperation`. */
  readonly final?: true
}

/** Separate from `AdapterOperation`, so that an adapter without `phantom` can switch over that type exhaustively. */
export type RecorderOperation = AdapterOperation | RowTransaction

/**
 * `fail` asserts that the operation had no effect and never will; a wrong `fail` makes a correct system look broken.
 * `info` means that the outcome is unknown, as do an exception and a timeout. After `info`, or with `reconnect`, the
 * client is closed and a new one is opened.
 */
export type OperationOutcome =
  | { readonly type: 'ok'; readonly value?: Value }
  | { readonly type: 'fail'; readonly error?: unknown; readonly reconnect?: boolean }
  | { readonly type: 'info'; readonly error?: unknown }

export interface AdapterContext {
  readonly workload: WorkloadName
  /** Unique to the run, and a valid SQL identifier, such as `faultline_3fa9c1d27b04`. Write only under this name. */
  readonly namespace: string
  /** For `bank`: the accounts that `setup` must create, with their balances. Empty for other workloads. */
  readonly balances: Readonly<Record<number, number>>
  /** The recorder's timeout for `open`, `invoke` and `close`. */
  readonly timeoutMs: number
}

export interface FaultContext extends AdapterContext {
  /** Returns a number in [0, 1), determined by the seed of the run. */
  readonly random: () => number
}

/** At most one fault is active at a time. What a hook returns, such as the affected node, is written to the history. */
export interface FaultHooks {
  start(context: FaultContext): unknown
  /** Heals the fault. Also called if `start` failed, and when the run is interrupted. */
  stop(context: FaultContext): unknown
}

/** The default check for a workload. */
export interface SystemGuarantee {
  /** A value of `--check`. Default: the workload's own checker, and `serializable` for `list-append` and `phantom`. */
  readonly check?: string
  /** Shown with the verdict. */
  readonly notes?: readonly string[]
}

/**
 * A system under test. Every function may be asynchronous. Turn off the retries of any driver that it uses. For the
 * workload `phantom`, `Operation` must include `RowTransaction`.
 */
export interface Adapter<Client = unknown, Operation extends RecorderOperation = AdapterOperation> {
  /** Used in messages and in the default name of the history file. */
  readonly name?: string
  /** The workloads that `invoke` implements. The first is the default. */
  readonly workloads: readonly WorkloadName[]
  /** Called once, before any client is opened. */
  setup?(context: AdapterContext): unknown
  /** Connects a client. `index` counts from 0; use it to spread clients over nodes. */
  open?(context: AdapterContext, index: number): Client | Promise<Client>
  /** Executes one operation, once. A client executes one operation at a time. */
  invoke(operation: Operation, client: Client, context: AdapterContext): OperationOutcome | Promise<OperationOutcome>
  /** Disconnects a client, which may still have an operation that timed out. */
  close?(client: Client): unknown
  /** Removes what the run wrote. Called however the run ends, even if `setup` failed. */
  teardown?(context: AdapterContext): unknown
  /** The faults that `--nemesis` can select, by name. */
  readonly faults?: Readonly<Record<string, FaultHooks>>
  guarantee?(workload: WorkloadName): SystemGuarantee
  /** Names the server that the operation will be sent to, for the history's `node` field. */
  nodeOf?(operation: Operation, client: Client): string
  /** Describes where the run writes, such as `schema x`, and how to remove that by hand if `teardown` fails. */
  storage?(context: AdapterContext): { readonly location: string; readonly removal: string }
  /** Strings to mask in errors, in addition to passwords in URLs and in environment variables. */
  readonly secrets?: readonly string[]
}

/** Returns its argument. It exists so that TypeScript infers the type of the client from `open`. */
export const defineAdapter = <Client = undefined, Operation extends RecorderOperation = AdapterOperation>(
  adapter: Adapter<Client, Operation>,
): Adapter<Client, Operation> => adapter
