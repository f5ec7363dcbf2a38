/** The contract rejects bugs without any lemma. */
import { expect, test } from 'vitest'
import { applyMutant } from '../../../explore/analyses/mutation/index.js'
import {
  acceptsEarlierIncarnation,
  keepsPurgedMembership,
  raftCombined,
  trustsTrailingEntries,
} from '../../../models/raft-combined/index.js'
import { brokenPromises } from '../../../test/suites/contract-alone.js'
import { raftCombinedSuite } from './suite.js'

const MEMBERSHIP = 'a server that has applied its whole log uses the committed membership'
const dropsWrites = applyMutant(raftCombined, {
  role: 'server',
  operator: 'skip',
  handler: 'receive.appended',
  field: 'database',
})

test.each([
  [MEMBERSHIP, 'snapshot-and-change', keepsPurgedMembership],
  [MEMBERSHIP, 'snapshot-and-change', trustsTrailingEntries],
  ["a stable leader's entries commit and reach every member", 'rejoin', acceptsEarlierIncarnation],
  ['a database holds the writes that its server has applied', 'deposed-writer', dropsWrites],
])("'%s' catches a bug in %s", (property, config, bug) => {
  expect(brokenPromises(raftCombinedSuite, bug, config)).toContain(property)
})
