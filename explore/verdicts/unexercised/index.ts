/** Declarations that a check never exercised: faults, properties, operations and roles. */

export { findObstacle } from './fault-obstacles.js'
export { findUnexercised } from './find.js'
export { outgrownLemmas, waivedLemmas } from './lemmas.js'
export {
  excludedProperties,
  propertiesLeftToCheck,
  propertiesNotInCheckpoint,
  scriptsOutOfScope,
  type UnsupportedProperty,
  unsupportedProperties,
} from './properties.js'
export { isPass, type ObservedActivity, type Unexercised, withoutVacuousPasses } from './unexercised.js'
