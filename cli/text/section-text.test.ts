/** The overview reports the handlers that ran in no configuration, and the limits of the check. */

import { expect, test } from 'vitest'
import { PropertyFindings, Sampler } from '../../explore/index.js'
import { summariseCheck } from '../../runner/check/summary.js'
import type { TargetOutcome } from '../../runner/check/target-outcome.js'
import { allTargets } from '../../runner/loading/targets.js'
import { CheckReport } from './check-report.js'
import { styleOf } from './style.js'

const everyTarget = await allTargets()

/** Returns the full text of an overview. */
function reported(outcomes: readonly TargetOutcome[]): string {
  const flags = { color: false, quiet: true }
  const context = { seed: 1, depth: 200, runs: 10_000, scheduler: 'uniform', files: new Map(), isByExpectation: true }
  const targets = outcomes.map(({ target }) => target)
  const groups = [{ targets, isWholeSuite: true }]
  const report = new CheckReport({ groups, isOverview: true }, context, styleOf(flags), flags)
  return (
    outcomes.map((outcome) => report.next(outcome)).join('') + report.end(summariseCheck(outcomes, context, true), 0)
  )
}

function outcomeOf(config: string, properties: TargetOutcome['properties'] = []): TargetOutcome {
  const target = everyTarget.find((found) => found.name === 'quorum-store' && found.config === config)!
  const findings = new PropertyFindings([])
  findings.add(
    new Sampler(target.protocol, [], { config }).batch({ seed: 1, start: 0, count: 100, depth: 200, open: [] }),
  )
  return {
    target,
    budgets: undefined,
    verdict: 'valid',
    asExpected: true,
    runs: findings.runs,
    steps: findings.steps,
    stepsMax: 150_000,
    coverage: findings.coverage.report,
    seconds: 0,
    memoHitRate: 0,
    properties,
    counterexamples: new Map(),
    interrupted: undefined,
  }
}

const overview = (...configs: string[]): string => reported(configs.map((config) => outcomeOf(config)))

test('reports a handler as never run only if no configuration ran it', () => {
  expect(overview('majority')).toContain('\n  never ran: replica.receive.repair\n')
  expect(overview('majority', 'majority-read-repair')).not.toContain('never ran')
})

test('reports both the run limit and the step limit', () => {
  expect(overview('majority')).toContain(
    'scheduler uniform · per configuration up to 10,000 runs, or 150,000 steps where no bug is planted · depth ≤ 200',
  )
})

const level = (name: string, verdict: 'valid' | 'invalid', expected: 'holds' | 'refuted') => ({
  name,
  kind: 'history' as const,
  verdict,
  expected,
  run: 3,
})
const linesOf = (...properties: TargetOutcome['properties']) => reported([outcomeOf('majority', properties)])

test('summarises levels that are as expected by the strongest that holds', () => {
  const [causal, sequential] = [level('causal', 'valid', 'holds'), level('sequential', 'invalid', 'refuted')]
  const text = linesOf(causal, sequential, level('linearizable', 'invalid', 'refuted'))
  expect(text).toContain('strongest consistency causal, as expected')
  expect(text).not.toContain("'linearizable'")
})

test('lists levels individually if one is not as expected', () => {
  const text = linesOf(level('causal', 'valid', 'holds'), level('sequential', 'invalid', 'holds'))
  expect(text).toContain("'sequential' VIOLATED")
  expect(text).not.toContain('strongest consistency')
})
