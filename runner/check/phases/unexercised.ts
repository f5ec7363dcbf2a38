/**
 * Finds what the target declared and never exercised, such as a fault that never occurred, and withdraws the passes
 * that this makes vacuous.
 *
 * It reads what occurred in the runs, in the searches (`searched`, `livenessActivity` and `furtherBudgets` of the evidence, and the
 * refined actions of `laterSearches`) and in the counterexamples. It adds an `unexercised` fact for each pass that it withdraws, and notes the
 * whole list for the report. It also removes from `evidence.checked` the properties that turn out to be unsupported,
 * and the lemmas that are reported as remarks instead.
 *
 * It stands after the searches, because any of them may still exercise something, and a fact cannot be taken back.
 */

import { mergeActivities } from '../../../explore/judging/coverage/index.js'
import { mergeRefinementActivities } from '../../../explore/judging/steps/index.js'
import { factsOfUnexercised } from '../../../explore/verdicts/ledger/index.js'
import {
  excludedProperties,
  findUnexercised,
  isPass,
  type ObservedActivity,
  outgrownLemmas,
  unsupportedProperties,
  waivedLemmas,
} from '../../../explore/verdicts/unexercised/index.js'
import { eventDefinitionOf, isMessageEvent } from '../../../kernel/base/events/index.js'
import { isScript } from '../../../kernel/base/property-kinds/index.js'
import { wireTarget } from '../../loading/wire-target.js'
import type { SharedPhase, SharedState } from '../check-state.js'
import { hasUnexpectedViolation } from '../goal.js'
import type { TargetOutcome } from '../target-outcome.js'
import { untranslatedProperties } from '../unsupported.js'

export const listUnexercised: SharedPhase = {
  isMandatory: true,
  run(state) {
    const { target, evidence, ledger, unsupported } = state
    if (ledger.error === undefined && evidence.budgets !== undefined) {
      const { checked, unexercised } = unexercisedSoFar(state)
      evidence.checked = evidence.checked.filter(({ name }) => checked.some((each) => each.name === name))
      state.note({ unexercised })
      ledger.add(...factsOfUnexercised(checked, unexercised))
    } else if (unsupported.length > 0)
      state.note({ unexercised: unsupportedProperties(target.suite, unsupported, state.assessment().properties) })
  },
}

/** Whether the phase would withdraw a pass if the check ended now. A check that could end early goes on in that case. */
export function withdrawsPass(state: SharedState): boolean {
  const { checked, unexercised } = unexercisedSoFar(state)
  return factsOfUnexercised(checked, unexercised).length > 0
}

/**
 * Returns the list, and in `checked` the verdicts that remain. Those lack the properties that turn out to be
 * unsupported, and the lemmas that have become remarks.
 */
function unexercisedSoFar(state: SharedState) {
  const assessment = state.outcome()
  const { target, ledger, diagnostics } = assessment
  const { omitted = [] } = state.inputs
  const properties = assessment.properties.filter((each) => !isScript(each))
  const untranslated = untranslatedProperties(target, properties, diagnostics?.facts ?? [])
  const unsupported = [...state.unsupported, ...untranslated]
  const checked = properties.filter(({ name }) => !untranslated.some(({ property }) => property.name === name))
  const unreachable = assessment.properties.flatMap((each) =>
    each.verdict === 'invalid' && each.expected !== 'refuted' && ledger.isUnreachable(each) ? each.name : [],
  )
  const outgrown = target.caughtBy === null ? outgrownLemmas(target.suite, checked, unreachable) : []
  const { config, workload, faults } = wireTarget(target, state.plan.faults)
  const options = { config, ...(faults && { faults }), ...(workload && { workload }) }
  return {
    checked: [
      ...checked.filter(({ name }) => !outgrown.some(({ names }) => names.includes(name))),
      ...assessment.properties.filter(isScript),
    ],
    unexercised: [
      ...findUnexercised(target.protocol, options, observationsOf(assessment)),
      ...unsupportedProperties(target.suite, unsupported, checked),
      ...excludedProperties(target, [...checked, ...omitted, ...unsupported.map(({ property }) => property)]),
      ...outgrown,
      ...waivedLemmas(target.suite),
    ],
  }
}

/** Returns `undefined` unless the work went far enough for an absence to mean anything. */
function observationsOf(assessment: TargetOutcome): ObservedActivity | undefined {
  const { properties, counterexamples, ledger, checked, searched, runs, coverage, furtherBudgets = [] } = assessment
  // Only searches of the configuration itself count: a restriction has other operations and budgets.
  const seen = mergeActivities([assessment.activity, assessment.livenessActivity, searched?.requested.activity])
  const isComplete = checked.some(({ name }) => ledger.about(name).searched?.end === 'complete')
  // A check that was interrupted, or stopped at its first violation, had no chance to exercise everything.
  const hasPass = properties.some((each) => !isScript(each) && (isPass(each) || each.cause === 'vacuous'))
  if (seen === undefined || !(isComplete || hasPass)) return undefined
  // A counterexample may come from a phase that records nothing else, such as a saved failure.
  const violations = [...counterexamples.values()].filter(({ property }) => !isScript(property))
  const events = violations.flatMap(({ steps }) => steps.map(({ event }) => event))
  const spent = events.flatMap((event) => eventDefinitionOf(event)?.spends ?? [])
  const budgets = [...new Set([...seen.budgets, ...furtherBudgets, ...spent])]
  const mapped = [seen, ...(assessment.laterSearches ?? [])].flatMap((each) => each.refinements ?? [])
  const refinements = mergeRefinementActivities(mapped)
  const activity = { ...seen, budgets, refinements, hasMessages: seen.hasMessages || events.some(isMessageEvent) }
  const truncatedRuns = coverage?.ends.depth ?? 0
  return { activity, isComplete, runs, truncatedRuns, hasViolation: hasUnexpectedViolation(properties) }
}
