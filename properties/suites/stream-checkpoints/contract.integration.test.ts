/** The contract needs no lemma to catch the planted bugs. */
import { expect, test } from 'vitest'
import { sample } from '../../../test/sampling.js'
import { allArrive, noSurplus } from './results.js'
import { streamCheckpointsSuite as suite } from './suite.js'

const CAUGHT_BY: Readonly<Record<string, string>> = {
  'no-alignment': noSurplus.name,
  'local-disk': allArrive.name,
  'commits-at-barrier': noSurplus.name,
  'forgets-pending': allArrive.name,
  'mixes-checkpoints': allArrive.name,
  'ignores-failed-precommit': allArrive.name,
}

test.each(suite.variants.map((bug) => [bug.protocol.variant!, bug] as const))('%s breaks the contract', (name, bug) => {
  const contract = { ...suite, properties: suite.properties.filter(({ lemma }) => !lemma) }
  const { found } = sample(contract, { config: bug.config, runs: 5_000, until: CAUGHT_BY[name] }, bug.protocol)
  expect([...found.keys()]).toContain(CAUGHT_BY[name])
})
