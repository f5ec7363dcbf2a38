/**
 * Decides whether a pass is evidence. A checker alone reports a history that could not have failed as `valid` and
 * `vacuous`, because a search combines many histories. Whatever concludes on a single history reports it as `unknown`.
 */
import type { CheckResult } from './verdict.js'

/** Returns why a pass proves nothing. Returns `undefined` for a pass that does, and for the other verdicts. */
export function vacuityOf(result: CheckResult, hasSuccess: boolean): string | undefined {
  if (result.verdict !== 'valid') return undefined
  return hasSuccess ? result.vacuous : 'no operation succeeded'
}

export const vacuousResult = (vacuity: string): { readonly verdict: 'unknown'; readonly reason: string } => ({
  verdict: 'unknown',
  reason: `vacuous: ${vacuity}`,
})
