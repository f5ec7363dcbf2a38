/** The options of `implemented` and `compared`. */
import type {
  Bounds,
  ConfigOf,
  Context,
  Faults,
  Json,
  MessageOf,
  Network,
  TimerOf,
  VocabularyShape,
} from '../../kernel/index.js'
import type { ImplementationAdapter } from './adapters/adapter.js'

type RealState<A> = A extends ImplementationAdapter<infer State, unknown> ? State : never
type RealMessage<A> = A extends ImplementationAdapter<unknown, infer Message> ? Message : never
type FieldsOfState<S> = S extends { toObject(): infer Fields } ? Fields : never

/** Ties an implementation to a role of the model. `S` is the role's state, and `A` the adapter. */
export interface RoleImplementation<V extends VocabularyShape, S, A> {
  readonly adapter: A & ImplementationAdapter<unknown, unknown>
  /**
   * Translates the `state` of a reply to fields of the model's state. It must fill the same fields every time. A property
   * that reads any other field is an error.
   */
  readonly state?: (real: RealState<A>, context: Context<V>) => Partial<FieldsOfState<S>>
  /** Lists the timers that may fire in a state: the model's, or other names. Required if the model's role has timers. */
  readonly timers?: (real: RealState<A>, context: Context<V>) => readonly (TimerOf<V> | (string & {}))[]
  /** Needed for messages to and from modelled roles, and for properties that read messages. */
  readonly messages?: {
    /** Returns undefined for a message that the model does not have. Only an implementation can receive such a message. */
    readonly toModel?: (message: RealMessage<A>) => MessageOf<V> | undefined
    readonly fromModel?: (message: MessageOf<V>) => RealMessage<A>
  }
  /** Selects the fields that diagrams show beside the type of a real message. Default: all. */
  readonly label?: (message: RealMessage<A>) => { readonly [field: string]: Json | undefined }
  /** What the adapter replaces or leaves out, each as a clause. Results state it. */
  readonly assumes?: readonly string[]
}

/** Ties an implementation of a data type to a role of the model, whose state is `S`. */
export interface RoleComparison<V extends VocabularyShape, S> {
  readonly adapter: ImplementationAdapter<unknown, unknown>
  /** The `state` that the implementation must report when the model is in this state. Lists are compared in order. */
  readonly value: (state: S, context: Context<V>) => Json
  /** What the adapter replaces or leaves out, each as a clause. Results state it. */
  readonly assumes?: readonly string[]
}

/** Replaces parts of the model's definition. */
export interface ImplementationOptions<V extends VocabularyShape, Config extends ConfigOf<V> = ConfigOf<V>> {
  /** Default: the model's name, followed by `-implementation`. */
  readonly name?: string
  /** Configurations of the model, which may have further fields for the adapter. Default: those of the model. */
  readonly configs?: Readonly<Record<string, Config>>
  readonly faults?: Faults | ((config: NoInfer<Config>) => Faults)
  readonly bounds?: Bounds | ((config: NoInfer<Config>) => Bounds)
  readonly network?: Network
  readonly checks?: {
    /** The operations that need not succeed. Any other that only fails makes a pass `unknown`. */
    readonly expectedFailures?: readonly string[] | ((config: NoInfer<Config>) => readonly string[])
  }
}
