/** Handlers that are made of several transitions. */
import { Transition } from '../kernel/vocabulary.js'

/** One after the other, as one transition: the effects of all, and the state after the last. */
export function sequence<S>(first: Transition<S>, ...more: readonly ((state: S) => Transition<S>)[]): Transition<S> {
  return more.reduce((step, then) => {
    const { state, effects } = then(step.state)
    return new Transition(state, [...step.effects, ...effects])
  }, first)
}
