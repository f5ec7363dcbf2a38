/** The types of a variant's patch, and those that are inferred from its additions. */
import type { RecordOf } from 'immutable'
import type {
  ConfigOf,
  Context,
  Invocation,
  MessageOf,
  NextOrChoose,
  OperationOf,
  Received,
  Role,
  RoleDefinition,
  RulesOf,
  StatesOf,
  TimerNameOf,
  TimerOf,
  VocabularyShape,
  WithTag,
} from '../vocabulary/vocabulary.js'

/**
 * The entries that a variant replaces or adds, by role, and the rules that it replaces. Handlers receive the states of the
 * roles `R`. They may return those of `Base`, as the helpers of a base without the added fields do.
 */
export type VariantPatch<V extends VocabularyShape, R, Base = R> = {
  readonly [Name in keyof R]?: RolePatch<V, StatesOf<R>[Name], StatesOf<Base>[Name & keyof Base]>
} & { readonly rules?: Partial<RulesOf<V>> }

type RolePatch<V extends VocabularyShape, S, Result> = Readonly<
  Pick<RoleDefinition<V, S>, 'durable' | 'buffered' | 'durableSends' | 'obsolete'>
> & {
  readonly init?: RoleDefinition<V, Result>['init']
  readonly recover?: (state: S, context: Context<V>) => NextOrChoose<Result>
  readonly invoke?: { readonly [F in OperationOf<V>['f']]?: Handler<V, S, Invocation<V, F>, Result> }
  readonly receive?: { readonly [T in MessageOf<V>['type']]?: Handler<V, S, Received<V, T>, Result> }
  readonly timeout?: {
    readonly [T in TimerNameOf<V>]?: [WithTag<TimerOf<V>, 'type', T>] extends [never]
      ? (state: S, context: Context<V>) => NextOrChoose<Result>
      : Handler<V, S, WithTag<TimerOf<V>, 'type', T>, Result>
  }
}

type Handler<V extends VocabularyShape, S, Event, Result> = (
  state: S,
  event: Event,
  context: Context<V>,
) => NextOrChoose<Result>

/** What variants add to their base. Types are inferred from the values, as for a Record. */
export interface Additions<RoleName extends string = string> {
  /** New fields by role, with their initial values: `{ coordinator: { acked: Set<NodeId>() } }`. */
  readonly state?: { readonly [Name in RoleName]?: object }
  /** Messages by type, with an example of each field: `{ ack: { round: 0 } }`. An existing type gets optional fields. */
  readonly messages?: Readonly<Record<string, object>>
  /** New timers by name, with an example of their data, if any: `{ resend: {}, retry: { attempt: 0 } }`. */
  readonly timers?: Readonly<Record<string, object>>
}

type Member<T, Key> = Key extends keyof T ? NonNullable<T[Key]> : Record<never, never>

/** A message that is declared for several types is split, since each may get other fields. */
type WithOptionalFields<Message, Added> = Message extends { readonly type: infer Types }
  ? [Types & keyof Added] extends [never]
    ? Message
    : EachWithOptionalFields<Message, Added, Types>
  : never

type EachWithOptionalFields<Message, Added, Type> = Type extends keyof Added
  ? WithTag<Message, 'type', Type> & Partial<Added[Type]>
  : WithTag<Message, 'type', Type>

type NewMessage<Added, Type> = Type extends keyof Added ? { type: Type } & Added[Type] : never

type NewTimer<Added, Name = keyof Added> = Name extends keyof Added
  ? keyof Added[Name] extends never
    ? Name
    : { type: Name } & Added[Name]
  : never

/** The vocabulary `V` with the messages and timers of the additions `A`. */
export interface ExtendedVocabulary<V extends VocabularyShape, A> {
  role: V['role']
  message: Extract<
    | WithOptionalFields<MessageOf<V>, Member<A, 'messages'>>
    | NewMessage<Member<A, 'messages'>, Exclude<keyof Member<A, 'messages'>, MessageOf<V>['type']>>,
    { readonly type: string }
  >
  timer: Extract<TimerOf<V> | NewTimer<Member<A, 'timers'>>, string | { readonly type: string }>
  operation: Extract<OperationOf<V>, NonNullable<VocabularyShape['operation']>>
  config: ConfigOf<V> & object
  rules: RulesOf<V> & object
}

/**
 * Records are invariant in their fields, so the last two parts fit helpers and named handlers. The part with all fields is first,
 * because the compiler infers an argument such as `Map()` only once, for the first overload of `set` or `merge`.
 */
type ExtendedState<S, Added> = keyof Added extends never
  ? S
  : S extends { toObject(): infer Fields extends object }
    ? RecordOf<Fields & Added> & S & RecordOf<Extract<Added, object>>
    : never

/** The roles `R` with the state fields of the additions `A`. */
export type ExtendedRoles<V extends VocabularyShape, R, A> = {
  readonly [Name in V['role']]: Role<
    ExtendedVocabulary<V, A>,
    ExtendedState<StatesOf<R>[Name & keyof R], Member<Member<A, 'state'>, Name>>
  >
}
