/** `mutate`: checks whether a suite notices small changes to its protocol. */
export { MUTATE_OPTIONS, type MutateFlags } from './options.js'
export type { MutantOutput, MutantStatus, MutateOutput, SurvivorGroup } from './result.js'
export { type MutationProgress, runMutate } from './run.js'
