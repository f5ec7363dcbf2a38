/** Formats the report of `check --vary`. */

import type { VariedProperty } from '../../explore/vary/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { uncountedFailuresOf } from '../../runner/check/index.js'
import {
  scenarioCommand,
  scenarioCountsText,
  scenarioFailureText,
  scenarioWarningLines,
  type VaryContext,
  type VaryOutcome,
} from '../../runner/check/vary/index.js'
import { raisedBoundsText, undecidedInWorldsTexts, worldsText } from '../../runner/check/wording/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { count, escapeInvisible, withCommas } from '../../traces/render/index.js'
import { counterexamplesText, runsToDraw } from './counterexample-text.js'
import type { Style } from './style.js'
import { type PropertyColumns, propertyColumns, propertyRow } from './verdict-rows.js'
import { failedWorldsSection } from './worlds-text.js'

const TITLE_WIDTH_MAX = 60

/** The report on one target. The whole catalogue gets one line per protocol, plus what went wrong. */
export function variedText(outcome: VaryOutcome, context: VaryContext, style: Style, flags: OutputFlags): string {
  const { target, summary, failure } = outcome
  const { colors, dot } = style
  const { isOverview } = context.plan.reproduction
  const head = `${style.mark(summary.verdict)} ${colors.bold(target.name)} ${dot} ${scenarioCountsText(summary)}`
  const lines = [
    head,
    ...(isOverview ? [] : detailLines(outcome, context, style)),
    ...(summary.reason === undefined || failure !== undefined ? [] : [`  unknown: ${escapeInvisible(summary.reason)}`]),
    ...(failure === undefined
      ? []
      : [
          '',
          ...scenarioFailureText(failure).split('\n').map(escapeInvisible),
          `reproduce: ${scenarioCommand(outcome, context)}`,
        ]),
    ...(outcome.worlds === undefined ? [] : [`  ${colors.dim(escapeInvisible(worldsText(outcome.worlds)))}`]),
    ...(outcome.raisedBounds?.length
      ? [`  ${colors.dim(escapeInvisible(raisedBoundsText(outcome.raisedBounds)))}`]
      : []),
    ...undecidedInWorldsTexts(target.suite.properties, outcome.worlds).map(
      (text) => `  ${colors.dim(escapeInvisible(`not checked: ${text}`))}`,
    ),
    ...scenarioWarningLines(target.name, summary).map(escapeInvisible),
  ]
  const checked = flags.quiet ? undefined : failure?.outcome
  const drawn = checked && `${counterexamplesText(runsToDraw(checked), checked, context.files.get(checked), style)}\n`
  const world = outcome.failedWorld ?? (flags.quiet ? undefined : uncountedFailuresOf(outcome)[0])
  const inWorld = world === undefined ? '' : `\n${failedWorldsSection([world], context, style)}`
  return `${drawn ?? ''}${lines.join('\n')}\n${inWorld}`
}

function detailLines({ summary, failure }: VaryOutcome, { seed, depth, plan }: VaryContext, style: Style): string[] {
  const { colors, dot, atMost } = style
  const { counts, runs, steps, firstRejection } = summary
  // After a failure, the counts of the other properties cover only the scenarios before it.
  const shown = summary.properties.filter(({ status }) => failure === undefined || status === 'violated')
  const widths = propertyColumns(shown, TITLE_WIDTH_MAX)
  const bounds = [
    `${withCommas(counts.distinct)} distinct`,
    ...(counts.remedied === 0 ? [] : [`${withCommas(counts.remedied)} with a remedy applied`]),
    `${count(runs, 'run')} (${atMost} ${withCommas(plan.runs)} each)`,
    count(steps, 'step'),
    `seed ${seed}`,
    `depth ${atMost} ${depth}`,
  ]
  return [
    ...shown.map((property) => `  ${variedRow(property, widths, style)}`),
    ...(firstRejection === undefined ? [] : [`  ${colors.dim(`first rejection: ${escapeInvisible(firstRejection)}`)}`]),
    `  ${colors.dim(bounds.join(` ${dot} `))}`,
  ]
}

function variedRow(property: VariedProperty, widths: PropertyColumns, style: Style): string {
  const { status } = property
  const verdict = status === 'held' ? 'valid' : status === 'violated' ? 'invalid' : 'unknown'
  // A property that was skipped, or only refuted as expected, is neither a pass nor a failure.
  const isNeutral = status === 'skipped' || status === 'refuted'
  const marked = isNeutral ? { ...style, mark: () => (style.render.ascii ? '--' : style.dot) } : style
  return propertyRow({ ...property, verdict }, escapeInvisible(describeVariedProperty(property)), widths, marked)
}

function describeVariedProperty({
  kind,
  status,
  reason,
  held,
  refuted,
  missed,
  undeclared,
  undecided,
}: VariedProperty): string {
  if (status === 'violated') return 'violated where it is expected to hold'
  if (status === 'skipped') return `not checked: ${reason}`
  if (status === 'unknown') return `unknown: ${reason}`
  const parts = [
    [held, isReachability({ kind }) ? 'reached' : 'held'],
    [refuted, 'violated as expected'],
    [missed, 'expected violation not found'],
    [undeclared, 'violated without an expectation'],
    [undecided, isReachability({ kind }) ? 'not reached' : 'vacuous or undecided'],
  ] as const
  return parts.flatMap(([total, label]) => (total === 0 ? [] : [`${label} in ${withCommas(total)}`])).join(', ')
}
