/** `faultline check --vary`: checks generated scenarios, and prints the report. */

import { DEFAULT_TRACE_FOLDER } from '../../runner/check/counterexamples/index.js'
import type { CheckFlags } from '../../runner/check/index.js'
import { runVary, varyJson } from '../../runner/check/vary/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import type { WorkerPool } from '../../runner/workers/index.js'
import { print, printJson } from '../print.js'
import { githubAnnotations } from '../text/annotations.js'
import { Progress } from '../text/progress.js'
import { checkFilesText } from '../text/project-text.js'
import { styleOf } from '../text/style.js'
import { closingText } from '../text/summary-text.js'
import { variedText } from '../text/vary-text.js'
import { printErrors } from './target-errors.js'

export async function varyCommand(
  words: readonly string[],
  flags: CheckFlags & OutputFlags,
  pool: WorkerPool,
): Promise<number> {
  const progress = new Progress(flags.quiet === true)
  const run = await runVary(words, { ...flags, defaultOut: DEFAULT_TRACE_FOLDER }, pool, {
    onProgress: (counts) => progress.show(counts),
    onOutcome: (outcome, context) => {
      if (flags.json) return
      const { targets, reproduction } = context.plan
      const gap = reproduction.isOverview || outcome.target === targets[0] ? '' : '\n'
      progress.clear()
      print(gap + variedText(outcome, context, styleOf(flags), flags), flags)
    },
  }).finally(() => progress.clear())
  const { outcomes, context, summary } = run
  if (context.checkFiles && !flags.json) print(`\n${checkFilesText(context.checkFiles, styleOf(flags))}`, flags)
  if (!flags.json) print(`\n${closingText(summary, styleOf(flags))}`, flags)
  if (flags.json) printJson(varyJson(run), flags)
  else print(githubAnnotations(outcomes.flatMap(({ failure }) => failure?.outcome ?? [])), flags)
  await printErrors([], context.checkFiles)
  return summary.exitCode
}
