/** Support for testing faulty models: triggers a fault and returns its error. */
import { ModelError } from '../../kernel/index.js'
import { type ToyOptions, ToyState, toy, toyWords } from './minimal.js'
import { Steered } from './runs.js'

/** Returns the `ModelError` that `act` throws. Fails if it throws nothing, or anything else. */
export function errorOf(act: () => unknown): ModelError {
  try {
    act()
  } catch (error) {
    if (error instanceof ModelError) return error
    throw new Error(`expected a ModelError, got ${String(error)}`, { cause: error })
  }
  throw new Error('expected a ModelError, got none')
}

/** Casts a value that is deliberately of the wrong type. */
export const wrong = <T>(value: unknown): T => value as T

export const go = { type: 'invoke', client: 'client1', node: 'node', operation: { f: 'go' } } as const
export const tick = { type: 'timeout', node: 'node', timer: 'tick' } as const

/** Fires the timer of a toy protocol whose handler is `react`, and returns the error. */
export function whenItTicks(react: (state: ToyState) => unknown, options: ToyOptions = {}): ModelError {
  const protocol = toy(
    { init: () => toyWords.next(ToyState(), toyWords.setTimer('tick')), timeout: { tick: wrong(react) } },
    options,
  )
  return errorOf(() => new Steered(protocol).take(tick))
}
