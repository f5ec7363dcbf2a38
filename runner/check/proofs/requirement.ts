/** Says which targets must be proved, because their suite lists them in `proved`. */
import { configName } from '../../loading/config-name.js'
import type { Target } from '../../loading/targets.js'

/**
 * The requirement goes with the name of the configuration, so it also holds under other fault budgets, and for a
 * selection of its properties. Planted bugs, generated worlds and smaller scopes have none.
 */
export const requiresProof = (target: Target): boolean =>
  target.caughtBy === null && target.suite.proved?.includes(configName(target)) === true
