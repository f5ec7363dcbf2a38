/**
 * Kafka's replication: the guarantees hold under safe settings, every planted bug is caught, and nothing is vacuous.
 * @module-tag long
 */

import { expect, test } from 'vitest'
import { check } from '../../../api/check.js'
import { testSuite } from '../../../api/vitest.js'
import { tries } from '../../../test/harness/thorough.js'
import { kafkaReplicationSuite } from './suite.js'

testSuite(kafkaReplicationSuite, { seed: 3, runs: tries(400, 5_000) })

test.each(['acks-1', 'acks-0'])(
  '%s does not promise monotonic reads, since a deposed leader serves polls',
  async (config) => {
    const options = { config, property: 'monotonic-reads', seed: 3, runs: 1, states: 0, guided: 60_000, workers: 1 }
    const { targets } = await check(kafkaReplicationSuite, options)
    expect(targets[0]!.properties).toMatchObject([{ verdict: 'invalid', expected: 'refuted' }])
  },
)
