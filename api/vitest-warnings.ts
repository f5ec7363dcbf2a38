/** The warnings and notes that follow the last test of a suite. */
import { checkAssumptions, summariseCheck, type TargetOutcome, uncountedFailuresOf } from '../runner/check/index.js'
import {
  assumptionPhrases,
  failedWorldText,
  programProofNotes,
  progressGapTexts,
  undecidedInWorldsTexts,
  warningLines,
} from '../runner/check/wording/index.js'
import { configName } from '../runner/loading/index.js'
import { effectNotes, narrowsCheck, skippedDeadlinesTexts, unreachedConstantsTexts } from '../runner/summary/index.js'
import { findTitle } from '../traces/index.js'
import type { SuiteChecks } from './vitest-checks.js'

export function closingLines(checks: SuiteChecks): string[] {
  const { outcomes, separateWorlds = {}, settings } = checks
  const warnings = [
    ...[...outcomes, separateWorlds].flatMap(uncountedFailuresOf).map(failedWorldText),
    ...outcomes.flatMap(pendingTimerWarnings),
    ...effectWarnings(checks),
  ]
  // The check of one configuration cannot tell whether another, or a world, reaches a constant.
  const constants = unreachedConstantsTexts(checks.hasSharedCheck ? outcomes : [{ worlds: separateWorlds.worlds }])
  const undecided = [...outcomes, separateWorlds].flatMap(({ worlds }) =>
    undecidedInWorldsTexts(checks.suite.properties, worlds),
  )
  const configs = outcomes.filter(({ target }) => target.caughtBy === null)
  return [
    ...warningLines(outcomes, settings.verbose === true),
    ...programProofNotes(outcomes),
    ...statedAssumptionNotes(configs),
    ...[...skippedDeadlinesTexts(outcomes), ...undecided, ...constants, ...progressGapTexts(configs)].map(
      (text) => `note: not checked: ${text}`,
    ),
    ...warnings.map((text) => `warning: ${text}`),
  ]
}

/** A passing test says nothing of its scope, so an assumption that may hide a bug would otherwise go unnoticed. */
function statedAssumptionNotes(configs: readonly TargetOutcome[]): string[] {
  const phrases = assumptionPhrases(configs.map((outcome) => checkAssumptions(outcome).filter(narrowsCheck)))
  return phrases.length === 0 ? [] : [`note: assumes: ${phrases.join('; ')}`]
}

/** The test of a script that must be impossible passes silently, although a timer may be all that the story waits for. */
const pendingTimerWarnings = ({ target, properties }: TargetOutcome): string[] =>
  properties.flatMap(({ name, expected, reason, pendingTimers }) =>
    expected === 'refuted' && pendingTimers !== undefined
      ? `${configName(target)}: '${findTitle(target.suite.properties, name)}': ${reason}`
      : [],
  )

/** Says so if the tests of a variant or an edited copy have tested only its base. */
function effectWarnings({ outcomes, failuresBeyond, separateWorlds, varied, settings }: SuiteChecks): string[] {
  const hasFailedBeyond = failuresBeyond.length > 0 || separateWorlds?.failedWorld !== undefined
  if (hasFailedBeyond || [...outcomes, separateWorlds].some((each) => each?.worlds?.hasDiffered)) return []
  const checked = summariseCheck(outcomes, { isByExpectation: true, groups: [] }, true)
  const summaries = [checked, ...(varied ? [varied.summary] : [])].filter(({ evidence }) => evidence.length > 0)
  const isUntested = summaries.every(({ effects }) => effects.some(({ difference }) => difference !== 'steps'))
  const last = summaries.at(-1)
  if (last === undefined || !isUntested) return []
  return effectNotes(
    { ...last, ...(settings.quick && { isQuick: true }) },
    { quick: 'the option quick', vary: 'the option vary' },
  )
}
