/** Phrases for the values and events of a trace. */
export { comparedValueWords } from './compared.js'
export { NIL_TEXT, valueWords } from './value.js'
export { WidthLimit } from './width-limit.js'
