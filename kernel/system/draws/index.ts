/**
 * Takes some alternatives of an event without computing the others.
 *
 * `System.alternativeCount` always counts every alternative, or throws `TooManyOutcomes`, so code that concludes anything from
 * all of them is right by default. Code that needs only one or a few asks here. For a drawn action of a machine, it gets *drawn
 * alternatives*. These are negative, stand outside that count, and are valid only in their own state and system.
 */
import { TooManyOutcomes } from '../../base/wide-work.js'
import { operandOf } from '../events.js'
import type { State } from '../layout.js'
import { LISTED } from '../native-node.js'
import type { SystemTables } from '../tables.js'

export { LISTED }

interface Integers {
  nextInt(min: number, max: number): number
}

export const isDrawnAlternative = (alternative: number): boolean => alternative < 0

/** The label of a drawn alternative is the JSON text of its choices. Any other label of a machine's step is a position. */
export const isDrawnLabel = (label: string | undefined): label is string => label?.startsWith('[') === true

export const drawSeed = (random: Integers): number => random.nextInt(0, 2 ** 30)

/** Draws an alternative of an enabled event. Returns `undefined` if no draw changed the state, although another one might. */
export function drawAlternative(
  system: SystemTables,
  state: State,
  event: number,
  random: Integers,
): number | undefined {
  const drawn = system.native === undefined ? LISTED : system.native.draw(state[0]!, operandOf(event), drawSeed(random))
  if (drawn !== LISTED) return drawn
  const count = system.alternativeCount(state, event)
  return count > 1 ? random.nextInt(0, count - 1) : 0
}

export interface AlternativeSample {
  readonly alternatives: readonly number[]
  readonly isComplete: boolean
}

const allAlternatives = (system: SystemTables, state: State, event: number): AlternativeSample => ({
  alternatives: Array.from({ length: system.alternativeCount(state, event) }, (_, alternative) => alternative),
  isComplete: true,
})

const FALLBACK_SAMPLE_SIZE = 8

/** Returns all alternatives of an enabled event if they can be listed, and otherwise a sample. */
export function listAlternatives(system: SystemTables, state: State, event: number): AlternativeSample {
  try {
    return allAlternatives(system, state, event)
  } catch (error) {
    if (!(error instanceof TooManyOutcomes)) throw error
    const sample = system.native?.sample(state[0]!, operandOf(event), FALLBACK_SAMPLE_SIZE)
    if (sample === undefined) throw error
    return sample
  }
}

const WALK_SAMPLE_SIZE = 4

/**
 * Returns a few alternatives that change the state, if the event is a wide action of a machine. A walk takes one of these, because
 * counting would compute every outcome at every step. Otherwise, or if none is found, it returns `undefined`, and the walk counts.
 */
export function wideAlternatives(
  system: SystemTables,
  state: State,
  event: number,
  random?: () => number,
): readonly number[] | undefined {
  const [{ native }, local, envelope] = [system, state[0]!, operandOf(event)]
  const sample = native?.sample(local, envelope, WALK_SAMPLE_SIZE)
  if (sample === undefined || sample.isComplete) return undefined
  // The sample is the same on every visit, so new draws keep all outcomes within reach.
  const drawn = Array.from({ length: random ? WALK_SAMPLE_SIZE : 0 }, () =>
    native!.draw(local, envelope, Math.floor(random!() * 2 ** 30)),
  )
  const changing = [...sample.alternatives, ...drawn.filter((each) => typeof each === 'number')].filter(
    (alternative) => system.reactions.reaction(~alternative).after !== local,
  )
  return changing.length > 0 ? changing : undefined
}
