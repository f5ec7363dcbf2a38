/** The text report of `exhaust`: a counterexample, the verdicts, the extent of the search, the warnings and the conclusion. */

import {
  derivationText,
  type ExhaustContext,
  type ExhaustOutcome,
  isProvedBySearch,
} from '../../runner/exhaust/index.js'
import { hasOnlyScripts } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { faultlineCommand, isVerbose } from '../../runner/platform/index.js'
import type { RunSummary } from '../../runner/summary/index.js'
import { changeLines } from './change-text.js'
import { secondSearchText } from './changed-scope-text.js'
import { CounterexamplePrinter, runsToDraw } from './counterexample-text.js'
import { wrappedLine } from './coverage-text.js'
import { briefLines, findingText, searchExtent, stateSpaceLines, statisticsText } from './exhaust-text.js'
import { extentLines } from './extent-text.js'
import { openLemmaLines } from './open-lemmas.js'
import { saidAbove } from './said-above.js'
import { scriptRuns, scriptsText } from './script-text.js'
import { hasOnlyCounterexamples, hasUnfinished, isSoleFailure, soleFailureText } from './sole-failure.js'
import type { Style } from './style.js'
import { briefClosingText, closingText } from './summary-text.js'
import { targetHeading, verdictLines } from './verdict-rows.js'
import { warningsText } from './warnings-text.js'
import { fitToWidth, linesText } from './wrap.js'

type Property = ExhaustOutcome['properties'][number]

interface Search {
  readonly outcome: ExhaustOutcome
  readonly context: ExhaustContext
  /** Absent if another search follows, and decides the result. */
  readonly summary?: RunSummary
}

/**
 * Returns the report of the search, after those of the searches that it followed.
 * @param concludes False if the caller concludes for several searches together.
 */
export function exhaustReport(search: Search, style: Style, flags: OutputFlags, concludes = true): string {
  const { outcome, context } = search
  const { firstSearch: first } = context
  const report = searchText(search, style, flags, concludes)
  if (first === undefined) return report
  return [
    exhaustReport({ outcome: first.outcome, context: first.context }, style, flags),
    secondSearchText(first.outcome, outcome, context, style),
    report,
  ].join('\n')
}

function searchText(
  { outcome, context, summary }: Search,
  style: Style,
  flags: OutputFlags,
  concludes: boolean,
): string {
  const { target, properties } = outcome
  const { argv = [] } = context
  const bails = argv.includes('--bail')
  const withoutBail = (): string => faultlineCommand(...argv.filter((word) => word !== '--bail'))
  const openLemmas = linesText(summary && bails ? openLemmaLines([outcome], summary, withoutBail) : [])
  const printer = new CounterexamplePrinter(style, { hasTable: true, bails })
  const diagram = printer.next(flags.quiet ? [] : runsToDraw(outcome), outcome, context.files)
  const { drawn } = printer
  const scripts = flags.quiet ? '' : scriptsText(scriptRuns(outcome, hasOnlyScripts(target)), style)
  const space = isVerbose() ? stateSpaceLines(outcome, context, style) : briefLines(outcome, context, style)
  const warnings = warningsText([outcome], style)
  const hasNoPass = summary?.status === 'failed' && hasOnlyCounterexamples(outcome)
  const advises = summary !== undefined && drawn === undefined && !flags.quiet && target.caughtBy === null
  const whole = searchExtent(outcome, context, style, advises)
  const extent = hasNoPass ? { scope: [], assumes: [], checked: [], notChecked: [], next: whole.next } : whole
  const scope = [...changeLines([outcome], style), ...extentLines(extent, style)]
  const textOf = (lines: readonly string[]): string => fitToWidth(linesText(lines), style)

  if (summary && scripts === '' && space.length === 0 && isSoleFailure([outcome], summary, drawn)) {
    const others = properties.filter(({ name }) => name !== drawn)
    const ending = soleFailureText({
      linesSoFar: printer.linesAfterDiagram,
      passes: hasNoPass ? '' : textOf([...rowsOf(outcome, others, undefined, style), ...scope]),
      warnings,
      others: others.length === 0 ? undefined : 'properties',
      isCutShort: hasUnfinished(outcome),
      conclude: (notes) => (concludes ? briefClosingText(summary, style, notes) + openLemmas : textOf(notes)),
    })
    return `${diagram}${ending}`.replace(/\n+$/, '\n')
  }

  const head = targetHeading(target, style)
  const derivation = isVerbose() ? undefined : derivationText(outcome)
  const table = [
    derivation === undefined ? head : `${head} ${style.colors.dim(`(${derivation})`)}`,
    ...rowsOf(outcome, properties, drawn, style),
    ...(isVerbose() ? [style.colors.dim(`  ${statisticsText(outcome, style)}`)] : []),
    ...(flags.quiet ? [] : space.flatMap((line) => wrappedLine(line, style))),
  ]
  const closing = summary && concludes ? closingText(summary, style) + openLemmas : ''
  return [diagram, scripts, textOf(table), textOf(scope), warnings, closing].filter((text) => text !== '').join('\n')
}

function rowsOf(
  outcome: ExhaustOutcome,
  properties: readonly Property[],
  drawn: string | undefined,
  style: Style,
): string[] {
  const said = saidAbove(outcome, drawn)
  const isProved = (each: Property): boolean => isProvedBySearch(outcome, each)
  const describe = (each: Property): string => findingText(each, outcome, said)
  return verdictLines({ target: outcome.target, properties, isProved, describe, said }, style)
}
