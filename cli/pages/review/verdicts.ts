/** The sections of a review page that give the verdicts of one suite, how far they reach, and what they assume. */
import {
  type CheckContext,
  type CheckedProperty,
  checkAssumptions,
  isPassCutShort,
  isUnstarted,
  type TargetOutcome,
} from '../../../runner/check/index.js'
import { assumptionPhrases, progressGapTexts } from '../../../runner/check/wording/index.js'
import { configName, expectedViolationReason } from '../../../runner/loading/index.js'
import { contractFirst, outcomeIn } from '../../../runner/summary/index.js'
import { propertyTitle } from '../../../traces/index.js'
import { checkVerdictText } from '../../text/check-text.js'
import { missingViolationText } from '../../text/expectations.js'
import { targetExtent, uncheckedSettings } from '../../text/scope-text.js'
import { styleOf } from '../../text/style.js'
import { ROW_ORDER } from '../../text/verdict-rows.js'
import { bullets, plainText, textTable } from './markdown.js'

const MARKS = { valid: '✓', invalid: '✗', unknown: '?' } as const

export const configLabel = ({ target, world }: TargetOutcome): string =>
  `${configName(target)}${world === undefined ? '' : ' (generated)'}`

function resultText(outcome: TargetOutcome, property: CheckedProperty): string {
  if (isPassCutShort(outcome, property)) return '? cut short'
  // Each row must stand by itself, whereas the terminal gives a shared reason only once.
  const reason = property.verdict === 'invalid' ? expectedViolationReason(outcome.target, property) : undefined
  const text = checkVerdictText(property, outcome, { explained: [], ...(reason !== undefined && { reason }) })
  const missing = missingViolationText(property, outcome)
  return `${MARKS[missing === '' ? property.verdict : 'invalid']} ${text}${reason ? `: ${reason}` : missing}`
}

/** One row for each result of a property. The properties that need attention come first. */
export function verdictTable(outcomes: readonly TargetOutcome[]): string {
  const cases = outcomes
    .filter((each) => !isUnstarted(each))
    .flatMap((outcome) => outcome.properties.map((property) => ({ outcome, property })))
    .map((each) => ({ ...each, rank: ROW_ORDER[outcomeIn(each.outcome.target, each.property)] }))
    .sort((a, b) => a.rank - b.rank || contractFirst(a.property, b.property))
  const rows = [...Map.groupBy(cases, ({ property }) => property.name).values()].flatMap((own) => {
    const { property } = own[0]!
    const byResult = Map.groupBy(own, (each) => resultText(each.outcome, each.property))
    return [...byResult].map(([result, some]) => [
      propertyTitle(property),
      property.lemma ? `${property.kind}, lemma` : property.kind,
      result,
      outcomes.length > 1 && some.length === outcomes.length
        ? `all ${outcomes.length}`
        : some.map(({ outcome }) => configLabel(outcome)).join(', '),
    ])
  })
  return textTable(['property', 'kind', 'result', 'configurations'], rows)
}

/** A row for each configuration that was checked, and then what all of them leave out. */
export function scopeBlocks(outcomes: readonly TargetOutcome[], context: CheckContext): string[] {
  const style = styleOf({ color: false })
  const joined = (texts: readonly string[]): string =>
    texts.flatMap((text) => (text === '' ? [] : text.replace(/\.$/, ''))).join('; ')
  const started = outcomes.filter((each) => !isUnstarted(each))
  if (started.length === 0) return ['Nothing was checked.']
  const rows = started.map((outcome) => {
    const { scope, checked, notChecked } = targetExtent(outcome, context, style, false)
    return [configLabel(outcome), joined(scope), joined(checked), joined(notChecked)]
  })
  const gaps = joined([...uncheckedSettings(started, context).map(({ what }) => what), ...progressGapTexts(started)])
  const hasFaultTable = started.some(({ tolerance }) => tolerance?.faults !== undefined)
  const unstarted = outcomes.filter(isUnstarted).map(configLabel)
  return [
    textTable(['configuration', 'scope', 'checked', 'not checked'], rows),
    gaps && plainText(`Not checked${hasFaultTable ? ', except in the table of faults' : ''}: ${gaps}.`),
    unstarted.length === 0 ? '' : plainText(`The check ended before it reached ${unstarted.join(', ')}.`),
  ]
}

/** Waivers and accepted anomalies have a section of their own. */
export function assumptionList(outcomes: readonly TargetOutcome[]): string {
  const started = outcomes.filter((each) => !isUnstarted(each))
  const stated = started.flatMap((outcome) => {
    const assumptions = checkAssumptions(outcome).filter(({ kind }) => kind !== 'waived' && kind !== 'accepted')
    return assumptionPhrases([assumptions]).map((phrase) => ({ phrase, config: configLabel(outcome) }))
  })
  return bullets(
    [...Map.groupBy(stated, ({ phrase }) => phrase)].map(([phrase, some]) =>
      some.length === started.length ? phrase : `${phrase} (in ${some.map(({ config }) => config).join(', ')})`,
    ),
  )
}
