/** Queries that an explanation can make about the run that led to a violation. */

import type { Naming } from '../../checkers/index.js'

/** The states of the run, indexed by the step that produced each; 0 is the initial state. */
export interface Past<View> {
  /** The last step that made `holds` true; 0 if it was true from the start, or never. */
  since(holds: (view: View) => boolean): number
  /** The state after a step. */
  view(step: number): View
  /** Cites a step: `@7` for step 7, `at the start` for 0. Only these results are links; any other `@7` is text. */
  at(step: number): string
  /** Names for history events and clients, for use by checkers. */
  readonly naming: Required<Naming>
}
