/** The limits in a design that a check without generated worlds stayed below. They are only reported. */
export { withUnreachedConstants } from './unreached.js'
