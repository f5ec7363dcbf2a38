/** Leaps of time, the limit on the handlers that must catch up with them, and the delays of messages. */
export { CatchUpError, CatchUpLimit } from '../../guards/catch-up.js'
export { tickEvent, ticksOf } from '../events.js'
export { type Ages, NOTHING_AGED } from './ages.js'
export {
  agesAfterTicks,
  findDelayObstacle,
  hasExpiredMessage,
  isAging,
  isCutOff,
  isExpired,
  listedTicks,
  ticksAllowed,
  ticksUntilDue,
} from './delays.js'
export {
  type ExtendedClock,
  extendedClockOf,
  hasLeap,
  restOfLeap,
  TIME_MAX,
  tickOf,
  ticksIn,
  withAdjacentTicksMerged,
} from './leaps.js'
