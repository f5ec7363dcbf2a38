/** `mutate`: checks whether a suite notices small changes to its model. */
export { uncalledHandlerId } from './acceptance.js'
export { MUTATE_OPTIONS, type MutateFlags } from './options.js'
export type { MutantOutput, MutantStatus, MutateOutput, SurvivorGroup } from './result.js'
export { type MutationProgress, runMutate } from './run.js'
export { mutantLocator } from './source-lines.js'
