/** The lines of a `check` report that describe guided search. */
import type { GuidedOutput } from '../../runner/check/guided/index.js'
import type { CheckContext, TargetOutcome } from '../../runner/check/index.js'
import { guidedCommand } from '../../runner/check/wording/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { count, withCommas } from '../../traces/render/index.js'

/**
 * Returns a summary, the growth of coverage with `--fuzz`, and a command that repeats a finding, all without labels.
 */
export function guidedLines(outcome: TargetOutcome, context: CheckContext): string[] {
  const { guided, properties, target } = outcome
  if (guided === undefined) return []
  if (guided.end === 'skipped') return context.guided?.isRequested ? ['skipped: the result was already decided'] : []
  const violated = properties.filter((property) => property.guided !== undefined && property.verdict === 'invalid')
  // Prefer a violation that decides the check.
  const first =
    violated.find(({ expected }) => expected === (target.caughtBy === null ? 'holds' : 'refuted')) ?? violated[0]
  const again = first?.guided && `find it again: ${guidedCommand(target, first.name, first.guided, context)}`
  return [summaryText(guided), ...growthTable(guided), ...(again === undefined ? [] : [again])]
}

/** Which search found a violation matters only to a reader who has asked for that search, or for every detail. */
export const isGuidedNotable = ({ guided, properties }: TargetOutcome, context: CheckContext): boolean =>
  guided?.growth !== undefined ||
  guided?.end === 'stopped' ||
  ((isVerbose() || context.guided?.isRequested === true) &&
    properties.some((property) => property.guided !== undefined && property.verdict === 'invalid'))

function summaryText({ steps, rollouts, searches, cells, reason }: GuidedOutput): string {
  if (steps === 0 && reason !== undefined) return `not begun: ${reason}`
  const work = `${count(steps, 'step')} in ${count(rollouts, 'rollout')}`
  const split = searches > 1 ? ` of ${withCommas(searches)} searches` : ''
  const coverage = `${cells.estimate ? 'about ' : ''}${count(cells.distinct, 'coverage cell')}`
  return `${work}${split}, ${coverage}${reason === undefined ? '' : `; stopped early: ${reason}`}`
}

function growthTable({ growth }: GuidedOutput): string[] {
  if (growth === undefined) return []
  const rows = growth.map(({ seconds, steps, cells }, i) => [
    `${seconds.toFixed(1)} s`,
    withCommas(steps),
    withCommas(cells),
    `+${withCommas(Math.max(0, cells - (growth[i - 1]?.cells ?? 0)))}`,
  ])
  return [['time', 'steps', 'cells', 'new'], ...rows].map((row) => row.map((cell) => cell.padStart(13)).join(''))
}
