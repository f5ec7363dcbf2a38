/** Generates the parts of an explanation that describe the state: the values read, and when they changed. */
export { machineValuesRead } from './machine-values.js'
export { lastChanges, traceReads, valuesRead } from './run-reads.js'
export { valueSentences } from './value-sentences.js'
