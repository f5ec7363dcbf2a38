import { expect, test } from 'vitest'
import { lastCommitterWins, readsCommitted } from '../../../models/snapshot-isolation/index.js'
import { brokenPromises } from '../../../test/suites/contract-alone.js'
import { describeSuite } from '../../../test/suites/sampling.js'
import { snapshotIsolationSuite } from './suite.js'

describeSuite(snapshotIsolationSuite, 500)

test.each([
  ['counter', lastCommitterWins],
  ['transfer', readsCommitted],
])('in %s, the contract alone catches the bug that a lemma explains', (config, bug) => {
  expect(brokenPromises(snapshotIsolationSuite, bug, config)).toContain('snapshot-isolation')
})
