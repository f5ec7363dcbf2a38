/** Relates results to the user's source: the code behind the steps of a counterexample, and the lines that never ran. */

export { instrumentedModel, pageNamer } from '../../loading/instrumented-model.js'
export type { WithCode } from './add-code.js'
export { type DesignEdits, designEditsOf } from './design-edits.js'
export { findDurableHint } from './durable-hint.js'
export { type LineCoverage, LineWatch, type WithUnreached } from './line-watch.js'
export { codeOfTrace, describeNextStep, editOfTrace } from './trace-code.js'
