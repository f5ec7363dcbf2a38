/** What real code adds to `faultline/api`. */
export { type ConformOptions, conform } from './conform.js'
