/** `spark`: runs shards on an Apache Spark cluster. */
export { type ExplainedKey, type KeyTable, type KeyVerdict, keyTableOf } from './key-table.js'
export { jobOptionsOf, SPARK_CHECK_OPTIONS, SPARK_HISTORY_OPTIONS, type SparkFlags } from './options.js'
export { runSparkStep } from './steps.js'
export { type DriverRecord, runOnSpark, type SparkRequest } from './submit.js'
