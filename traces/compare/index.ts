/** Finds the first step at which two protocols diverge on one schedule. */
export {
  COMPARISON_KIND,
  type Divergence,
  type DivergenceContext,
  divergenceOf,
  lastStep,
  otherSide,
  type SideName,
  withSidesSwapped,
} from './divergence.js'
export { differingParts, type SplitEffects, splitEffects } from './effects.js'
export { type FirstDifference, findFirstDifference } from './first-difference.js'
export { PairMismatch, ProtocolPair } from './pair.js'
