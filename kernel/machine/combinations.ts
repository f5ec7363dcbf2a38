/** Enumerates the combinations of an action's choices, as a depth-first walk that calls the action once for each. */
import { TooManyOutcomes, TooWideForAnySearch } from '../base/wide-work.js'
import type { Picker } from './choose.js'
import { OUTCOMES_MAX } from './outcomes.js'
import { type PositionPicker, uniformPicker } from './pickers.js'

const withCommas = (count: number): string => count.toLocaleString('en-US')

interface Fork {
  readonly label: string
  readonly length: number
  index: number
}

/** Later choices may depend on earlier ones, so each is discovered by the call that reaches it. The last one varies fastest. */
export class Combinations {
  readonly #path: Fork[] = []
  #depth = 0
  /** The number of combinations before the current one. */
  passed = 0

  /** Answers the choices of the current combination. */
  readonly pick: PositionPicker = (label, { length }) => {
    this.#path[this.#depth] ??= { label, length, index: 0 }
    // Only an impure action offers fewer options than it did before. The purity check reports that.
    return Math.min(this.#path[this.#depth++]!.index, length - 1)
  }

  /** Moves to the next combination, after a call with `pick`. Returns `false` if there is none. */
  advance(): boolean {
    const path = this.#path
    this.passed++
    this.#depth = 0
    while (path.length > 0 && ++path.at(-1)!.index === path.at(-1)!.length) path.pop()
    return path.length > 0
  }

  /** A lower bound on the number of all combinations, after `advance` has returned `true`. */
  get countMin(): number {
    return this.#path.reduce((count, { length, index }) => count + length - index - 1, this.passed + 1)
  }
}

/** After this many combinations, their total is estimated, so that a hopeless enumeration ends early. */
const ESTIMATE_AFTER = 256
const ESTIMATE_PROBES = 64

/** A loop that chooses whether to go on has few combinations for the work that they take, so the choices are limited as well. */
const CHOICES_PER_CALL_MAX = 1_000
const CHOICES_PER_COMBINATION = 32

/**
 * Calls `call` with a picker for each combination, and returns their number. Throws `TooManyOutcomes` if there are more than
 * `max`, or appear to be, or if they take too many choices. `probe` makes the same call, but keeps no result.
 */
export function forEachCombination(
  location: string,
  max: number,
  call: (pick: Picker) => void,
  probe: (pick: Picker) => void,
): number {
  const combinations = new Combinations()
  const refuse = (bound: 'at least' | 'about', count: number): TooManyOutcomes => {
    const problem = `its choices have ${bound} ${withCommas(count)} combinations, and this search can try ${withCommas(max)}`
    return new (count > OUTCOMES_MAX ? TooWideForAnySearch : TooManyOutcomes)(location, problem)
  }
  const choicesMax = CHOICES_PER_COMBINATION * max
  let choices = 0
  const counted = (use: (pick: Picker) => void, pick: Picker): void => {
    let own = 0
    // The picker ends the call by disabling it, because the action might catch an error.
    use((label, options) => (options.length > 1 && ++own > CHOICES_PER_CALL_MAX ? -1 : pick(label, options)))
    choices += own
    if (own > CHOICES_PER_CALL_MAX)
      throw new TooWideForAnySearch(location, `one call makes more than ${withCommas(CHOICES_PER_CALL_MAX)} choices`)
    if (choices > choicesMax)
      throw new (max < OUTCOMES_MAX ? TooManyOutcomes : TooWideForAnySearch)(
        location,
        `its combinations take more than the ${withCommas(choicesMax)} choices that this search can make`,
      )
  }
  for (counted(call, combinations.pick); combinations.advance(); counted(call, combinations.pick)) {
    const { countMin, passed } = combinations
    if (countMin > max) throw refuse('at least', countMin)
    const estimate = passed === ESTIMATE_AFTER ? estimateCombinations((pick) => counted(probe, pick)) : 0
    if (estimate > max) throw refuse('about', Number(estimate.toPrecision(2)))
  }
  return combinations.passed
}

/**
 * The mean product of the numbers of options along random paths. It is exact if those numbers do not depend on earlier choices.
 *
 * Source: Knuth, "Estimating the Efficiency of Backtrack Programs" (1975).
 */
function estimateCombinations(probe: (pick: Picker) => void): number {
  let sum = 0
  for (let seed = 0; seed < ESTIMATE_PROBES; seed++) {
    const pick = uniformPicker(seed)
    let product = 1
    probe((label, options) => {
      product *= options.length
      return pick(label, options)
    })
    sum += product
  }
  return Math.round(sum / ESTIMATE_PROBES)
}
