/** A Spark batch job that loses shuffle files, and variants with planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { type ShuffleRecovery, shuffleRecovery } from './model.js'
export { acceptsLateResult, keepsFinishedResults } from './variants.js'
