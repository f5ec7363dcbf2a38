/** Raft: the paper's guarantees hold, every planted bug is caught, and nothing is vacuous. */

import { expect, test } from 'vitest'
import { testSuite } from '../../../api/vitest.js'
import { targetOf } from '../../../test/cli/contract.js'
import { folder, quickly } from '../../../test/cli/run.js'
import { tries } from '../../../test/harness/thorough.js'
import { raftSuite } from './suite.js'

testSuite({ ...raftSuite, variants: [] }, { runs: tries(310, 5_000) })

/** The rarest bug takes about 1,500 runs on average, and a check ends once it has caught its bug. */
const RUNS_ONLY = ['--runs', '20000', '--states', '0', '--guided', '0']
const bugs = raftSuite.variants.map(({ protocol, caughtBy }) => [protocol.variant!, caughtBy] as const)

test.each(bugs)("%s is caught by '%s'", async (variant, property) => {
  const flags = ['--property', property, ...RUNS_ONLY, '--workers', '1', '--no-database', '--json']
  const target = targetOf(await quickly(['check', `raft/${variant}`, ...flags], { cwd: folder() }))
  expect(target).toMatchObject({ verdict: 'invalid', asExpected: true, counterexample: { property } })
})
