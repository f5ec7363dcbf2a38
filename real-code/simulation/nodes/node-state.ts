/** The kernel state of a node that runs a program. */
import { Map as ImmutableMap, Record } from 'immutable'

const HIDDEN = {
  /** The number of restarts. */
  life: 0,
  /** The encoded disk, as text. Unlike `disk`, it keeps types and the order of keys. */
  stored: '{}',
  /** The time at which the wall clock resumes after a crash. */
  resumeMs: 0,
  /** The key of the node's latest step in the input tree. */
  step: '',
  /** The number of parts of that step that have not happened yet. */
  partsLeft: 0,
  /** The operations and calls that the node is serving, as JSON text of a `Caller`, by the id that the program knows. */
  serving: ImmutableMap<number, string>(),
  /** Whether a fault has doomed the node's next call. */
  isRefused: false,
  /** While the node is down, the clients that have lost an operation in its crash, sorted. */
  interrupted: '',
}

/** The start of `uncaught` for an error of the engine that a method threw or logged. */
export const PROGRAMMING_ERROR = 'a programming error'

export const HIDDEN_FIELDS = Object.keys(HIDDEN)

const FIELDS = {
  disk: ImmutableMap<unknown, unknown>(),
  show: ImmutableMap<unknown, unknown>(),
  uncaught: null as string | null,
  ...HIDDEN,
}

export const ProgramState = Record(FIELDS)
export type ProgramState = ReturnType<typeof ProgramState>

/**
 * The state of a node in a simulation with servers. `inboxes` has the `Inbox` of each open connection. It is a record of
 * its own, because stored checkpoints of other simulations depend on the fields of theirs.
 */
export const ClientState = Record({ ...FIELDS, inboxes: ImmutableMap<string, string>() })

export const isProgramState = (state: unknown): state is ProgramState =>
  Record.isRecord(state) && state.has('partsLeft' as never) && state.has('uncaught' as never)

export interface Caller {
  /** The calling node; absent for a client. */
  readonly from?: string
  readonly id: string
  readonly method: string
  /** Set for an HTTP request of the workload, whose line is `method`. It may come through the node of the clients. */
  readonly isRequest?: true
}

/** The operations of clients that a node has not answered, by the id that the program knows. */
export const pendingOperationsOf = ({ serving }: ProgramState): [number, Caller][] =>
  [...serving]
    .map(([slot, text]): [number, Caller] => [slot, JSON.parse(text)])
    .filter(([, { from, isRequest }]) => from === undefined || isRequest)
    .sort(([, a], [, b]) => (a.id < b.id ? -1 : 1))
