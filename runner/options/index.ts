/** How options are declared and parsed, and the options that several commands share. */

export { sealReview } from '../platform/output-kinds.js'
export {
  GENERAL_OPTIONS,
  LIMIT_OPTIONS,
  type OutputFlags,
  PAGE_OPTION,
  PARALLEL_OPTIONS,
  RANDOM_SEED,
  SEED_DEFAULT,
  SEED_MAX,
  SEED_OPTION,
  SOURCE_OPTION,
  TARGET_OPTIONS,
  type TargetFlags,
  TIME_OPTION,
} from './across-commands.js'
export {
  type DeclaredOption,
  defaultOf,
  described,
  type FlagsOf,
  flagOf,
  flagOnly,
  inGroup,
  libraryOnly,
  mergeOptions,
  type OptionsOf,
  type OptionTable,
  option,
} from './declare.js'
export { expectReplaceable, guardDestinations } from './destinations.js'
export { asPrinted, libraryCall, parseArgument, parseCall, parseOptions, withDefaults } from './library-call.js'
export { ALL_MODES, type CommandModes, defineModes, enforceCombinations, enforceModes } from './modes.js'
export { type OptionType, optionTypes, type WordParser } from './option-types.js'
export type { Shard } from './shard.js'
export type { CallOptions, FileUrl, PathOrUrl, RunProgress, ShardOptions, SuiteOrName } from './types.js'
