/**
 * The types and effect constructors of protocols. `vocabulary<V>()` binds them to one protocol's roles, messages,
 * timers and operations, so that a handler receives exactly its own message type and a misspelt timer does not compile.
 */

import type { Json } from '../base/json.js'
import type { NodeId, OpId } from '../base/scheduled-event.js'
import type { Callee } from '../user-code/location.js'
import { guardState } from '../user-code/scope.js'
import { joinLabels } from './choice-labels.js'
import type { RoleRuntime } from './runtime.js'

/** The declarations of a protocol's interface. All but `role` are optional. */
export interface VocabularyShape {
  /** The names of the roles: `'client' | 'server'`. */
  role: string
  /** The messages, discriminated by `type`: `{ type: 'ping' } | { type: 'pong'; n: number }`. */
  message?: { readonly type: string }
  /**
   * The timers: names, or objects with data for one timer per request: `'lease' | { type: 'retry'; request: OpId }`.
   */
  timer?: string | { readonly type: string }
  /** The operations that clients can invoke: `{ f: 'read'; key: string }`. */
  operation?: { readonly f: string; readonly key?: Json; readonly value?: Json }
  /** The fields of a configuration. */
  config?: object
  /** Named rules of the model (a quorum size), which a variant may replace one by one. */
  rules?: object
}

// Without the `keyof` test, a protocol that declares no messages could send any.
export type MessageOf<V extends VocabularyShape> = 'message' extends keyof V ? NonNullable<V['message']> : never
export type TimerOf<V extends VocabularyShape> = 'timer' extends keyof V ? NonNullable<V['timer']> : never
/** The names of all timers, with or without data. They are also the names of the handlers. */
export type TimerNameOf<V extends VocabularyShape> =
  TimerOf<V> extends infer T
    ? T extends { readonly type: infer Name extends string }
      ? Name
      : T extends string
        ? T
        : never
    : never
export type OperationOf<V extends VocabularyShape> = 'operation' extends keyof V ? NonNullable<V['operation']> : never
export type ConfigOf<V extends VocabularyShape> = [NonNullable<V['config']>] extends [never]
  ? Record<never, never>
  : NonNullable<V['config']>
export type RulesOf<V extends VocabularyShape> = [NonNullable<V['rules']>] extends [never]
  ? Record<never, never>
  : NonNullable<V['rules']>

/** The constants of a node: its name, the cluster and the configuration. */
export interface Context<V extends VocabularyShape> {
  readonly self: NodeId
  /** Names of all nodes by role, in a fixed order: iterate these, not the Maps and Sets of a state. */
  readonly nodes: { readonly [R in V['role']]: readonly NodeId[] }
  readonly config: ConfigOf<V>
  readonly rules: RulesOf<V>
  /**
   * The node's own clock, in ticks: the true time plus the node's skew. Available only if the protocol declares
   * `clock`. A handler that does not read it is memoised independently of time.
   */
  readonly now: number
}

declare const vocabularyOfEffect: unique symbol

/** An effect as the kernel carries it out. */
export type ErasedEffect =
  | { readonly effect: 'send'; readonly to: NodeId; readonly message: { readonly type: string } }
  | { readonly effect: 'set-timer' | 'cancel-timer'; readonly timer: string | { readonly type: string } }
  | { readonly effect: 'ok'; readonly operation: OpId; readonly value: Json | undefined }
  | { readonly effect: 'fail'; readonly operation: OpId; readonly error: string | undefined }
  | { readonly effect: 'info'; readonly operation: OpId; readonly error: string | undefined }
  | { readonly effect: 'sync' }

/** A side effect that a handler requests. Made by `send`, `setTimer`, `cancelTimer`, `sync`, `complete`, `fail` and `abandon`. */
export type Effect<V extends VocabularyShape> = ErasedEffect & { readonly [vocabularyOfEffect]?: (v: V) => V }

// Recognised by mark, not by class: a model may have been loaded with its own copy of this module.
const MARK = Symbol.for('faultline.outcome')
const isMarked = (value: unknown, mark: string): boolean =>
  typeof value === 'object' && value !== null && (value as { [MARK]?: unknown })[MARK] === mark

/** The result of a handler: the node's next state, and its effects in order. */
export class Transition<S> {
  readonly [MARK] = 'transition'
  static [Symbol.hasInstance](value: unknown): boolean {
    return isMarked(value, 'transition')
  }
  constructor(
    readonly state: S,
    readonly effects: readonly ErasedEffect[],
  ) {
    guardState.scope?.listener?.onTransition(this)
  }
}

/** Real nondeterminism: any one of several labelled transitions may be taken. */
export class Choice<S> {
  readonly [MARK] = 'choice'
  static [Symbol.hasInstance](value: unknown): boolean {
    return isMarked(value, 'choice')
  }
  constructor(readonly options: readonly (readonly [label: string, Transition<S>])[]) {}
}

/** The result of `next(…)` or `choose(…)`. The name appears in compiler errors, where it suggests the fix. */
export type NextOrChoose<S> = Transition<S> | Choice<S>

type NestedOptions<S> = readonly (readonly [label: string, NextOrChoose<S>])[]

/** Replaces each option that is a choice by its outcomes. An empty choice stays, so that the kernel refuses it. */
export const flattenOptions = <S>(options: NestedOptions<S>, labelOf: typeof joinLabels): Choice<S>['options'] =>
  options.flatMap(([outer, option]) =>
    option instanceof Choice && option.options.length > 0
      ? option.options.map(([inner, outcome]) => [labelOf(outer, inner), outcome] as const)
      : [[outer, option as Transition<S>] as const],
  )

/**
 * Inner outcomes keep their labels, so that the traces and scripts of a base also fit a variant that wraps its handler in a
 * choice. But a label must identify its outcome, so if one would occur twice, each is joined to that of its option.
 */
function outcomesOf<S>(options: NestedOptions<S>): Choice<S>['options'] {
  if (!options.some(([, option]) => option instanceof Choice)) return options as Choice<S>['options']
  const outcomes = flattenOptions(options, (_, inner) => inner)
  const areDistinct = new Set(outcomes.map(([label]) => label)).size === outcomes.length
  return areDistinct ? outcomes : flattenOptions(options, joinLabels)
}

/**
 * The members of `Union` whose `Tag` may be `Name`. Unlike `Extract`, it also finds a member that is declared for several
 * names, such as `{ type: 'put' | 'repair'; cell: Cell }`, and narrows its tag.
 */
export type WithTag<Union, Tag extends string, Name> = Union extends { readonly [Key in Tag]: infer Names }
  ? [Names] extends [Name]
    ? Union
    : [Names & Name] extends [never]
      ? never
      : Union & { readonly [Key in Tag]: Name }
  : never

/** One client operation as its handler sees it. */
export type Invocation<V extends VocabularyShape, F extends string> = WithTag<OperationOf<V>, 'f', F> & {
  readonly id: OpId
  readonly client: string
}
/** A message of type `T`, as its handler receives it. */
export type Received<V extends VocabularyShape, T extends string> = WithTag<MessageOf<V>, 'type', T> & {
  readonly from: NodeId
}
/** Any message, as its handler receives it. */
export type ReceivedAny<V extends VocabularyShape> = MessageOf<V> & { readonly from: NodeId }

// While `S` is being inferred it is `unknown`, and any field must be allowed: `never` would end the inference.
type FieldOf<S> = unknown extends S ? string : S extends { toObject(): infer Fields } ? keyof Fields & string : never

/**
 * How the nodes of one role behave: a table from events to reactions. Every handler is a pure function of the node's
 * state, the event and the context; it is called at most once per distinct pair of state and event.
 */
export interface RoleDefinition<V extends VocabularyShape, S> {
  /** The initial state: an Immutable Record, or `next(record, …effects)` if the node starts by setting timers or sending messages. */
  init: (context: Context<V>) => S | Transition<S>
  /** Fields that survive a crash. All others are reset to their values from `init`. Default: none. */
  durable?: readonly FieldOf<NoInfer<S>>[]
  /** Durable fields reach the disk only at the next `sync()`. The `unsynced` fault loses later writes. */
  buffered?: true
  /** Messages are stored with the writes of the step that sends them, as in an outbox, so a crash of this node loses none. */
  durableSends?: boolean
  /** The message types that a node still handles during a `gray` failure. */
  healthChecks?: readonly MessageOf<V>['type'][]
  /** A system outside the protocol's fault model (a broker, a database): it never crashes. */
  reliable?: boolean
  /**
   * Declares the nodes of this role interchangeable: permuting their names turns every run into a run. Handlers may
   * therefore compare names for equality only, and no node is the first or the last. A configuration may still
   * distinguish nodes.
   */
  symmetric?: true
  /**
   * Whether a message to this node can never have an effect again: whenever it is delivered, it changes no state, sends
   * nothing and completes no operation. It must be pure, like a handler. It is not used with a synchronous clock, or
   * beyond the tick `maxDelay`, where every in-flight message can hold back time.
   */
  obsolete?: (state: NoInfer<S>, message: ReceivedAny<V>, context: Context<V>) => boolean
  /**
   * A handler for each operation that clients may invoke at this role. It, or any node later, responds with
   * `complete(operation.id)` or `fail(operation.id)`.
   */
  invoke?: {
    readonly [F in OperationOf<V>['f']]?: (
      state: NoInfer<S>,
      operation: Invocation<V, F>,
      context: Context<V>,
    ) => NextOrChoose<NoInfer<S>>
  }
  /** A handler for each type of message. A message without one is an error: none is ignored silently. */
  receive?: {
    readonly [T in MessageOf<V>['type']]?: (
      state: NoInfer<S>,
      message: Received<V, T>,
      context: Context<V>,
    ) => NextOrChoose<NoInfer<S>>
  }
  /** A handler for each timer; one that carries data is passed to it. When it runs, the timer is no longer set. */
  timeout?: { readonly [T in TimerNameOf<V>]?: TimeoutHandler<V, NoInfer<S>, WithTag<TimerOf<V>, 'type', T>> }
  /** Runs at restart, on the state that survived. Default: nothing happens. */
  recover?: (state: NoInfer<S>, context: Context<V>) => NextOrChoose<NoInfer<S>>
}

/** `Timer` is the timer's type if it carries data, and otherwise `never`. */
export type TimeoutHandler<V extends VocabularyShape, S, Timer> = [Timer] extends [never]
  ? (state: S, context: Context<V>) => NextOrChoose<S>
  : (state: S, timer: Timer, context: Context<V>) => NextOrChoose<S>

type ErasedHandler = (...args: never[]) => unknown

/** A role definition without its types, as the kernel runs it. */
export interface ErasedRole {
  readonly init: ErasedHandler
  readonly durable?: readonly string[]
  readonly buffered?: true
  readonly durableSends?: boolean
  readonly healthChecks?: readonly string[]
  readonly reliable?: boolean
  readonly symmetric?: true
  readonly obsolete?: ErasedHandler
  readonly invoke?: Readonly<Record<string, ErasedHandler>>
  readonly receive?: Readonly<Record<string, ErasedHandler>>
  readonly timeout?: Readonly<Record<string, ErasedHandler>>
  readonly recover?: ErasedHandler
  /** Takes the place of `receive` in a role whose message types are not known in advance. */
  readonly receiveAny?: ErasedHandler
  /** @internal The actions of an implementation: the labels that a state offers, and the handler that takes one. */
  readonly actions?: { offered(state: never, context: never): readonly string[]; readonly take: ErasedHandler }
  /** @internal Gives the states in a handler's result the fields that a variant adds. `before` is the handler's input. */
  readonly addFields?: (result: unknown, before?: unknown) => unknown
  /** Fields for a runtime's own bookkeeping. Traces, reports and coverage features leave them out. */
  readonly hidden?: readonly string[]
  /** Present if a program backs the role. */
  readonly runtime?: RoleRuntime
}

declare const stateType: unique symbol

/**
 * A role's type is covariant in the names that it uses (`Named`) and contravariant in its inputs (`Read`). It therefore
 * also fits a vocabulary with more names and the same configuration and rules.
 */
export interface RoleOf<Named, Read, S> {
  readonly definition: ErasedRole
  readonly [stateType]?: { readonly state: S; readonly named: Named; readonly reads: (given: Read) => void }
}
// Tuples make the compiler compare these structurally, instead of by the variance of the vocabulary.
export type Role<V extends VocabularyShape, S> = RoleOf<
  readonly [V['role'], MessageOf<V>, TimerOf<V>, OperationOf<V>],
  readonly [ConfigOf<V>, RulesOf<V>],
  S
>

export type Roles<V extends VocabularyShape> = { readonly [R in V['role']]: Role<V, unknown> }
/** State type of each role. */
export type StatesOf<R> = {
  readonly [K in keyof R]: R[K] extends { readonly [stateType]?: { readonly state: infer S } } ? S : never
}

/** The effect constructors of one vocabulary. */
export interface EffectWords<V extends VocabularyShape> {
  /**
   * The result of a handler: the node's next state, and effects. All of it is one atomic step: no crash or message comes
   * between the new state and the effects.
   *
   *     next(state.set('votes', 1), send(leader, { type: 'vote' }), setTimer('retry'))
   */
  next: <S>(state: S, ...effects: readonly Effect<V>[]) => Transition<S>
  /**
   * Nondeterminism: any one of the transitions may be taken. The label of the one taken appears in the trace. An option
   * may be a choice itself, whose outcomes are then all offered.
   *
   *     choose({ accept: next(state.set('open', true)), refuse: next(state) })
   */
  choose: <S>(options: Readonly<Record<string, NextOrChoose<S>>>) => Choice<S>
  /**
   * Puts a message in flight to one node, which may be the sender itself. It arrives at any later step, or never. Messages
   * may overtake each other unless the network is `fifo`, which keeps the order between each two nodes. To reach several
   * nodes, send to each: `...nodes.server.map((to) => send(to, message))`.
   */
  send: (to: NodeId, message: MessageOf<V>) => Effect<V>
  /**
   * Sets a timer of this node. There is no duration: it may fire at any later step, before or after any message. A node has
   * one timer of each name and data, so setting it twice is setting it once. It is spent when it fires; a crash clears it.
   *
   *     setTimer('lease')
   *     setTimer({ type: 'retry', request: id })
   */
  setTimer: (timer: TimerOf<V>) => Effect<V>
  /** Clears a timer of this node; nothing happens if it is not set. */
  cancelTimer: (timer: TimerOf<V>) => Effect<V>
  /** Writes the durable fields of the transition's new state to disk. For `buffered` roles only. */
  sync: () => Effect<V>
  /**
   * Responds to a client with `ok`: the operation took effect. Without a value, the response repeats the argument. Any node
   * may respond; the response is immediate, and ignored if the client no longer waits.
   */
  complete: (operation: OpId, value?: Json) => Effect<V>
  /** Responds to a client with `fail`: the operation has not taken effect, and never will. */
  fail: (operation: OpId, error?: string) => Effect<V>
  /** Responds to a client with `info`: the operation may or may not take effect, now or later. */
  abandon: (operation: OpId, error?: string) => Effect<V>
}

export function effectWords<V extends VocabularyShape>(): EffectWords<V> {
  const words: EffectWords<V> = {
    next: (state, ...effects) => new Transition(state, effects),
    choose: (options) =>
      new Choice(outcomesOf(Object.entries(options)).toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))),
    send: (to, message) => track({ effect: 'send', to, message }, words.send),
    setTimer: (timer) => track({ effect: 'set-timer', timer }, words.setTimer),
    cancelTimer: (timer) => track({ effect: 'cancel-timer', timer }, words.cancelTimer),
    sync: () => track({ effect: 'sync' }, words.sync),
    complete: (operation, value) => track({ effect: 'ok', operation, value }, words.complete),
    fail: (operation, error) => track({ effect: 'fail', operation, error }, words.fail),
    abandon: (operation, error) => track({ effect: 'info', operation, error }, words.abandon),
  }
  return words
}

/** Announces a new effect, so that one that the handler does not return is detected. */
function track(effect: ErasedEffect, word: Callee): ErasedEffect {
  guardState.scope?.listener?.onEffect(effect, word)
  return effect
}
