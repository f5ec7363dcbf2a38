/** Leaps of time, and the limit on the handlers that must catch up with them. */
export { CatchUpError, CatchUpLimit } from '../../guards/catch-up.js'
export { tickEvent, ticksOf } from '../events.js'
export {
  type ExtendedClock,
  extendedClockOf,
  hasLeap,
  TIME_MAX,
  tickOf,
  ticksIn,
  withAdjacentTicksMerged,
} from './leaps.js'
