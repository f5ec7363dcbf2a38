/** Composes several transitions into one handler. */
import { type Transition, vocabulary } from '../../kernel/index.js'

const { next } = vocabulary<{ role: string }>()

/** Applies transitions in order, as one: the result has all their effects and the final state. */
export function sequence<S>(first: Transition<S>, ...more: readonly ((state: S) => Transition<S>)[]): Transition<S> {
  return more.reduce((step, then) => {
    const { state, effects } = then(step.state)
    return next(state, ...step.effects, ...effects)
  }, first)
}
