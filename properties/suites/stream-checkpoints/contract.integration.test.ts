/** The contract needs no lemma to catch the planted bugs. */
import { expect, test } from 'vitest'
import { Sampler } from '../../../explore/random/sample/sampler.js'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { propertiesFor } from '../../kinds/suite.js'
import { streamCheckpointsSuite as suite } from './suite.js'

const RUNS_MAX = 10_000
const BATCH_RUNS = 20

test.each(suite.variants.map((bug) => [bug.protocol.variant, bug] as const))('%s breaks the contract', (_, bug) => {
  const contract = propertiesFor(suite, bug.config).filter((each) => !each.lemma && isSafety(each))
  const sampler = new Sampler(bug.protocol, contract, { config: bug.config })
  const request = { seed: 1, count: BATCH_RUNS, depth: 200, open: contract.map(({ name }) => name) }
  let isViolated = false
  for (let start = 0; start < RUNS_MAX && !isViolated; start += BATCH_RUNS)
    isViolated = sampler.batch({ ...request, start }).findings.some(({ run }) => run !== undefined)
  expect(isViolated).toBe(true)
})
