/** Labels for the end of a trace and for the cycle of a lasso. */

import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { merelyEndsRun } from '../notes.js'
import { isJudgedOnAnyRun } from '../property.js'
import { SCRIPT_WORDS } from '../script-words.js'
import type { Trace } from '../trace.js'
import { type Phrase, phrase } from './wrap.js'

/** Returns `steps 3 to 6 repeat forever` if the cycle starts in the row that spans steps `first` to `last`. */
export function describeCycleStart(
  { lasso, steps }: Trace,
  { first, last }: { first: number; last: number },
): Phrase | undefined {
  if (lasso === undefined || lasso.start >= steps.length) return undefined
  const begins = lasso.start + 1
  if (begins < first || begins > last) return undefined
  const which = begins === steps.length ? `step ${begins} repeats` : `steps ${begins} to ${steps.length} repeat`
  return phrase(`${which} forever`, 'bad')
}

/** Whether the trace violates its property, or leads to a state in which that cannot be ruled out. */
export const isViolation = ({ verdict }: Trace): boolean => verdict !== 'holds'

/** Whether the trace is a witness of a `sometimes` property. A manual run may not reach it, so it does not count. */
export const isWitness = ({
  verdict,
  property,
  origin,
}: Pick<Trace, 'verdict' | 'property'> & Partial<Pick<Trace, 'origin'>>): boolean =>
  verdict === 'holds' && isReachability(property) && origin?.by !== 'hand' && !isUnfollowed(origin)

/** Whether a run is that of a script, up to a line that failed. */
export const isUnfollowed = (origin: Trace['origin'] | undefined): boolean =>
  (origin?.script ?? 'followed') !== 'followed'

export const endWords = (trace: Trace): Phrase =>
  phrase(endText(trace), isViolation(trace) || isUnfollowed(trace.origin) ? 'bad' : 'good')

export function endText(trace: Trace): string {
  const { lasso, steps, verdict, origin } = trace
  if (origin.script !== undefined) return SCRIPT_WORDS[origin.script].ending
  if (origin.by === 'run') return 'the run ends here'
  if (isWitness(trace)) return 'reached here'
  if (verdict === 'holds') return isJudgedOnAnyRun(trace.property) ? 'holds up to here' : 'not violated up to here'
  if (verdict === 'unknown') return '✗ no progress found from here'
  if (lasso === undefined) return merelyEndsRun(trace, steps.length) ? 'violated when the run ends' : 'violated here'
  if (lasso.start === steps.length) return 'it stays in this state forever'
  return `and again from step ${lasso.start + 1}`
}

/** Describes the cycle: `the last 4 of them repeat forever`. */
export function lassoWords({ lasso, steps }: Trace): string | undefined {
  if (lasso === undefined) return undefined
  const round = steps.length - lasso.start
  if (round === 0) return 'then nothing more happens'
  return round === 1 ? 'the last of them repeats forever' : `the last ${round} of them repeat forever`
}
