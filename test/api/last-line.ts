/** Checks a suite object in this thread, and returns the sentence with which the report of the command line would end. */
import type { Suite } from '../../properties/kinds/index.js'
import type { CheckFlags } from '../../runner/check/index.js'
import { type RunSummary, summaryHeadline } from '../../runner/summary/index.js'
import { checkInProcess } from './check-in-process.js'

export const lastLineOf = async (suite: Suite, given: Partial<CheckFlags> = {}): Promise<string> =>
  summaryHeadline(await summaryFor(suite, given)).title

export const summaryFor = async (suite: Suite, given: Partial<CheckFlags>): Promise<RunSummary> =>
  (await checkInProcess(suite, given)).summary
