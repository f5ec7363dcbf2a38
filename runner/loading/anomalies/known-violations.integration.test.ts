import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { systemCalled } from '../cited-systems.js'
import { expected, namedTarget } from '../targets.js'
import { protocolUsuallyCalled } from '../usual-names.js'
import { findAnomaly } from './known-violations.js'
import { LISTED_ANOMALIES } from './table.js'

const checksOf = (name: string) => findAnomaly(name, catalogue)!.checks

/** What `check` would select with these arguments. */
function targetOf([word, , config, , property]: readonly string[]) {
  return namedTarget(word!, 'check', config === undefined ? {} : { config, property: property! })
}

test.each([
  ['Stale Reads', 'stale-read'],
  ['read_stale', 'stale-read'],
  ['SplitBrain', 'split-brain'],
  ['brain split', 'split-brain'],
  ['lost updates', 'lost-update'],
  ['dual write problem', 'dual-write'],
  ['data losses', 'data-loss'],
  ['writes lost', 'data-loss'],
  ['DUPLICATES', 'duplicate'],
  ['skew write', 'write-skew'],
  ['skew read', 'read-skew'],
  ['serialisability', 'serializable'],
  ['causal consistency', 'causal'],
])('%s names %s', (query, name) => {
  expect(findAnomaly(query, catalogue)?.name).toBe(name)
})

test.each(['', '--', 'anomaly', 'read', 'skew', 'crash', 'stale brain'])('"%s" names no anomaly', (query) => {
  expect(findAnomaly(query, catalogue)).toBeUndefined()
})

test.each(LISTED_ANOMALIES)('the names of $name mean nothing else', ({ name, aliases }) => {
  const shipped = catalogue.flatMap(({ protocol, variants }) => [
    protocol.name,
    ...variants.map((bug) => bug.protocol.variant),
  ])
  for (const word of [name, ...aliases]) {
    expect(findAnomaly(word, [])?.name, word).toBe(name)
    expect(shipped).not.toContain(word)
    expect(systemCalled(word) ?? protocolUsuallyCalled(word), word).toBeUndefined()
  }
})

// The catalogue's own tests find a counterexample for each planted bug, and each violation that a configuration requires.
test.each(LISTED_ANOMALIES)('each check of $name selects a violation that its suite requires', async (anomaly) => {
  const checks = checksOf(anomaly.name)
  expect(checks).toHaveLength(anomaly.checks.length)
  for (const { args } of checks) {
    const target = await targetOf(args)
    const outcomes = target.properties.map((each) => expected(target, each))
    expect(outcomes, args.join(' ')).toContain('refuted')
  }
})
