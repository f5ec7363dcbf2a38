/**
 * The text report of `check`: counterexamples as they are found, then the results, the warnings, what was not checked, and one
 * sentence with the conclusion. A named target lists its properties, and a file its configurations, unless one failure is all
 * that there is to report (see `sole-failure.ts`).
 */

import type { WithUnreached } from '../../runner/check/causes/index.js'
import {
  type CheckContext,
  type CheckPlan,
  isListedGroup,
  isUnstarted,
  recheckCommand,
  type TargetOutcome,
  uncountedFailuresOf,
} from '../../runner/check/index.js'
import type { FaultTrials } from '../../runner/check/suggestions/index.js'
import type { Target } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { isVerbose, relativeTo } from '../../runner/platform/index.js'
import { expectedFlagNotes, type RunSummary } from '../../runner/summary/index.js'
import { changeLines } from './change-text.js'
import { bailedLemmaLines, checkEnding } from './check-ending.js'
import { targetLines } from './check-text.js'
import { CounterexampleStream } from './counterexample-stream.js'
import { type Extent, extentLines } from './extent-text.js'
import { isGuidedNotable } from './guided-text.js'
import { catalogueLines } from './overview-text.js'
import { checkFilesText, fileHeading } from './project-text.js'
import { endingExtent, filesExtent, hasNoPass, targetDetailLines, targetExtent } from './scope-text.js'
import { type Section, sectionLines } from './section-text.js'
import { isSoleFailure, soleFailureText } from './sole-failure.js'
import type { Style } from './style.js'
import { closingText } from './summary-text.js'
import { toleranceText } from './tolerance-text.js'
import { warningsText } from './warnings-text.js'
import { failedWorldLines, failedWorldsSection } from './worlds-text.js'
import { fitToWidth, linesText } from './wrap.js'

export class CheckReport {
  /** The targets that get one line each. */
  readonly #listed: ReadonlySet<Target>
  readonly counterexamples: CounterexampleStream
  #hasFinishedCounterexamples = false

  constructor(
    readonly plan: Pick<CheckPlan, 'groups' | 'isOverview'>,
    readonly context: CheckContext,
    readonly style: Style,
    readonly flags: OutputFlags,
  ) {
    const isListed = (group: CheckPlan['groups'][number]): boolean => isListedGroup(group, { ...context, ...plan })
    this.#listed = new Set(plan.groups.filter(isListed).flatMap(({ targets }) => targets))
    this.counterexamples = new CounterexampleStream({
      style,
      listed: this.#listed,
      isByExpectation: context.isByExpectation,
      isQuiet: flags.quiet === true,
      headingOf: (target) => this.#fileHeading(target),
      recheckOf: (target) => recheckCommand(target, context),
      bails: context.goal?.stopsAt === 'violation',
    })
  }

  /** Returns the counterexamples that were not reported early. Only the first call returns any. */
  finishCounterexamples(outcomes: readonly TargetOutcome[], files = this.context.files): string {
    const text = this.#hasFinishedCounterexamples ? '' : this.counterexamples.end(outcomes, files)
    this.#hasFinishedCounterexamples = true
    return text
  }

  /** Returns everything that follows the text which `counterexamples` has returned so far. */
  end(outcomes: readonly TargetOutcome[], summary: RunSummary, trials: FaultTrials & WithUnreached = {}): string {
    const context = { ...this.context, ...trials }
    const remaining = this.finishCounterexamples(outcomes) + this.counterexamples.blameText(outcomes)
    const scripts = this.counterexamples.scriptsText(outcomes)
    const [diagram, ...others] = this.counterexamples.diagrams
    const failures = summary.targets.filter(({ status }) => status === 'failed').length
    const isOtherWorld = ({ world, target }: TargetOutcome): boolean =>
      world !== undefined && (failures > 1 || !this.counterexamples.hasDrawn(target))
    const hasMore =
      others.length > 0 ||
      scripts !== '' ||
      outcomes.some(({ tolerance }) => tolerance !== undefined) ||
      outcomes.some((each) => isGuidedNotable(each, context) || each.error !== undefined) ||
      outcomes.some((each) => isOtherWorld(each) || uncountedFailuresOf(each).length > 0)
    if (!hasMore && isSoleFailure(outcomes, summary, diagram?.drawn))
      return remaining + soleFailureText(checkEnding(outcomes, summary, diagram!, context, this.style))
    return remaining + (diagram === undefined ? '' : '\n') + scripts + this.#fullText(outcomes, summary, context)
  }

  #fullText(outcomes: readonly TargetOutcome[], summary: RunSummary, context: CheckContext & FaultTrials): string {
    const { plan, style, flags } = this
    const listed = outcomes.filter(({ target }) => this.#listed.has(target))
    // Failed worlds come after all other outcomes.
    const failedWorlds = outcomes.filter(({ world }) => world !== undefined)
    const sections = this.#sectionsOf(outcomes.slice(0, outcomes.length - failedWorlds.length), summary)
    const worldAdvice = flags.quiet ? [] : outcomes.flatMap(uncountedFailuresOf)
    const isBrief = plan.isOverview && !isVerbose()
    // After a failure, the next step is to fix it, so the extent suggests nothing.
    const quiet = flags.quiet || failedWorlds.length > 0
    const hasFailed = summary.status === 'failed'
    const extent = filesExtent(listed, context, style, { isOverview: plan.isOverview, quiet, hasFailed })
    const results = [
      ...(isBrief ? [linesText(catalogueLines(sections, style))] : this.#results(sections, context, !quiet)),
      context.checkFiles === undefined ? '' : checkFilesText(context.checkFiles, style),
    ]
    const paragraphs = [
      failedWorldsSection(worldAdvice, context, style),
      ...results.map((text) => fitToWidth(text, style)),
      ...failedWorlds.map((outcome) => linesText(failedWorldLines(outcome, style))),
      toleranceText(outcomes, style),
      warningsText(outcomes, style),
      linesText(extent === undefined ? [] : extentLines(extent, style)),
      closingText(summary, style, expectedFlagNotes(summary)) + linesText(bailedLemmaLines(outcomes, summary, context)),
    ]
    return paragraphs.filter((text) => text !== '').join('\n')
  }

  #results(sections: readonly Section[], context: CheckContext & FaultTrials, advises: boolean): string[] {
    const { style, flags } = this
    return sections.map((section, i) => {
      const { outcome } = section[0]!
      const { target } = outcome
      const isNewFile = target.reference.file !== sections[i - 1]?.[0]?.outcome.target.reference.file
      const heading = isNewFile ? this.#fileHeading(target) : ''
      const outcomes = section.map((row) => row.outcome)
      const change = changeLines(outcomes, style)
      if (this.#listed.has(target))
        return heading + linesText([...sectionLines(section, context, style, flags), ...afterGap(change)])
      const { isDrawn, status } = section[0]!
      const extent = (): Extent =>
        status === 'failed' && hasNoPass(outcome)
          ? endingExtent([outcome])
          : targetExtent(outcome, context, style, advises && !isDrawn)
      const scope = isUnstarted(outcome)
        ? []
        : [...extentLines(extent(), style), ...(flags.quiet ? [] : targetDetailLines(outcome, context, style))]
      const drawn = this.counterexamples.drawnProperties().get(target)
      return heading + linesText([...targetLines(outcome, style, drawn), ...afterGap([...change, ...scope])])
    })
  }

  /** Groups the listed targets by suite. Any other target is a section of its own. */
  #sectionsOf(outcomes: readonly TargetOutcome[], summary: RunSummary): Section[] {
    const sections: Section[number][][] = []
    for (const [i, outcome] of outcomes.entries()) {
      const { target } = outcome
      const previous = outcomes[i - 1]?.target
      const continues = previous?.suite === target.suite && this.#listed.has(previous) && this.#listed.has(target)
      const row = {
        outcome,
        status: summary.targets[i]!.status,
        isDrawn: this.counterexamples.hasDrawn(target),
      }
      if (continues) sections.at(-1)!.push(row)
      else sections.push([row])
    }
    return sections
  }

  /** Only the report of a project names files. */
  #fileHeading({ reference: { file } }: Target): string {
    return this.context.checkFiles && file !== null ? fileHeading(relativeTo('.', file)!, this.style) : ''
  }
}

const afterGap = (lines: readonly string[]): string[] => (lines.length === 0 ? [] : ['', ...lines])
