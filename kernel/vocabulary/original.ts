/** Typed access to the handlers of an existing role, so that a variant or extension can call them and edit their results. */

import { suggestName } from '../base/nearest.js'
import type { NodeId } from '../base/scheduled-event.js'
import { UsageError } from '../base/usage-error.js'
import { callUntracked, guardState } from '../user-code/scope.js'
import { joinLabels } from './choice-labels.js'
import {
  Choice,
  type Context,
  type ErasedEffect,
  type ErasedRole,
  flattenOptions,
  type MessageOf,
  type NextOrChoose,
  type RoleDefinition,
  type RoleOf,
  type RulesOf,
  type StatesOf,
  type TimerOf,
  Transition,
  type VocabularyShape,
} from './vocabulary.js'

/** An effect with its message or timer typed. Narrow it by its `effect` field. */
export type TypedEffect<V extends VocabularyShape> =
  | { readonly effect: 'send'; readonly to: NodeId; readonly message: MessageOf<V> }
  | { readonly effect: 'set-timer' | 'cancel-timer'; readonly timer: TimerOf<V> }
  | Extract<ErasedEffect, { effect: 'ok' | 'fail' | 'sync' }>

/** The result of an original handler. If the handler used `choose`, read the result with `mapTransitions`. */
export interface TypedTransition<V extends VocabularyShape, S> extends Transition<S> {
  readonly effects: readonly TypedEffect<V>[]
}

type Table<V extends VocabularyShape, S, Handlers> = {
  readonly [Name in keyof Handlers]-?: NonNullable<Handlers[Name]> extends (...args: infer Args) => unknown
    ? (...args: Args) => TypedTransition<V, S>
    : never
}

/** The handlers of a role. Accessing a handler that the role lacks throws. */
export interface OriginalRole<V extends VocabularyShape, S> {
  readonly init: (context: Context<V>) => TypedTransition<V, S>
  readonly durable: NonNullable<RoleDefinition<V, S>['durable']>
  readonly invoke: Table<V, S, NonNullable<RoleDefinition<V, S>['invoke']>>
  readonly receive: Table<V, S, NonNullable<RoleDefinition<V, S>['receive']>>
  readonly timeout: Table<V, S, NonNullable<RoleDefinition<V, S>['timeout']>>
  readonly recover: (state: S, context: Context<V>) => TypedTransition<V, S>
}

/** The handlers of a protocol by role, and its rules. */
export type OriginalProtocol<V extends VocabularyShape, R> = {
  readonly [Name in keyof R]: OriginalRole<V, StatesOf<R>[Name]>
} & { readonly rules: RulesOf<V> }

export interface ReuseWords<V extends VocabularyShape> {
  /** Returns the typed handlers of a role: `handlersOf(raft.definition.roles.server).receive.vote(state, vote, context)`. */
  handlersOf: <S>(role: RoleOf<unknown, never, S>) => OriginalRole<V, S>
  /** Rewrites a handler's result: its transition, or every transition of a `choose`. The rewrite may choose too. */
  mapTransitions: {
    <S>(result: Transition<S>, rewrite: (transition: TypedTransition<V, S>) => Transition<S>): TypedTransition<V, S>
    <S>(result: NextOrChoose<S>, rewrite: (transition: TypedTransition<V, S>) => NextOrChoose<S>): NextOrChoose<S>
  }
  /** Keeps the effects that pass a test: `filterEffects(result, ({ effect }) => effect !== 'set-timer')`. */
  filterEffects: {
    <S>(result: Transition<S>, keep: (effect: TypedEffect<V>) => boolean): TypedTransition<V, S>
    <S>(result: NextOrChoose<S>, keep: (effect: TypedEffect<V>) => boolean): NextOrChoose<S>
  }
}

export function reuseWords<V extends VocabularyShape>(): ReuseWords<V> {
  type Rewrite = (transition: TypedTransition<V, unknown>) => NextOrChoose<unknown>
  const mapTransitions = (result: NextOrChoose<unknown>, rewrite: Rewrite): NextOrChoose<unknown> => {
    if (!(result instanceof Choice)) return rewrite(result as never)
    const rewritten = result.options.map(([label, option]) => [label, rewrite(option as never)] as const)
    // Here the outer labels are those of the original handler, so they must not be dropped.
    return new OriginalChoice(flattenOptions(rewritten, joinLabels))
  }
  const filterEffects = (result: NextOrChoose<unknown>, keep: (effect: TypedEffect<V>) => boolean) =>
    mapTransitions(result, ({ state, effects }) => new Transition(state, effects.filter(keep)))
  return {
    handlersOf: ({ definition }) => exposeRole(definition) as never,
    mapTransitions: mapTransitions as ReuseWords<V>['mapTransitions'],
    filterEffects: filterEffects as ReuseWords<V>['filterEffects'],
  }
}

export function exposeProtocol({
  roles,
  rules = {},
}: {
  readonly roles: Readonly<Record<string, { readonly definition: ErasedRole }>>
  readonly rules?: object
}): object {
  const exposed = Object.entries(roles).map(([name, { definition }]) => [name, exposeRole(definition)])
  return { rules, ...Object.fromEntries(exposed) }
}

type Handler = ErasedRole['init']

function exposeRole({ init, durable = [], invoke, receive, timeout, recover, addFields }: ErasedRole): object {
  const expose = (handler: Handler): Handler => exposeHandler(handler, addFields)
  return {
    init: expose((context) => {
      const initial = init(context)
      return initial instanceof Transition ? initial : new Transition(initial, [])
    }),
    durable,
    invoke: exposeTable('invoke', expose, invoke),
    receive: exposeTable('receive', expose, receive),
    timeout: exposeTable('timeout', expose, timeout),
    recover: expose(recover ?? ((state) => new Transition(state, []))),
  }
}

/** Immutable, promises and `JSON.stringify` read these names of any object, to find out what it is. */
const TYPE_PROBE = /^(@@.*|then|toJSON)$/

/** The types list every message of the vocabulary, but a role handles only some of them. */
function exposeTable(
  kind: string,
  expose: (handler: Handler) => Handler,
  table: Readonly<Record<string, Handler>> = {},
): object {
  const exposed = Object.fromEntries(Object.entries(table).map(([name, handler]) => [name, expose(handler)]))
  return new Proxy(exposed, {
    get(target, name) {
      if (typeof name === 'symbol' || name in target || TYPE_PROBE.test(name)) return Reflect.get(target, name)
      throw new UsageError(`the original role has no handler ${kind}.${name}; ${suggestName(name, Object.keys(table))}`)
    },
  })
}

function exposeHandler(handler: Handler, addFields: ErasedRole['addFields']): Handler {
  return (...args) => {
    const own = callUntracked(() => handler(...args))
    const result = addFields?.(own, args[0]) ?? own
    guardState.scope?.listener?.onOriginalCall(args[0], result)
    return result instanceof Choice ? new OriginalChoice(result.options) : result
  }
}

class OriginalChoice<S> extends Choice<S> {
  get state(): never {
    const labels = this.options.map(([label]) => label).join(', ')
    throw new UsageError(`the original handler returned a choice (${labels}); read it with mapTransitions(result, …)`)
  }

  get effects(): never {
    return this.state
  }
}
