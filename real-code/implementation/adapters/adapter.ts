/** The interface between the kernel's side and a way of running real code. */
import type { Json } from '../../../kernel/index.js'
import type { AdapterMessage } from '../wire.js'

/** One copy of the implementation, with at most one instance of each node. */
export interface Connection {
  /** Changes whenever the instances are lost. */
  readonly generation: number
  /** Applies events, and returns their replies, both as JSON text. Throws `AdapterFailure`. */
  exchange(events: readonly string[]): string[]
  /** Discards all instances. Returns the end of the standard error, if there is such a thing. */
  close(): string | undefined
}

export interface Driver {
  /** Names the adapter in messages. */
  readonly name: string
  /** A digest of the implementation's files, as far as they are known. */
  readonly digest: string
  /** The likeliest reason why a replay differs, and its fix. */
  readonly nondeterminismAdvice?: string | undefined
  /** Whether a reply has `drawsRandom` if its step drew. Otherwise any step may have. */
  readonly reportsDraws?: true
  /** Starts nothing before the first exchange. */
  connect(): Connection
}

declare const adapterTypes: unique symbol

/** Runs an implementation. Made by `jsonLines` and `inProcess`. `State` and `Message` are those of its replies. */
export interface ImplementationAdapter<State = Json, Message = AdapterMessage> {
  readonly [adapterTypes]?: { readonly state: State; readonly message: Message }
  readonly kind: 'jsonLines' | 'inProcess'
}

const DRIVER = Symbol.for('faultline.adapter')

export const adapterOf = <State, Message>(
  kind: ImplementationAdapter['kind'],
  driver: Driver,
): ImplementationAdapter<State, Message> => Object.freeze({ kind, [DRIVER]: driver })

export const driverOf = (adapter: unknown): Driver | undefined => (adapter as { [DRIVER]?: Driver } | null)?.[DRIVER]

/** An adapter did not reply. The message continues a sentence whose subject is the adapter. */
export class AdapterFailure extends Error {
  constructor(
    problem: string,
    /** The replies to the earlier events of the exchange. */
    readonly replies: readonly string[],
    /** Whether another attempt would take as long as the time limit. */
    readonly isTimeout = false,
  ) {
    super(problem)
  }
}

/** The connection has discarded its instances in the middle of an exchange, which can be repeated from `init`. */
export class InstancesLost extends Error {}
