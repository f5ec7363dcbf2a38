/** Handler mutations that apply to any protocol. Many of them falsify the declarations that the variant inherits. */
import * as fc from 'fast-check'
import type { RecordOf } from 'immutable'
import { type AnyProtocol, type Context, vocabulary } from '../../kernel/index.js'
import type { NextOrChoose } from '../../kernel/vocabulary/vocabulary.js'

interface Untyped {
  role: string
}
type State = RecordOf<Record<string, unknown>>
type Handler = (state: State, ...rest: unknown[]) => NextOrChoose<State>

const { next, variant, handlersOf, mapTransitions, filterEffects } = vocabulary<Untyped>()

export const mutations = fc.record({
  // `undo` is frequent because it revives obsolete messages only in later states.
  kind: fc.oneof(
    fc.constant('undo'),
    fc.constantFrom('skip', 'mute', 'repeat', 'reset before', 'reset after', 'keep state'),
  ),
  /** Indices, taken modulo the number of handlers and fields. */
  handler: fc.nat(59),
  field: fc.nat(59),
  /** The only node of the role that is affected, or all of them. */
  node: fc.constantFrom('all', 'all', 'first', 'last'),
})
type Mutation = typeof mutations extends fc.Arbitrary<infer M> ? M : never

export function mutate(base: AnyProtocol, { kind, handler, field, node }: Mutation): AnyProtocol {
  const { roles } = base.definition
  const entries = Object.entries(roles).flatMap(([role, { definition }]) =>
    (['receive', 'timeout', 'invoke'] as const).flatMap((table) =>
      Object.keys(definition[table] ?? {}).map((name) => ({ role, table, name })),
    ),
  )
  const { role, table, name } = entries[handler % entries.length]!
  const handlers = handlersOf<State>(roles[role]!)
  const original = (handlers[table] as Record<string, Handler>)[name]!
  const mutant: Handler = (state, ...rest) => {
    const context = rest.at(-1) as Context<Untyped>
    if (node !== 'all' && context.self !== context.nodes[role]!.at(node === 'first' ? 0 : -1))
      return original(state, ...rest)
    const fields = [...state].map(([key]) => key)
    const reset = (given: State): State => given.remove(fields[field % fields.length]!)
    if (kind === 'skip') return next(state)
    if (kind === 'reset before') return original(reset(state), ...rest)
    if (kind === 'mute') return filterEffects(original(state, ...rest), ({ effect }) => effect !== 'send')
    return mapTransitions(original(state, ...rest), ({ state: after, effects }) => {
      if (kind === 'repeat') return next(after, ...effects, ...effects.filter(({ effect }) => effect === 'send'))
      if (kind === 'keep state') return next(state, ...effects)
      // Leaving ignored messages alone keeps the mutation from refuting `obsolete` immediately.
      if (after === state) return next(state, ...effects)
      if (kind === 'undo') return next(state.equals(state.clear()) ? after : after.clear(), ...effects)
      return next(reset(after), ...effects)
    })
  }
  return variant(base as never, 'mutant', {
    [role]: { [table]: { [name]: mutant } },
  } as never) as unknown as AnyProtocol
}
