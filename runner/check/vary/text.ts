/** Sentences on generated scenarios, shared by the command line and the Vitest adapter. */
import type { ScenarioSummary } from '../../../explore/vary/index.js'
import { formatWarning } from '../../../kernel/guards/index.js'
import { count, withCommas } from '../../../traces/render/index.js'
import type { ScenarioFailure } from './scenarios.js'

/** `100 scenarios: 61 passed, 30 with expected violations, 9 rejected`. */
export function scenarioCountsText({ counts }: ScenarioSummary): string {
  const parts = [
    [counts.passed, 'passed'],
    [counts.refuted, 'with expected violations'],
    [counts.undeclared, 'with violations that have no expectation'],
    [counts.vacuous, 'vacuous'],
    [counts.rejected, 'rejected'],
    [counts.failed, 'failed'],
  ] as const
  const listed = parts.filter(([total]) => total > 0).map(([total, label]) => `${withCommas(total)} ${label}`)
  return `${count(counts.generated, 'scenario')}${listed.length === 0 ? '' : `: ${listed.join(', ')}`}`
}

export function scenarioFailureText({ index, shrinks, result, outcome }: ScenarioFailure): string {
  // A counterexample says more than the message of its exception.
  const error = outcome === undefined ? result.error : undefined
  const shrunk = shrinks === 0 ? '' : `, and was shrunk in ${count(shrinks, 'step')}`
  return `Scenario ${index} failed${shrunk}${error === undefined ? '.' : `: ${error}`}`
}

export const scenarioWarningLines = (name: string, { warnings = [], unexercised = [] }: ScenarioSummary): string[] => [
  ...warnings.map(formatWarning),
  ...unexercised.map(({ message }) => `warning: ${name} (generated scenarios): ${message}`),
]
