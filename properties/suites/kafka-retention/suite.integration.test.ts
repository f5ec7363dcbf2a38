import { testSuite } from '../../../api/vitest.js'
import { tries } from '../../../test/harness/thorough.js'
import { kafkaRetentionSuite } from './suite.js'

testSuite(kafkaRetentionSuite, { seed: 1, runs: tries(100, 5_000) })
