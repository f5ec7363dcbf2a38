/**
 * Which isolation levels are there, which of them implies which, and which cycles of dependencies does each forbid?
 *
 * Sources: Adya (1999), Biswas & Enea (2019), Cerone, Bernardi & Gotsman (2015); what each is used for is in
 * `levels.ts`. Here are only definitions, and the types that all algorithms for levels share. Assumes no reads by
 * predicate. Read next: `levels.ts`, then `cycle-levels.ts` for the conditions on cycles.
 */
export { cycleRefutes } from './cycle-levels.js'
export type { Decide, Decision } from './decision.js'
export type { Contradiction, Edge, OrderProof } from './dependencies.js'
export { levelNamed, levelsNear } from './level-names.js'
export {
  type BaseLevel,
  type Definition,
  type ExtraOrder,
  type IsolationLevel,
  implies,
  isolationLevels,
  type LevelRule,
  ruleOf,
} from './levels.js'
