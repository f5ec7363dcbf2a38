/** The options of `conform`. */
import { type FlagsOf, option, optionTypes, PAGE_OPTION, TIME_OPTION } from '../../runner/options/index.js'

const { boolean, folder, integer } = optionTypes

export const CONFORM_OPTIONS = {
  /** Judge the safety properties of the suite along the matched run. Default: true. */
  safety: option<boolean, boolean, boolean>(boolean, 'do not judge safety properties along the matched run', {
    default: true,
  }),
  expected: option(boolean, 'judge only the properties that the suite expects to hold'),
  states: option(integer(1, 1e7), 'states to try without matching a further line', { default: 100_000 }),
  ...TIME_OPTION,
  /** Write counterexamples to this folder. Default: no files are written. */
  out: option(folder, 'where to write traces', { defaultText: 'faultline-traces' }),
  ...PAGE_OPTION,
}

export interface ConformFlags extends FlagsOf<typeof CONFORM_OPTIONS> {}
