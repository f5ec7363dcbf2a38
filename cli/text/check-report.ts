/**
 * The text report of `check`: counterexamples as they are found, then the results, the warnings, what was not checked, and one
 * sentence with the conclusion. A named target lists its properties, and a file its configurations.
 */

import type { WithUnreached } from '../../runner/causes/index.js'
import {
  type CheckContext,
  type CheckPlan,
  isListedGroup,
  isUnstarted,
  type TargetOutcome,
  type ViolationsSoFar,
} from '../../runner/check/index.js'
import { configName, type Target } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { isVerbose, relativeTo } from '../../runner/platform/index.js'
import type { FaultTrials } from '../../runner/suggestions/index.js'
import { expectedFlagNotes, type RunSummary } from '../../runner/summary/index.js'
import { beyondBoundsSection } from './beyond-bounds-text.js'
import { targetLines } from './check-text.js'
import {
  CounterexamplePrinter,
  type DrawnProperties,
  runsToDraw,
  type SharedRun,
  unexpectedRuns,
} from './counterexample-text.js'
import { extentLines } from './extent-text.js'
import { catalogueLines } from './overview-text.js'
import { checkFilesText, fileHeading } from './project-text.js'
import { filesExtent, targetDetailLines, targetExtent } from './scope-text.js'
import { type Section, sectionLines } from './section-text.js'
import type { Style } from './style.js'
import { closingText } from './summary-text.js'
import { warningsText } from './warnings-text.js'

type Files = ReadonlyMap<string, string> | undefined

export class CheckReport {
  /** The targets that get one line each. */
  readonly #listed: ReadonlySet<Target>
  readonly #advised = new Map<Target, string | undefined>()
  readonly #printers = new Map<Target, CounterexamplePrinter>()
  readonly #hints = { hasNamedExplain: false }
  /** The target that the last counterexample belongs to. */
  #current: Target | undefined

  constructor(
    readonly plan: Pick<CheckPlan, 'groups' | 'isOverview'>,
    readonly context: CheckContext,
    readonly style: Style,
    readonly flags: OutputFlags,
  ) {
    const isListed = (group: CheckPlan['groups'][number]): boolean => isListedGroup(group, { ...context, ...plan })
    this.#listed = new Set(plan.groups.filter(isListed).flatMap(({ targets }) => targets))
  }

  /** Returns the text for what is new in a target's violations so far. */
  found(violations: ViolationsSoFar, files: Files, isFinal = false): string {
    const { target } = violations
    const runs = this.#runsToDraw(violations)
    const printer = this.#printers.get(target) ?? new CounterexamplePrinter(this.style, this.#hints)
    this.#printers.set(target, printer)
    const hadDrawn = printer.hasDrawn
    if (this.#isDrawnElsewhere(violations)) return ''
    const text = violations.isPartial
      ? printer.diagram(runs, violations)
      : printer.next(runs, violations, files, isFinal)
    if (text === '' || target === this.#current) return text
    const gap = this.#current === undefined ? '' : '\n'
    this.#current = target
    const heading = hadDrawn ? `More in ${target.name} (${configName(target)}):\n` : this.#fileHeading(target)
    return gap + heading + text
  }

  /** Returns everything that follows the counterexamples which `found` has returned. */
  end(outcomes: readonly TargetOutcome[], summary: RunSummary, trials: FaultTrials & WithUnreached = {}): string {
    const { plan, style, flags } = this
    const context = { ...this.context, ...trials }
    const remaining = flags.quiet ? [] : outcomes.map((each) => this.found(each, context.files.get(each), true))
    const listed = outcomes.filter(({ target }) => this.#listed.has(target))
    const sections = this.#sectionsOf(outcomes, summary)
    const isBrief = plan.isOverview && !isVerbose()
    const extent = filesExtent(listed, context, style, { isOverview: plan.isOverview, quiet: flags.quiet })
    const beyond = flags.quiet ? [] : outcomes.flatMap(({ beyondBounds }) => beyondBounds ?? [])
    const paragraphs = [
      beyondBoundsSection(beyond, context, style),
      ...(isBrief ? [linesText(catalogueLines(sections, style))] : this.#results(sections, context)),
      context.checkFiles === undefined ? '' : checkFilesText(context.checkFiles, style),
      warningsText(outcomes, style),
      linesText(extent === undefined ? [] : extentLines(extent, style)),
      closingText(summary, style, expectedFlagNotes(summary)),
    ]
    const gap = this.#current === undefined ? '' : '\n'
    return remaining.join('') + gap + paragraphs.filter((text) => text !== '').join('\n')
  }

  drawnProperties(): DrawnProperties {
    return new Map([...this.#printers].map(([target, { drawn }]) => [target, drawn]))
  }

  /** Whether this property's counterexample may be drawn. The first violations that a target is asked about decide it. */
  draws(found: ViolationsSoFar, property: string): boolean {
    const drawn = this.#advised.get(found.target) ?? this.#runsToDraw(found)[0]?.names[0]
    this.#advised.set(found.target, drawn)
    return !this.flags.quiet && drawn === property && !this.#isDrawnElsewhere(found)
  }

  #results(sections: readonly Section[], context: CheckContext & FaultTrials): string[] {
    const { style, flags } = this
    return sections.map((section, i) => {
      const { outcome } = section[0]!
      const { target } = outcome
      const isNewFile = target.reference.file !== sections[i - 1]?.[0]?.outcome.target.reference.file
      const heading = isNewFile ? this.#fileHeading(target) : ''
      if (this.#listed.has(target)) return heading + linesText(sectionLines(section, context, style, flags))
      const isDrawn = section[0]!.isDrawn
      const scope = isUnstarted(outcome)
        ? []
        : [
            ...extentLines(targetExtent(outcome, context, style, !flags.quiet && !isDrawn), style),
            ...(flags.quiet ? [] : targetDetailLines(outcome, context, style)),
          ]
      return heading + linesText([...targetLines(outcome, style), ...(scope.length === 0 ? [] : ['', ...scope])])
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
        isDrawn: this.#printers.get(target)?.hasDrawn === true,
      }
      if (continues) sections.at(-1)!.push(row)
      else sections.push([row])
    }
    return sections
  }

  /** Whether the diagram of another configuration of the suite has shown one of these violations. */
  #isDrawnElsewhere(found: ViolationsSoFar): boolean {
    const { target, properties } = found
    if (!this.#listed.has(target) || this.#printers.get(target)?.hasDrawn) return false
    const violated = properties.filter(({ verdict, expected }) => verdict === 'invalid' && expected === 'holds')
    const names = [...violated.map(({ name }) => name), ...this.#runsToDraw(found).flatMap((run) => run.names)]
    return [...this.#printers].some(
      ([other, printer]) => other.suite === target.suite && names.some(printer.hasPrinted),
    )
  }

  #runsToDraw(found: ViolationsSoFar): SharedRun[] {
    const onlySurprises = this.context.isByExpectation || this.#listed.has(found.target)
    return onlySurprises ? unexpectedRuns(found) : runsToDraw(found)
  }

  /** Only the report of a project names files. */
  #fileHeading({ reference: { file } }: Target): string {
    return this.context.checkFiles && file !== null ? fileHeading(relativeTo('.', file)!, this.style) : ''
  }
}

const linesText = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('')
