/** What the report of `exhaust` says if the change of a variant or an edited copy took no effect in a scope. */
import { type CheckedSetting, commandForTarget, type NextStep } from '../../runner/check/wording/index.js'
import type { ExhaustContext, ExhaustOutcome } from '../../runner/exhaust/index.js'
import { configName } from '../../runner/loading/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import type { Style } from './style.js'
import { wrapped } from './wrap.js'

/** The paragraph between the reports of the two searches. */
export function secondSearchText(
  first: ExhaustOutcome,
  second: ExhaustOutcome,
  { testsRepair, isRequired }: ExhaustContext,
  style: Style,
): string {
  const [missed, changed] = [configName(first.target), configName(second.target)]
  if (isRequired) return `The suite requires a proof of ${escapeInvisible(changed)}.\n`
  const text = testsRepair
    ? `In ${missed}, the base keeps the repaired property too. It is expected to violate it in ${changed}, so that scope decides the result.`
    : `In ${missed}, no step was seen to differ from the base, ${first.changeEffect!.base}. The change takes effect in ${changed}, so that scope decides the result.`
  return `${wrapped(escapeInvisible(text), style, 0).join('\n')}\n`
}

/** The complete searches before one that the suite requires. Their configurations need no further command. */
export function provedEarlier({ isRequired, firstSearch }: ExhaustContext): CheckedSetting[] {
  if (!isRequired || firstSearch === undefined) return []
  const { target, report } = firstSearch.outcome
  // A declared search with lower budgets has covered only a part of its configuration.
  const isWhole = report?.end === 'complete' && target.exhaustive?.faults === undefined
  const own = isWhole ? [{ target, budgets: report.budgets, activity: report.activity }] : []
  return [...own, ...provedEarlier(firstSearch.context)]
}

/** The command that tests the change, if a place is known in which it takes effect. */
export function stepsToChange(outcome: ExhaustOutcome, context: ExhaustContext): NextStep[] {
  const command = commandForChange(outcome, context)
  return command === undefined ? [] : [{ purpose: 'test the change', command }]
}

/** A configuration that `exhaust` has left untested is large or has expected violations, and `check` copes with both. */
function commandForChange(
  { target, untestedChange: place }: ExhaustOutcome,
  { effectiveScope, faults }: ExhaustContext,
): string | undefined {
  if (place?.type === 'world' || place?.type === 'raised-bounds')
    return `${commandForTarget('check', target)} --expected`
  const config = place?.type === 'config' ? place.config : effectiveScope
  if (config === undefined) return undefined
  return place !== undefined && Object.hasOwn(target.protocol.definition.configs, config)
    ? `${commandForTarget('check', target, { config, faults })} --expected`
    : commandForTarget('exhaust', target, { config, faults })
}
