/** Attributes work to the user's handlers: where a handler is written, and which calls a thread depends on. */
export { locateHandler } from '../handler-location.js'
export { type LookupListener, lookups } from '../system/lookup-listener.js'
