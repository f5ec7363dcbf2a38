/** Handles the jobs of an audit, in a worker thread or in the calling thread. */

import { shippedSuite } from '../../../runner/loading/index.js'
import { type JobHandler, withSearchLimits } from '../../../runner/workers/index.js'
import { decideQuestion } from './decide.js'
import type { AuditRequest } from './pool.js'

export const createAuditHandler = (): JobHandler =>
  withSearchLimits(async (job, { shouldStop }) => {
    const { question, faults } = (job as { request: AuditRequest }).request
    return decideQuestion((await shippedSuite(question.protocol))!, question, { faults, shouldStop })
  })
