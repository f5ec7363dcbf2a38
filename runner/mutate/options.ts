/** The options of `mutate`. */
import { LIMIT_OPTIONS, PAGE_OPTION, SEED_OPTION, TARGET_OPTIONS } from '../options/across-commands.js'
import { described, type FlagsOf, inGroup, option } from '../options/declare.js'
import { optionTypes } from '../options/option-types.js'

const { boolean, duration, text } = optionTypes

export const MUTATE_OPTIONS = {
  ...inGroup('What to check', {
    /** Check the mutants only in this configuration. Default: all named ones. */
    config: described(TARGET_OPTIONS.config, 'check the mutants only in this configuration, by name or as JSON'),
    /** Check only the mutants whose id contains this text. Separate alternatives with `|`. */
    only: option(text, 'check only the mutants whose id contains this text; separate alternatives with |'),
    modelFile: TARGET_OPTIONS.modelFile,
    /** Decide the verdict by the survivors. Without it, the verdict is that of the original suite. */
    strict: option(boolean, 'exit with 0 only if every mutant is caught or accepted'),
  }),
  ...inGroup('Effort', {
    quick: option(boolean, 'skip the long checks and the neighbouring configurations', {
      conflicts: { thorough: true },
      see: 'topics/mutation.md#limits',
    }),
    thorough: option(boolean, 'give the original and every survivor a whole default check, however long it takes', {
      see: 'topics/mutation.md#limits',
    }),
    ...SEED_OPTION,
  }),
  ...inGroup('Limits', {
    ...LIMIT_OPTIONS,
    /** CPU time for one check of one mutant. Default: 120 s plus ten times the original's. */
    mutantTimeLimit: option(duration, 'CPU time for one check of one mutant', {
      defaultText: "120s plus ten times the original's",
    }),
  }),
  ...PAGE_OPTION,
}

export interface MutateFlags extends FlagsOf<typeof MUTATE_OPTIONS> {}
