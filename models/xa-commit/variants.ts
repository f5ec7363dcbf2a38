/** Variants of the XA model, each with one planted bug that was reported in a real system. */
import { vocabularyOf } from '../../kernel/index.js'
import { xaCommit } from './model.js'

const { variant } = vocabularyOf(xaCommit)

/** The coordinator takes an error of its log for proof that the commit record is absent (dotnet/orleans#10123). */
export const abortsAfterLogError = variant(xaCommit, 'aborts-after-log-error', { rules: { afterLogError: 'abort' } })

/** The coordinator commits although a prepare has returned an error (compare citusdata/citus#1567). */
export const ignoresPrepareError = variant(xaCommit, 'ignores-prepare-error', {
  rules: { isVeto: (vote) => vote === 'no' },
})

/** The driver reports a transient error as final, so the coordinator abandons the branch (pgjdbc/pgjdbc#4438). */
export const transientErrorIsFinal = variant(xaCommit, 'transient-error-is-final', ({ rules }) => ({
  rules: {
    codeFor: (problem, decision) => (problem === 'transient error' ? 'failed' : rules.codeFor(problem, decision)),
  },
}))

/** The driver reports the rollback of a branch that is already gone as a failure (snowdrop/narayana-spring-boot#159). */
export const missingBranchIsFailure = variant(xaCommit, 'missing-branch-is-failure', ({ rules }) => ({
  rules: {
    codeFor: (problem, decision) =>
      problem === 'no such branch' && decision === 'abort' ? 'failed' : rules.codeFor(problem, decision),
  },
}))

/** A rollback that overtakes the prepare leaves no trace, so the branch is prepared afterwards (apache/incubator-seata#4073). */
export const preparesAfterRollback = variant(xaCommit, 'prepares-after-rollback', {
  rules: { rollsBackUnprepared: false },
})

/** Recovery rolls back a branch whose transaction is still collecting votes (citusdata/citus#1030). */
export const recoversRunningBranch = variant(xaCommit, 'recovers-running-branch', {
  rules: { isOrphan: ({ isOwn, hasRecord }) => isOwn && !hasRecord },
})

/** Recovery rolls back a branch of another coordinator (citusdata/citus#2095). */
export const recoversForeignBranch = variant(xaCommit, 'recovers-foreign-branch', {
  rules: { isOrphan: ({ isRunning, hasRecord }) => !isRunning && !hasRecord },
})
