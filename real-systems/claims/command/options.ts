/** The options of `claims` and `systems`. */
import {
  type FlagsOf,
  flagOnly,
  optionTypes,
  PAGE_OPTION,
  PARALLEL_OPTIONS,
  SEED_OPTION,
} from '../../../runner/options/index.js'

export const CLAIMS_OPTIONS = { ...SEED_OPTION, ...PARALLEL_OPTIONS, ...PAGE_OPTION }

export const SYSTEMS_OPTIONS = {
  markdown: flagOnly(optionTypes.boolean, 'print Markdown, with links to the bounds and traces', {
    conflicts: { json: true },
  }),
  ...CLAIMS_OPTIONS,
}

export interface ClaimsFlags extends FlagsOf<typeof CLAIMS_OPTIONS> {}
