/** What sharding adds to `faultline/api`. */
export { type MergeOptions, merge } from './merge.js'
