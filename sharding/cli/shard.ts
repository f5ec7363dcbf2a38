/** `faultline check --shard` and `faultline history --shard`: do a part of the work, and print a partial result. */

import { print, printError, printJson } from '../../cli/print.js'
import { Progress } from '../../cli/text/progress.js'
import type { CheckFlags } from '../../runner/check/index.js'
import type { HistoryFlags } from '../../runner/history/index.js'
import type { OutputFlags, Shard } from '../../runner/options/index.js'
import { EXIT } from '../../runner/platform/index.js'
import type { WorkerPool } from '../../runner/workers/index.js'
import type { ShardOutput } from '../shards/index.js'

export async function checkShardCommand(
  words: readonly string[],
  flags: CheckFlags & OutputFlags,
  shard: Shard,
  pool: WorkerPool,
): Promise<number> {
  const { runCheckShard } = await import('../shards/index.js')
  const progress = new Progress(flags.quiet === true)
  const output = await progress.during(() =>
    runCheckShard(words, flags, shard, pool, (counts) => progress.show(counts)),
  )
  return reportShard(output, flags)
}

export async function historyShardCommand(
  files: readonly string[],
  flags: HistoryFlags & OutputFlags,
  shard: Shard,
): Promise<number> {
  const { runHistoryShard } = await import('../shards/index.js')
  return reportShard(await runHistoryShard(files, flags, shard), flags)
}

/** With `--json` the summary goes to standard error, so that the log of a CI job shows it. */
function reportShard(output: ShardOutput, flags: OutputFlags): number {
  const { command, verdict, errors, interrupted } = output
  // Escaped, because PowerShell decodes redirected output with a legacy code page.
  if (flags.json) printJson(output, { ascii: true, isExact: true })
  if (!flags.json) print(`${summaryText(output, flags)}\n`, flags)
  else if (!flags.quiet) printError(summaryText(output, flags))
  for (const error of errors) printError(`error: ${error}`)
  // The precedence of errors and violations is that of the unsharded commands.
  if (errors.length > 0 && (command === 'history' || verdict !== 'invalid')) return EXIT.badInput
  if (verdict === 'invalid') return EXIT.invalid
  return interrupted === undefined ? EXIT.valid : EXIT.unknown
}

function summaryText({ shard, work, verdict, errors, interrupted }: ShardOutput, { json, quiet }: OutputFlags): string {
  const parts = work.map(
    ({ name, part, violated }) =>
      `  ${name}: ${part}${violated.length === 0 ? '' : `; violated: ${violated.join(', ')}`}`,
  )
  const states = [
    ...(verdict === 'invalid' ? ['found a violation'] : []),
    ...(errors.length > 0 ? ['met an error'] : []),
    ...(interrupted === undefined ? [] : [`stopped early (${interrupted})`]),
  ]
  const state = states.join(' and ') || (work.length === 0 ? 'had no work' : 'is done')
  const next = json ? 'Pass the output' : 'Add --json, and pass the output'
  return [
    `Shard ${shard} ${state}. This result is partial.`,
    ...(quiet ? [] : [...parts, `${next} of all shards to faultline merge for the verdict and the report.`]),
  ].join('\n')
}
