/**
 * Kafka's replication: the guarantees hold under safe settings, every planted bug is caught, and nothing is vacuous.
 */

import { testSuite } from '../../api/vitest.js'
import { some, tries } from '../../test/thorough.js'
import { kafkaReplicationSuite } from './suite.js'

testSuite(
  { ...kafkaReplicationSuite, variants: some(kafkaReplicationSuite.variants, 3) },
  { seed: 3, runs: tries(400, 5_000) },
)
