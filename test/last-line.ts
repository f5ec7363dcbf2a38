/** Checks a suite object in this thread, and returns the sentence with which the report of the command line would end. */
import { protocolName } from '../kernel/index.js'
import type { Suite } from '../properties/index.js'
import { CHECK_OPTIONS, type CheckFlags, runCheck } from '../runner/check/index.js'
import { createModelPool } from '../runner/model-worker/index.js'
import { withDefaults } from '../runner/options/index.js'
import { withEnvironment } from '../runner/platform/index.js'
import { summaryHeadline } from '../runner/summary/index.js'

export function lastLineOf(suite: Suite, given: Partial<CheckFlags> = {}): Promise<string> {
  const flags = withDefaults(CHECK_OPTIONS, { database: false, ...given })
  return withEnvironment({ inProcess: true, inMemory: { suite, file: null } }, () =>
    createModelPool(1).use(async (pool) => {
      const { summary } = await runCheck([protocolName(suite.protocol)], flags, pool)
      return summaryHeadline(summary).title
    }),
  )
}
