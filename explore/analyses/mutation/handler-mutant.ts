/** Semantic mutants: each removes one thing that a handler does, reports its success as a failure, or makes one durable field volatile. */
import { callUntracked } from '../../../kernel/guards/index.js'
import { type AnyProtocol, Choice, type ErasedEffect, Transition } from '../../../kernel/index.js'
import { type RoleHandler, wrapHandlers } from '../../../kernel/internal.js'

/** `handler` is an entry of the role, such as `init` or `receive.vote`. */
export type HandlerMutant = { readonly role: string } & (
  | { readonly operator: 'drop'; readonly handler: string; readonly effect: string }
  | { readonly operator: 'skip'; readonly handler: string; readonly field: string }
  | { readonly operator: 'ignore'; readonly handler: string }
  | { readonly operator: 'fail instead'; readonly handler: string }
  | { readonly operator: 'volatile'; readonly field: string }
)

export interface RoleState {
  get(field: string): unknown
  set(field: string, value: unknown): RoleState
}

export function handlerMutantId(mutant: HandlerMutant): string {
  if (mutant.operator === 'volatile') return `${mutant.role}: volatile ${mutant.field}`
  const subject =
    mutant.operator === 'drop' ? ` ${mutant.effect}` : mutant.operator === 'skip' ? ` ${mutant.field}` : ''
  return `${mutant.role}.${mutant.handler}: ${mutant.operator}${subject}`
}

const CONSTRUCTOR_NAMES = { ok: 'complete', fail: 'fail', info: 'abandon', sync: 'sync' }

/** Names an effect by its constructor and its message type or timer. Malformed effects are left to the kernel. */
export function effectName(effect: ErasedEffect): string {
  switch (effect?.effect) {
    case 'send':
      return `send ${effect.message?.type}`
    case 'set-timer':
    case 'cancel-timer': {
      const timer = typeof effect.timer === 'string' ? effect.timer : effect.timer?.type
      return `${effect.effect === 'set-timer' ? 'setTimer' : 'cancelTimer'} ${timer}`
    }
    default:
      return CONSTRUCTOR_NAMES[effect?.effect]
  }
}

/**
 * Returns the mutated protocol. Observers and properties keep the original code. It counts as a variant, so searches
 * drop the `obsolete` and `symmetric` declarations that the mutation falsifies.
 */
export function applyHandlerMutant(protocol: AnyProtocol, mutant: HandlerMutant): AnyProtocol {
  const { roles } = protocol.definition
  const role = roles[mutant.role]!
  const definition =
    mutant.operator === 'volatile'
      ? { ...role.definition, durable: role.definition.durable!.filter((field) => field !== mutant.field) }
      : wrapHandlers(role.definition, (name, handler) =>
          name === mutant.handler ? mutateHandler(handler, mutant) : handler,
        )
  return {
    ...protocol,
    variant: 'mutant',
    definition: { ...protocol.definition, roles: { ...roles, [mutant.role]: { ...role, definition } } },
  }
}

/** The operation keeps its effect, but the client is told that it had none. */
const asFailure = (effect: ErasedEffect): ErasedEffect =>
  effect.effect === 'ok' ? { effect: 'fail', operation: effect.operation, error: undefined } : effect

function mutateHandler(handler: RoleHandler, mutant: Exclude<HandlerMutant, { operator: 'volatile' }>): RoleHandler {
  if (mutant.operator === 'ignore') return (state) => new Transition(state, [])
  const edit = ({ state, effects }: Transition<RoleState>, before: RoleState): Transition<RoleState> => {
    switch (mutant.operator) {
      case 'skip':
        return new Transition(state.set(mutant.field, before.get(mutant.field)), effects)
      case 'drop':
        return new Transition(
          state,
          effects.filter((effect) => effectName(effect) !== mutant.effect),
        )
      case 'fail instead':
        return new Transition(state, effects.map(asFailure))
    }
  }
  // Untracked, because the guards would report the removed effect or update as a mistake.
  return (...args) =>
    callUntracked(() => {
      const result = handler(...args)
      const before = args[0] as RoleState
      if (result instanceof Transition) return edit(result, before)
      if (!(result instanceof Choice)) return result
      return new Choice(result.options.map(([label, option]) => [label, edit(option, before)]))
    })
}
