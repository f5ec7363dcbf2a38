/** The options of `explain`. */
import { MODEL_OPTION } from '../counterexamples/options.js'
import { TIME_OPTION } from '../options/across-commands.js'

export const EXPLAIN_OPTIONS = { ...MODEL_OPTION, ...TIME_OPTION }
