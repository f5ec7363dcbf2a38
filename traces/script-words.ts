/** How the run of a script is presented, by what came of it. */
import type { ScriptEnd } from './trace.js'

interface ScriptWords {
  /** Follows the name of the script. */
  readonly verdict: string
  /** Follows the last step. */
  readonly ending: string
}

export const SCRIPT_WORDS: Readonly<Record<ScriptEnd, ScriptWords>> = {
  followed: { verdict: 'is followed', ending: 'the script ends here' },
  impossible: { verdict: 'is impossible', ending: 'the next line is impossible' },
  undecided: { verdict: 'was not followed', ending: 'the script was followed up to here' },
}
