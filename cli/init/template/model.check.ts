/** `faultline check .` checks the suites of every file that is named like this one. */
export { retryingRegisterSuite } from './model.js'
