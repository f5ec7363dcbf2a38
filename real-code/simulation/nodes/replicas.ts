/** Load balancing: an HTTP request to the name of a role with several nodes may reach any of them. */
import { Choice, type ErasedEffect, Transition } from '../../../kernel/index.js'
import type { NodeContext } from './program.js'

type Labelled<State> = readonly [label: string, transition: Transition<State>]

/** The nodes for which `to` stands. */
export const receiversOf = ({ nodes }: NodeContext, to: string): readonly string[] =>
  Object.hasOwn(nodes, to) ? nodes[to]! : [to]

function expand<State>([label, transition]: Labelled<State>, context: NodeContext): Labelled<State>[] {
  const { state, effects } = transition
  const position = effects.findIndex((each) => each.effect === 'send' && receiversOf(context, each.to).length > 1)
  if (position < 0) return [[label, transition]]
  const send = effects[position] as Extract<ErasedEffect, { effect: 'send' }>
  return receiversOf(context, send.to).flatMap((to) => {
    const chosen = Object.assign(new Transition(state, []), transition, {
      effects: effects.with(position, { ...send, to }),
    })
    return expand([`${label}${label && ', and '}the request goes to ${to}`, chosen], context)
  })
}

/** Turns each send to a role into a choice among its nodes. */
export function withBalancedRequests<State>(
  outcome: Transition<State> | Choice<State>,
  context: NodeContext,
): Transition<State> | Choice<State> {
  if (outcome instanceof Choice) return new Choice(outcome.options.flatMap((option) => expand(option, context)))
  const options = expand(['', outcome], context)
  return options.length === 1 ? outcome : new Choice(options)
}

export const firstOptionOf = <State>(outcome: Transition<State> | Choice<State>): Transition<State> =>
  outcome instanceof Choice ? outcome.options[0]![1] : outcome
