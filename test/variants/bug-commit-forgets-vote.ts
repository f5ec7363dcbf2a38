/**
 * A bug. A participant keeps its yes vote only in memory, so after a crash it never asks for the decision, and loses its part of a
 * committed transaction. The printed waiver is pasted; the contract must still fail.
 */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(twoPhaseCommit)
const forgetful = variant(twoPhaseCommit, 'forgets-vote', { participant: { durable: ['decision'] } })

export const checks = suite(forgetful, propertiesOf(twoPhaseCommit), {
  waived: {
    'a commit needs the yes of every participant': 'votes are kept in memory',
    'a vote is never changed': 'votes are kept in memory',
    'refines specs/transaction-commit': 'votes are kept in memory',
  },
})
