/** Spark Structured Streaming from Kafka into a Delta table, and variants with planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { type MicroBatches, microBatches } from './model.js'
export { offsetLogAsProgress, replansBatch } from './variants.js'
