/** The page header: the headline, then the property, the target and the number of steps. */

import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { titleName } from '../picture/names.js'
import { propertyTitle } from '../property.js'
import { reportHeadline } from '../report/headline.js'
import type { Report } from '../report/index.js'
import { isSatisfied } from '../report/verdict.js'
import { CopyLink } from './copy-link.js'
import { ExportMenu } from './export-menu.js'
import { Menu } from './menu.js'
import { OverviewLink } from './overview-link.js'
import { isolatedText } from './text.js'
import { isLivenessReport, type TraceView } from './view.js'

/** The suite's notes on a planted bug apply to every run of that variant, including branches. */
function notesOn({ report, exploration }: TraceView): NonNullable<Report['notes']> {
  const found = exploration.tree.value.branches[0]!.first?.report
  const isSame = found?.target === report.target && found.property.name === report.property.name
  return report.notes ?? (isSame ? (found.notes ?? []) : [])
}

function describeUnviolated(report: Report): string {
  if (isLivenessReport(report)) return 'is judged on infinite behaviours only'
  if (isReachability(report.property)) return 'is the goal'
  return isSatisfied(report) ? 'holds so far' : 'has no verdict yet'
}

export function PageHeader({ view }: { view: TraceView }) {
  const { report } = view
  const isViolated = view.violatedAt !== undefined
  const headline = reportHeadline({ ...report, notes: notesOn(view) })
  const property = titleName(propertyTitle(report.property))
  // Quote a multi-word name, or it would read as part of the sentence.
  const name = property.includes(' ') ? <>‘{isolatedText(property)}’</> : isolatedText(property)
  const failure = report.verdict === 'unknown' ? 'makes no progress' : 'is violated'
  const verdict = isViolated ? failure : describeUnviolated(report)
  const hasFailed = isViolated || report.script === 'impossible'
  const isOpen = !isSatisfied(report)
  const length = report.steps.length
  return (
    <header>
      <div class="title">
        <h1>
          <span class={hasFailed ? 'bad' : isOpen ? '' : 'good'} aria-hidden="true">
            {hasFailed ? '✗' : isOpen ? '?' : '✓'}{' '}
          </span>
          {headline === undefined ? (
            <>
              {name} {verdict}
            </>
          ) : (
            isolatedText(headline)
          )}
        </h1>
        <div class="buttons">
          <CopyLink view={view} />
          <ExportMenu view={view} />
          <Menu view={view} />
        </div>
      </div>
      <p class="facts">
        {isViolated && headline !== undefined && (
          <>
            <span class="property">{name}</span> {verdict} ·{' '}
          </>
        )}
        <span class="target">{isolatedText(titleName(report.target))}</span> · {length}{' '}
        {length === 1 ? 'step' : 'steps'}
        <OverviewLink />
      </p>
    </header>
  )
}
