/**
 * Every planted bug is caught. explore/exhaustive/explicit/agreement.integration.test.ts finds those with a small exhaustive search,
 * and this file finds the others by random runs.
 */
import { expect, test } from 'vitest'
import { Sampler } from '../../../explore/random/sample/sampler.js'
import { protocolName } from '../../../kernel/index.js'
import { SMALL_SEARCH_STATES } from '../../../test/searches/declared.js'
import { catalogue } from '../../index.js'

const RUNS_MAX = 10_000
const BATCH_RUNS = 20
/** Seeds that reach a protocol's rare bugs early. */
const SEEDS: Readonly<Record<string, number>> = { 'raft-lease': 3, 'kafka-replication': 3 }

const bugs = catalogue.flatMap((suite) =>
  suite.variants
    .filter(({ exhaustive }) => exhaustive.every(({ found }) => found!.distinct > SMALL_SEARCH_STATES))
    .map((bug) => [protocolName(bug.protocol), suite, bug] as const),
)

test.each(bugs)('%s is caught by its property', (_, suite, { protocol, config, caughtBy }) => {
  const property = suite.properties.find(({ name }) => name === caughtBy)!
  const sampler = new Sampler(protocol, [property], { config })
  const request = { seed: SEEDS[protocol.name] ?? 1, count: BATCH_RUNS, depth: 200, open: [caughtBy] }
  let failingRun: number | undefined
  for (let start = 0; start < RUNS_MAX && failingRun === undefined; start += BATCH_RUNS)
    failingRun = sampler.batch({ ...request, start }).findings[0]?.run
  expect(failingRun).toBeDefined()
})
