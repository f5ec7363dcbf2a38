/** Generates the parts of an explanation that describe the state: the values read, and when they changed. */

export { blockedClientSentences } from './blocked-clients.js'
export { downNodeSentences } from './down-nodes.js'
export { guardedFields } from './guarded-fields.js'
export { machineValuesRead } from './machine-values.js'
export { lastChanges, type StepValue, stepValuesRead, traceReads, valuesRead } from './run-reads.js'
export { lastChange, mergeText, valueSentences } from './value-sentences.js'
