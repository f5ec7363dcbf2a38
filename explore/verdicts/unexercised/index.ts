/**
 * Finds what a model or suite declares and a check never exercised: faults, properties, operations and roles. A check
 * in which no crash occurred says nothing about crashes, so each finding is reported, and the gravest turn passes into
 * `unknown`.
 */

export { findObstacle } from './fault-obstacles.js'
export { findUnexercised } from './find.js'
export { isInheritedProperty, outgrownLemmas, waivedLemmas } from './lemmas.js'
export {
  excludedProperties,
  propertiesLeftToCheck,
  propertiesNotInCheckpoint,
  scriptsOutOfScope,
  type UnsupportedProperty,
  unsupportedProperties,
} from './properties.js'
export {
  isPass,
  isUntestedGuarantee,
  type ObservedActivity,
  type Unexercised,
  withoutVacuousPasses,
} from './unexercised.js'
