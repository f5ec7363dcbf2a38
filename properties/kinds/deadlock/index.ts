/** The built-in invariant of a machine with processes. */
export {
  isDeadlockProperty,
  isImplicitProperty,
  missingDeadlockProperty,
  noDeadlock,
  standsInForProperties,
} from './property.js'
export { type AllowedWaits, noDeadlockAllowing, waitsToAllow } from './waits.js'
