/** Checks a suite object in this thread, and returns the sentence with which the report of the command line would end. */
import { protocolName } from '../kernel/index.js'
import type { Suite } from '../properties/index.js'
import { CHECK_OPTIONS, type CheckFlags, runCheck } from '../runner/check/index.js'
import { createModelPool } from '../runner/model-worker/index.js'
import { withDefaults } from '../runner/options/index.js'
import { withEnvironment } from '../runner/platform/index.js'
import { type RunSummary, summaryHeadline } from '../runner/summary/index.js'

export const lastLineOf = async (suite: Suite, given: Partial<CheckFlags> = {}): Promise<string> =>
  summaryHeadline(await summaryFor(suite, given)).title

export function summaryFor(suite: Suite, given: Partial<CheckFlags>): Promise<RunSummary> {
  const flags = withDefaults(CHECK_OPTIONS, { database: false, ...given })
  return withEnvironment({ inProcess: true, inMemory: { suite, file: null } }, () =>
    createModelPool(1).use(async (pool) => {
      const { summary } = await runCheck([protocolName(suite.protocol)], flags, pool)
      return summary
    }),
  )
}
