/**
 * A bug. The coordinator also commits a read-only branch, which ended with its vote. It retries for as long as the branch
 * is unknown, so the transaction never finishes (apache/incubator-seata#6707).
 */
import { suite, vocabularyOf } from 'faultline'
import { xaCommit } from 'faultline/models/xa-commit'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(xaCommit)

const retriesReadOnly = variant(xaCommit, 'retries-read-only', ({ rules }) => ({
  rules: {
    needsDecision: () => true,
    afterReply: (code, decision) =>
      code === 'unknown branch' && decision === 'commit' ? 'retry' : rules.afterReply(code, decision),
  },
}))

export const checks = suite(retriesReadOnly, propertiesOf(xaCommit))
