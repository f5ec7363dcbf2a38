/**
 * Isolation level definitions, their hierarchy, and the types shared by the decision procedures.
 *
 * Sources: Adya (1999), Biswas & Enea (2019), Cerone, Bernardi & Gotsman (2015). Start with
 * `levels.ts`, then `cycle-levels.ts` for the forbidden cycles.
 */
export { cycleRefutes, isPredicateAntiDependency } from './cycle-levels.js'
export type { Decide, Decision } from './decision.js'
export type { Contradiction, Edge, OrderProof } from './dependencies.js'
export { knownLevel, levelNamed, levelsNear } from './level-names.js'
export {
  type BaseLevel,
  type Definition,
  type ExtraOrder,
  hierarchyOf,
  type Implication,
  type IsolationLevel,
  implies,
  impliesForItems,
  isAbove,
  isolationLevels,
  type LevelRule,
  ruleOf,
} from './levels.js'
export { STOPPED, StopPoller, Stopped } from './stop.js'
