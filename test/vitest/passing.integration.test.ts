/** `faultline/vitest` on passing suites. Failures and their messages are tested from outside, in test/package. */
import { expect, test } from 'vitest'
import { testSuite } from '../../api/vitest.js'
import { machineSpecs } from '../../properties/index.js'
import { twoPhaseCommitSuite } from '../../properties/suites/two-phase-commit/suite.js'
import { countingSuite } from './counting.js'

testSuite(twoPhaseCommitSuite, { runs: 500 })

// A plain machine.
testSuite(machineSpecs.find(({ machine }) => machine.name === 'specs/transaction-commit')!, { runs: 200 })

// This would take days unless sampling stops once every property is decided.
testSuite(countingSuite, { runs: 1_000_000_000 })

test('a suite records the file that created it', () => {
  expect(countingSuite.file).toMatch(/test\/vitest\/counting\.ts$/)
  expect(twoPhaseCommitSuite.file).toMatch(/properties\/suites\/two-phase-commit\/suite\.ts$/)
})
