/** `faultline record`: records a history of a real system, then checks and reports it as `history` does. */

import { reportHistories } from '../../../cli/commands/history.js'
import { currentIo } from '../../../cli/io.js'
import { print, printError } from '../../../cli/print.js'
import { ProgressLine } from '../../../cli/text/progress-line.js'
import type { OutputFlags } from '../../../runner/options/index.js'
import { UsageError } from '../../../runner/platform/index.js'
import {
  checkRecording,
  type RecorderHooks,
  type RecordFlags,
  type RecordingSummary,
  recordRunJson,
  resolveAdapter,
  runLocalRecording,
  runRecording,
} from '../../recording/index.js'
import { recordingCountsText, recordingStartText, recordingSummaryText } from '../text/record-text.js'

type Flags = RecordFlags & OutputFlags

export async function recordCommand(target: string | undefined, flags: Flags): Promise<number> {
  const { local } = flags
  if (target === undefined && local === undefined)
    throw new UsageError(
      'expected a database URL such as postgresql://user@host:5432/database, or an adapter file, or --local',
    )
  if (target !== undefined && local !== undefined)
    throw new UsageError('expected no URL or adapter file with --local, which starts a cluster of its own')
  const recording = await recordWithProgress(flags, async (hooks) =>
    local === undefined
      ? runRecording(await resolveAdapter(target!, flags), flags, hooks)
      : runLocalRecording(local, flags, hooks),
  )
  if (!flags.json && (!flags.quiet || recording.file === undefined)) print(recordingSummaryText(recording), flags)
  const run = await checkRecording(recording, flags, true)
  return reportHistories(run, flags, () => recordRunJson(recording, run))
}

async function recordWithProgress(
  flags: Flags,
  record: (hooks: RecorderHooks) => Promise<RecordingSummary>,
): Promise<RecordingSummary> {
  const { onUncaught } = currentIo()
  const progress = new ProgressLine(flags.quiet === true)
  try {
    return await record({
      onClusterStart: (system) => {
        if (!flags.quiet) printError(`starting a local ${system} cluster`)
      },
      // Printed even with --quiet: after a crash, this is the only record of what to remove.
      onStart: (start) => printError(recordingStartText(start)),
      onProgress: (counts) => progress.draw([`${recordingCountsText(counts)} · ${counts.seconds.toFixed(0)} s`]),
      onWorkloadEnd: () => progress.clear(),
      ...(onUncaught && { onUncaught }),
    })
  } finally {
    progress.clear()
  }
}
