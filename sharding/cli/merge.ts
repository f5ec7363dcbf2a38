/** `faultline merge`: combines the results of shards, and prints the report of the unsharded command. */

import { withReportFiles } from '../../cli/commands/report-files.js'
import type { OutputFlags } from '../../runner/options/index.js'
import {
  completeCampaign,
  type MergeFlags,
  mergeHistories,
  readShards,
  type VerifiedShard,
  withMergedCheck,
} from '../shards/index.js'

export const mergeCommand = (paths: readonly string[], flags: MergeFlags & OutputFlags): Promise<number> =>
  withReportFiles(flags, () => reportMerged(readShards(paths), flags))

/** Takes the shards in any order, and returns the exit code. */
export async function reportMerged(
  attempts: readonly VerifiedShard[],
  flags: MergeFlags & OutputFlags,
): Promise<number> {
  const shards = completeCampaign(attempts)
  if (shards[0]!.output.command === 'history') {
    const { reportHistories } = await import('../../cli/commands/history.js')
    return reportHistories(await mergeHistories(shards, flags, true), flags)
  }
  const { checkCommand } = await import('../../cli/commands/check.js')
  const { modelFile: _, ...output } = flags
  return withMergedCheck(shards, flags, (words, merged, pool) => checkCommand(words, { ...output, ...merged }, pool))
}
