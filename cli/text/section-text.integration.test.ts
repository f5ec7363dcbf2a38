/** The report of a file has one line per configuration, and names the handlers that ran in none. */

import { expect, test } from 'vitest'
import { PropertyFindings, Sampler } from '../../explore/index.js'
import { Ledger } from '../../explore/verdicts/ledger/index.js'
import { summariseCheck } from '../../runner/check/summary.js'
import type { TargetOutcome } from '../../runner/check/target-outcome.js'
import { allTargets } from '../../runner/loading/targets.js'
import { CheckReport } from './check-report.js'
import { styleOf } from './style.js'

const everyTarget = await allTargets()

function reported(outcomes: readonly TargetOutcome[]): string {
  const flags = { color: false, quiet: false }
  const context = {
    seed: 1,
    depth: 200,
    runs: 10_000,
    scheduler: 'uniform',
    files: new Map(),
    isByExpectation: true,
    faults: {},
  }
  const targets = outcomes.map(({ target }) => target)
  const groups = [{ targets, isWholeSuite: true }]
  const report = new CheckReport({ groups, isOverview: false }, context, styleOf(flags), flags)
  return report.end(outcomes, summariseCheck(outcomes, context, true))
}

function outcomeOf(config: string, properties: TargetOutcome['properties'] = []): TargetOutcome {
  const target = everyTarget.find((found) => found.name === 'quorum-store' && found.config === config)!
  const findings = new PropertyFindings([])
  findings.add(
    new Sampler(target.protocol, [], { config }).batch({ seed: 1, start: 0, count: 100, depth: 200, open: [] }),
  )
  return {
    target,
    checked: [],
    ledger: new Ledger(),
    budgets: undefined,
    lateRuns: 0,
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
  expect(overview('majority', 'weak')).toContain(' Never ran: replica.receive.repair\n')
  expect(overview('majority', 'majority-read-repair')).not.toContain('Never ran')
})

const level = (name: string, verdict: 'valid' | 'invalid', expected: 'holds' | 'refuted') => ({
  name,
  kind: 'history' as const,
  verdict,
  expected,
  run: 3,
})
const linesOf = (...properties: TargetOutcome['properties']) =>
  reported([outcomeOf('majority', properties), outcomeOf('weak')])

test('summarises levels that are as expected by the strongest that holds', () => {
  const [causal, sequential] = [level('causal', 'valid', 'holds'), level('sequential', 'invalid', 'refuted')]
  const text = linesOf(causal, sequential, level('linearizable', 'invalid', 'refuted'))
  expect(text).toContain('1 property passed (100 runs); 2 violated, expected; consistency: causal, for this workload')
  expect(text).not.toContain("'linearizable'")
})

test('lists levels individually if one is not as expected', () => {
  const text = linesOf(level('causal', 'valid', 'holds'), level('sequential', 'invalid', 'holds'))
  expect(text).toContain("violated: 'sequential'")
  expect(text).not.toContain('consistency:')
})

test('lists a certain violation, even of a lemma, before those that may be inherited', () => {
  const inherited = { from: 'base', status: 'unknown', reason: 'the check ended', compared: 0 } as const
  const undecided = ['a', 'b', 'c', 'd', 'e'].map((name) => ({ ...level(name, 'invalid', 'holds'), inherited }))
  const text = linesOf(...undecided, { ...level('ordered', 'invalid', 'holds'), lemma: true })
  expect(text.match(/violated[^']*'(\w+)'/)?.[1]).toBe('ordered')
})

test('in a suite of many configurations, those with equal passes share a line', () => {
  const property = { name: 'ends', kind: 'eventually', verdict: 'valid', expected: 'holds' }
  const proved = outcomeOf('majority', [property] as never)
  const bounded = outcomeOf('weak', [{ ...property, upTo: { states: 10 } }] as never)
  const rowsOf = (length: number) => reported([bounded, ...Array(length).fill(proved)]).match(/^ {2}\S .*/gm)
  expect(rowsOf(11)).toHaveLength(12)
  expect(rowsOf(12)).toEqual([
    expect.stringMatching(/1 configuration passed \(--verbose lists them\)$/),
    expect.stringMatching(/ 12 configurations proved \(--verbose lists them\)$/),
  ])
})
