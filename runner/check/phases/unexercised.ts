/** Finds what the target declared and never exercised, and withdraws the passes that this makes vacuous. */

import { mergeActivities } from '../../../explore/judging/coverage/index.js'
import { factsOfUnexercised } from '../../../explore/verdicts/ledger/index.js'
import { unsupportedProperties } from '../../../explore/verdicts/unexercised/index.js'
import { eventDefinitionOf, isMessageEvent } from '../../../kernel/base/events/index.js'
import { isScript } from '../../../kernel/base/property-kinds/index.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { unexercisedBy } from '../unexercised.js'

export const listUnexercised: CheckPhase = {
  isMandatory: true,
  run(state) {
    const { work, ledger, unsupported } = state
    if (ledger.error === undefined && work.budgets !== undefined) {
      const { checked, unexercised } = unexercisedSoFar(state)
      work.checked = work.checked.filter(({ name }) => checked.some((each) => each.name === name))
      work.unexercised = unexercised
      ledger.add(...factsOfUnexercised(checked, unexercised))
    } else if (unsupported.length > 0)
      work.unexercised = unsupportedProperties(work.target.suite, unsupported, state.outcome().properties)
  },
}

export function withdrawsPass(state: CheckState): boolean {
  const { checked, unexercised } = unexercisedSoFar(state)
  return factsOfUnexercised(checked, unexercised).length > 0
}

function unexercisedSoFar(state: CheckState) {
  const { work, ledger, runs, unsupported, plan } = state
  const outcome = state.outcome()
  // Only searches of the configuration itself count: a restriction has other operations and budgets.
  const activity = mergeActivities([runs.activity, work.livenessActivity, work.searched?.requested.activity])
  // A counterexample may come from a phase that records nothing else, such as a saved failure.
  const violations = [...outcome.counterexamples.values()].filter(({ property }) => !isScript(property))
  const events = violations.flatMap(({ steps }) => steps.map(({ event }) => event))
  const further = [...(work.furtherBudgets ?? []), ...events.flatMap((event) => eventDefinitionOf(event)?.spends ?? [])]
  return unexercisedBy({ ...outcome, unsupported }, plan.faults, {
    activity: activity && {
      ...activity,
      budgets: [...new Set([...activity.budgets, ...further])],
      hasMessages: activity.hasMessages || events.some(isMessageEvent),
    },
    facts: outcome.diagnostics?.facts,
    isComplete: work.checked.some(({ name }) => ledger.about(name).searched?.end === 'complete'),
    runs: runs.runs,
    truncatedRuns: outcome.coverage?.ends.depth ?? 0,
  })
}
