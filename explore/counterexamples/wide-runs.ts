/** Tells from a run of a machine that a search for a shorter one is hopeless, before the outcomes of its first wide step are computed. */

import { wideWorkOf } from '../../kernel/base/index.js'
import type { Run } from '../../kernel/index.js'

/** A search computes the outcomes of one wide step after each outcome of another, unless many of those lead to the same state. */
export function hasTooManyOutcomes({ system, choices }: Run, max: number): boolean {
  const widths = choices.map(({ alternative }) => wideWorkOf(system.native?.costOf(alternative)?.combinations ?? 0))
  const [widest = 0, second = 0] = widths.sort((a, b) => b - a)
  return widest * Math.max(1, second) > max
}
