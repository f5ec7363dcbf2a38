/** Applies the shipped remedies to every violation that the catalogue expects in a named configuration. */
import { describe, expect, test } from 'vitest'
import { advise, DEFAULT_RECHECK, Rechecker, type RemedyAdvice } from '../../../explore/analyses/advice/index.js'
import { listRemedies } from '../../../explore/vary/config-patches.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { isThorough } from '../../../test/harness/thorough.js'
import { findCounterexample } from '../../../test/suites/remedies.js'
import { catalogue } from '../../index.js'
import { type AnyProperty, expectationOf, propertiesFor, type Suite } from '../../kinds/index.js'

/** Lowers only the minimum for remedies that the suite predicts to work. Each recheck still scales to its violation. */
const OPTIONS = isThorough ? {} : { budget: { ...DEFAULT_RECHECK, confirming: { runs: 300, states: 3_000 } } }

const listRefuted = (suite: Suite, config: string): AnyProperty[] =>
  propertiesFor(suite, config).filter((property) => expectationOf(property, config) === 'refuted')

const cache = new Map<string, ReadonlyMap<string, RemedyAdvice>>()

function adviseOn(suite: Suite, config: string): ReadonlyMap<string, RemedyAdvice> {
  const key = `${suite.protocol.name} ${config}`
  if (cache.has(key)) return cache.get(key)!
  const refuted = listRefuted(suite, config)
  const rechecker = new Rechecker(suite, { config }, refuted, OPTIONS)
  const results = new Map<string, RemedyAdvice>()
  for (const property of refuted) {
    const trace = findCounterexample(suite, config, property)
    expect(trace.property.name).toBe(property.name)
    const advice = advise(rechecker, property, trace)!
    results.set(property.name, advice)
    // The advisor stops at the first fix. The remaining remedies must at least be valid, and keep the scenario.
    for (const remedy of listRemedies(property, rechecker.config))
      expect(rechecker.apply(remedy), property.name).not.toHaveProperty('outcome')
  }
  cache.set(key, results)
  return results
}

const failing = catalogue.flatMap((suite) =>
  Object.keys(suite.protocol.definition.configs)
    .filter((config) => listRefuted(suite, config).length > 0)
    .map((config) => [suite.protocol.name, config, suite] as const),
)

splitCases(failing, oneIn(6), (cases) => {
  test.each(cases)('%s %s: each violation has a verified fix or a stated limitation', (_, config, suite) => {
    for (const [name, { text }] of adviseOn(suite, config))
      expect.soft(text, name).toMatch(/^Set .* Rechecked |^No known setting fixes this: /)
  })
})

describe('violations that the obvious remedy does not fix', () => {
  const find = (protocol: string, config: string, property: string): RemedyAdvice =>
    adviseOn(catalogue.find((suite) => suite.protocol.name === protocol)!, config).get(property)!

  test.each([
    ['replica-set', 'w1', 'monotonic-reads', ['violated']],
    ['streaming-replication', 'restart', 'linearizable', ['violated']],
    ['standby-reads', 'synchronous-reads', 'monotonic-reads', ['violated']],
    ['sentinel-failover', 'fenced-storage', 'one master at a time accepts writes', []],
  ])('%s %s has no fix for %s', (protocol, config, property, outcomes) => {
    const { status, rejected } = find(protocol, config, property)
    expect([status, rejected.map(({ outcome }) => outcome)]).toEqual(['none', outcomes])
  })

  test.each([
    ['watermarks', 'idle-partition', 'a window closes once the stream has moved past it', { idleness: true }],
    ['standby-conflicts', 'defaults', 'no query is cancelled', { feedback: true }],
    ['shuffle-recovery', 'machine-lost', 'a finished stage is not computed again', { checkpoint: true }],
    ['wallet', 'linearizable-slow-answer', 'nobody tops up twice', { key: 'of the wish' }],
    [
      'replication-lag',
      'skewed-clock',
      'a standby that has replayed everything shows no lag',
      { metric: 'primary-lsn' },
    ],
  ])('%s %s restores "%s" with %j', (protocol, config, property, patch) => {
    expect(find(protocol, config, property).remedy?.patch).toEqual(patch)
  })
})
