/** What a check adds to its counterexamples: advice, notes, the comparison with the base, and the files of their traces. */
export { type AdviceFilter, type AdvisedOutcome, addAdvice } from './advice.js'
export { hasThrown } from './assertions.js'
export { inheritedText } from './inherited.js'
export { counterexampleNotes, notesOnTrace } from './notes.js'
export { DEFAULT_TRACE_FOLDER, writeTrace } from './save-traces.js'
