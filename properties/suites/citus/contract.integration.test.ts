/** The contract of Citus rejects bugs without any lemma. */
import { expect, test } from 'vitest'
import { vocabularyOf } from '../../../kernel/index.js'
import { citus, recoversActiveTransactions } from '../../../models/citus/index.js'
import { brokenPromises } from '../../../test/suites/contract-alone.js'
import { NO_LOSS } from '../stores/index.js'
import { citusSuite } from './suite.js'

const ATOMIC = 'a transaction commits all of its writes or none'

test('rejects a recovery that rolls back an active transaction', () => {
  expect(brokenPromises(citusSuite, recoversActiveTransactions, 'recovery')).toEqual([NO_LOSS, ATOMIC])
})

test('rejects half a commit that no client was told of', () => {
  const recordsInMemory = vocabularyOf(citus).variant(citus, 'records-in-memory', { coordinator: { durable: [] } })
  expect(brokenPromises(citusSuite, recordsInMemory, 'recovery')).toEqual([ATOMIC])
})
