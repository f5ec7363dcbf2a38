import { testSuite } from '../../../api/vitest.js'
import { tries } from '../../../test/harness/thorough.js'
import { kafkaTransactionsSuite } from './suite.js'

testSuite(kafkaTransactionsSuite, { seed: 1, runs: tries(400, 5_000) })
