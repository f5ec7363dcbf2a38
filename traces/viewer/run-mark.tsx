/** The mark before the name of a run. */
import type { Report } from '../report/index.js'
import { isSatisfied } from '../report/verdict.js'

export function RunMark({ report, isViolated }: { report: Report; isViolated: boolean }) {
  if (isViolated || report.script === 'impossible') return <span class="bad">✗</span>
  return isSatisfied(report) ? <span class="good">✓</span> : <span>?</span>
}
