/** The options of `explain`. */

import { TIME_OPTION } from '../options/across-commands.js'
import { MODEL_OPTION } from '../replay/options.js'

export const EXPLAIN_OPTIONS = { ...MODEL_OPTION, ...TIME_OPTION }
