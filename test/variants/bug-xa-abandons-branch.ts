/**
 * A bug, beside a correct change. A branch that voted no is not rolled back, which is safe. But after an error in phase two
 * the coordinator abandons the branch, which may still be prepared (pgjdbc/pgjdbc#4438).
 */
import { suite, vocabularyOf } from 'faultline'
import { xaCommit } from 'faultline/models/xa-commit'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(xaCommit)

const abandonsBranch = variant(xaCommit, 'abandons-branch', {
  rules: { needsDecision: (vote) => vote === 'yes' || vote === 'error', afterReply: () => 'done' },
})

export const checks = suite(abandonsBranch, propertiesOf(xaCommit))
