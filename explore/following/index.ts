/** What code outside the searches needs to follow a run of its own in another system. */
export { confirmViolation } from './confirm.js'
