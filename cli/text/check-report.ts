/**
 * Streams the text report of `check`, one outcome at a time. A named target gets a full report; a file or the whole
 * catalogue gets one section per protocol.
 */

import type { CheckContext, CheckPlan, TargetOutcome, ViolationsSoFar } from '../../runner/check/index.js'
import type { Target, TargetGroup } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { relativeTo } from '../../runner/platform/index.js'
import type { RunSummary } from '../../runner/summary/index.js'
import { targetText } from './check-text.js'
import {
  CounterexamplePrinter,
  type DrawnProperties,
  runsToDraw,
  type SharedRun,
  unexpectedRuns,
} from './counterexample-text.js'
import { checkFilesText, fileHeading } from './project-text.js'
import { Section, type SectionPlan } from './section-text.js'
import type { Style } from './style.js'
import { closingText, effortText, expectedViolationsHint, totalsText } from './summary-text.js'

export class CheckReport {
  readonly #outcomes: TargetOutcome[] = []
  readonly #sections: readonly Section[]
  readonly #drawn = new Map<Target, string | undefined>()
  readonly #printers = new Map<Target, CounterexamplePrinter>()

  constructor(
    readonly plan: Pick<CheckPlan, 'groups' | 'isOverview'>,
    readonly context: CheckContext,
    readonly style: Style,
    readonly flags: OutputFlags,
  ) {
    this.#sections = plan.groups
      .filter(
        ({ isWholeSuite, targets }) =>
          isWholeSuite && (plan.isOverview || targets.length > 1 || context.checkFiles !== undefined),
      )
      .flatMap((group) => sectionsOf(group, !plan.isOverview))
      .map((section) => new Section(section, context, style, flags))
  }

  /** Returns the text for the violations so far of the target whose outcome is next. */
  found(violations: ViolationsSoFar, files: ReadonlyMap<string, string>): string {
    const { opening, printer } = this.#open(violations)
    const section = this.#sectionOf(violations)
    if (section !== undefined) return opening + section.found(violations, files, printer)
    const runs = this.#runsToDraw(violations)
    return (
      opening +
      (violations.isPartial ? printer.diagram(runs, violations) : printer.next(runs, violations, files, false))
    )
  }

  /** Returns the text for one outcome. Outcomes must arrive in the order of the plan's targets. */
  next(outcome: TargetOutcome): string {
    const { opening, printer } = this.#open(outcome)
    const section = this.#sectionOf(outcome)
    this.#outcomes.push(outcome)
    if (section === undefined) return opening + targetText(outcome, this.context, this.style, this.flags, printer)
    const isLast = section.plan.targets.at(-1) === outcome.target
    return opening + section.next(outcome, printer) + (isLast ? section.end() : '')
  }

  /** Returns the printer of a target and, the first time, the text that precedes the target. */
  #open(found: ViolationsSoFar): { readonly opening: string; readonly printer: CounterexamplePrinter } {
    const opened = this.#printers.get(found.target)
    if (opened !== undefined) return { opening: '', printer: opened }
    const section = this.#sectionOf(found)
    const isNew = section === undefined || section.plan.targets[0] === found.target
    const printer = new CounterexamplePrinter(this.style)
    this.#printers.set(found.target, printer)
    return { opening: (isNew && this.#outcomes.length > 0 ? '\n' : '') + this.#fileHeading(found), printer }
  }

  /** Returns the summary that follows the last outcome. */
  end(summary: RunSummary, seconds: number): string {
    const { plan, context, style, flags } = this
    const inSections = this.#outcomes.filter((outcome) => this.#sectionOf(outcome) !== undefined)
    const undrawn = context.isByExpectation ? this.#outcomes : inSections
    const { checkFiles } = context
    const totals = totalsText(this.#outcomes, plan.isOverview ? seconds : undefined)
    const paragraphs = [
      checkFiles === undefined ? '' : checkFilesText(checkFiles, style),
      inSections.length === 0 ? '' : effortText(inSections, context, style, plan.isOverview),
      flags.quiet ? '' : expectedViolationsHint(undrawn, context),
      closingText(summary, style, checkFiles !== undefined || inSections.length > 0, [totals]),
    ]
    return paragraphs.flatMap((text) => (text === '' ? [] : [`\n${text}`])).join('')
  }

  drawnProperties(): DrawnProperties {
    return new Map([...this.#printers].map(([target, { drawn }]) => [target, drawn]))
  }

  /** Whether this property's counterexample is drawn. The first violations that a target is asked about decide it. */
  draws(found: ViolationsSoFar, property: string): boolean {
    const drawn = this.#drawn.get(found.target) ?? this.#runsToDraw(found)[0]?.names[0]
    this.#drawn.set(found.target, drawn)
    return !this.flags.quiet && drawn === property
  }

  #runsToDraw(found: ViolationsSoFar): SharedRun[] {
    const onlySurprises = this.context.isByExpectation || this.#sectionOf(found) !== undefined
    return onlySurprises ? unexpectedRuns(found) : runsToDraw(found)
  }

  /** In a project, names the file before its first target. */
  #fileHeading({ target }: ViolationsSoFar): string {
    const { file } = target.reference
    const isFirst = file !== this.#outcomes.at(-1)?.target.reference.file
    return this.context.checkFiles && file !== null && isFirst ? fileHeading(relativeTo('.', file)!, this.style) : ''
  }

  #sectionOf({ target }: ViolationsSoFar): Section | undefined {
    return this.#sections.find((section) => section.plan.targets.includes(target))
  }
}

function sectionsOf({ targets }: TargetGroup, isDetailed: boolean): SectionPlan[] {
  const suites = [...new Set(targets.map(({ suite }) => suite))]
  return suites.map((suite) => {
    const isOwn = (target: Target) => target.suite === suite
    return { suite, targets: targets.filter(isOwn), isDetailed }
  })
}
