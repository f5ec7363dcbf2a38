/** Enumerates the combinations of an action's choices, as a depth-first walk that calls the action once for each. */
import { TooManyOutcomes } from '../base/wide-work.js'
import type { Picker } from './choose.js'
import { uniformPicker } from './pickers.js'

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
  readonly pick: Picker = (label, { length }) => {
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

/**
 * Calls `call` with a picker for each combination, and returns their number. Throws `TooManyOutcomes` if there are more than
 * `max`, or appear to be. `probe` makes the same call, but keeps no result.
 */
export function forEachCombination(
  location: string,
  max: number,
  call: (pick: Picker) => void,
  probe: (pick: Picker) => void,
): number {
  const combinations = new Combinations()
  const refuse = (count: string): TooManyOutcomes =>
    new TooManyOutcomes(location, `its choices have ${count} combinations, and this search can try ${withCommas(max)}`)
  for (call(combinations.pick); combinations.advance(); call(combinations.pick)) {
    const { countMin, passed } = combinations
    if (countMin > max) throw refuse(`at least ${withCommas(countMin)}`)
    const estimate = passed === ESTIMATE_AFTER ? estimateCombinations(probe) : 0
    if (estimate > max) throw refuse(`about ${withCommas(Number(estimate.toPrecision(2)))}`)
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
