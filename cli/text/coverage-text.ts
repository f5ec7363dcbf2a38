/** The coverage section of the text report. */

import type { CoverageReport } from '../../explore/index.js'
import { isReachability, isScript } from '../../kernel/base/property-kinds/index.js'
import { type ModelTerms, modelKind } from '../../kernel/index.js'
import { isBound } from '../../kernel/system/index.js'
import type { CheckContext, TargetOutcome } from '../../runner/check/index.js'
import { searchedText } from '../../runner/check/wording/index.js'
import { propertyTitle } from '../../traces/index.js'
import { count, escapeInvisible, withCommas } from '../../traces/render/index.js'
import { guidedLines } from './guided-text.js'
import type { Style } from './style.js'
import { wrapWords } from './wrap.js'

export type LabelledLine = readonly [label: string, text: string]

const LABEL_WIDTH = 11
const INDENT = 2

/** For `--verbose`. Without a finished batch of runs, returns only the work of guided search. */
export function coverageLines(outcome: TargetOutcome, context: CheckContext, style: Style): string[] {
  const { coverage, properties, target } = outcome
  const guided = guidedLines(outcome, context).map((line, i) =>
    labelled(i === 0 ? 'guided' : '', escapeInvisible(line), style),
  )
  if (!coverage) return guided
  const { terms, hasFaults } = modelKind(target.protocol)
  const ran = ranText(coverage, terms)
  const lines: LabelledLine[] = [
    ['states', statesText(coverage)],
    [terms.handlers, neverText(ran, coverage.handlersNever)],
    ...messagesLine(coverage),
    ...(hasFaults ? [['faults', faultsText(coverage)] as const] : []),
    ['runs', `${endsText(coverage, terms)}; ${count(outcome.steps, 'step')}`],
    ...notTriedLine(coverage, style),
    ...sometimesLine(properties),
  ]
  const search = searchedText(outcome)
  const searched = search === undefined ? [] : wrappedLine(['searched', search], style)
  return [...lines.flatMap((line) => wrappedLine(line, style)), ...guided, ...searched]
}

export const boundsFirst = (names: readonly string[]): string[] => [
  ...names.filter((name) => isBound(name)),
  ...names.filter((name) => !isBound(name)),
]

const labelled = (label: string, text: string, { colors }: Style): string =>
  `${' '.repeat(INDENT)}${colors.dim(label.padEnd(LABEL_WIDTH))}${text}`

function distinctText({ distinct, estimate }: CoverageReport['states']): string {
  if (!estimate) return withCommas(distinct)
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(distinct)) - 2)
  return `about ${withCommas(Math.round(distinct / unit) * unit)}`
}

function statesText({ states, localStates }: CoverageReport): string {
  const all = [states, ...Object.values(localStates)]
  const error = all.find(({ estimate }) => estimate)?.errorPercent
  const locals = Object.entries(localStates).map(([role, count]) => `${role} ${distinctText(count)}`)
  const reached = `${distinctText(states)} distinct${locals.length === 0 ? '' : `; of single nodes: ${locals.join(', ')}`}`
  return error === undefined
    ? reached
    : `${reached} (${all.length === 1 ? 'an estimate' : 'estimates'} within ${error}%)`
}

export const neverText = (text: string, never: readonly string[]): string =>
  never.length === 0 ? text : `${text}; never: ${never.join(', ')}`

function ranText({ handlers, handlersNever }: CoverageReport, { ran, hadEffect }: ModelTerms): string {
  const all = Object.keys(handlers).length
  return handlersNever.length === 0 ? `all ${all} ${ran}` : `${all - handlersNever.length} of ${all} ${hadEffect}`
}

function messagesLine({ messages, messagesNeverSent, messagesNeverDelivered }: CoverageReport): LabelledLine[] {
  const all = Object.keys(messages).length
  if (all === 0) return []
  const arrived = all - messagesNeverDelivered.length
  const text = arrived === all ? `all ${all} types arrived` : `${arrived} of ${all} types arrived`
  const lost = messagesNeverDelivered.filter((type) => !messagesNeverSent.includes(type))
  const parts = [
    text,
    ...(messagesNeverSent.length > 0 ? [`never sent: ${messagesNeverSent.join(', ')}`] : []),
    ...(lost.length > 0 ? [`sent, but never delivered: ${lost.join(', ')}`] : []),
  ]
  return [['messages', parts.join('; ')]]
}

function faultsText({ budgets, budgetsNever, runs }: CoverageReport): string {
  const faults = Object.keys(budgets).filter((name) => !isBound(name))
  if (faults.length === 0) return 'none allowed'
  const used = faults.flatMap((name) => {
    const { runs: affected, most } = budgets[name]!
    return affected === 0 ? [] : [`${name} in ${withCommas(affected)}${most > 1 ? ` (up to ${most} times)` : ''}`]
  })
  const text = used.length === 0 ? 'none happened' : `${used.join(', ')} of ${withCommas(runs)} runs`
  return neverText(
    text,
    faults.filter((name) => budgetsNever.includes(name)),
  )
}

const endsText = ({ ends }: CoverageReport, { runEnds }: ModelTerms): string =>
  Object.entries(runEnds)
    .map(([end, text]) => [ends[end as keyof typeof ends], text] as const)
    .flatMap(([runs, text]) => (runs === 0 ? [] : [`${withCommas(runs)} ${text}`]))
    .join(', ')

/** Reports the exhausted budgets: behaviours that need more were not tried. */
function notTriedLine({ budgets, runs }: CoverageReport, { atMost }: Style): LabelledLine[] {
  const spent = boundsFirst(Object.keys(budgets).filter((name) => budgets[name]!.spent > 0))
  if (spent.length === 0) return []
  const text = spent.map(
    (name) => `${name} ${atMost} ${budgets[name]!.limit} (spent in ${withCommas(budgets[name]!.spent)})`,
  )
  return [['not tried', `more than ${text.join(', ')} of ${withCommas(runs)} runs`]]
}

function sometimesLine(properties: TargetOutcome['properties']): LabelledLine[] {
  const all = properties.filter((each) => isReachability(each) && !isScript(each))
  if (all.length === 0) return []
  const missed = all.filter(({ verdict }) => verdict !== 'valid').map((property) => `'${propertyTitle(property)}'`)
  const text =
    missed.length === 0 ? `all ${all.length} reached` : `${all.length - missed.length} of ${all.length} reached`
  return [['sometimes', neverText(text, missed)]]
}

/** Wraps with a hanging indent. Neutralises control characters, because names come from models. */
export function wrappedLine([label, text]: LabelledLine, style: Style): string[] {
  const rows = wrapWords(escapeInvisible(text), style.render.width - INDENT - LABEL_WIDTH)
  return rows.map((row, i) => labelled(i === 0 ? label : '', row, style))
}
