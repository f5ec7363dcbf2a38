/** The limits in a design that `exhaust`, or a check without generated worlds, stayed below. They are only reported. */
export { constantsBeyondScope, withUnreachedConstants } from './unreached.js'
