/** `faultline exhaust`: model-checks one protocol in one configuration, and prints the report. */

import { type AdviceFilter, DEFAULT_TRACE_FOLDER } from '../../runner/check/counterexamples/index.js'
import type { ExhaustFlags } from '../../runner/exhaust/index.js'
import { type ExhaustOutcome, exhaustJson, runExhaust } from '../../runner/exhaust/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import type { WorkerPool } from '../../runner/workers/index.js'
import { currentIo } from '../io.js'
import { print, printJson } from '../print.js'
import { runsToDraw } from '../text/counterexample-text.js'
import { ExhaustProgress } from '../text/exhaust-progress.js'
import { exhaustReport } from '../text/exhaust-report.js'
import { styleOf } from '../text/style.js'

export const adviceFilter =
  ({ json, html, quiet }: ExhaustFlags & OutputFlags): AdviceFilter<ExhaustOutcome> =>
  ({ name }, outcome) =>
    json || html !== undefined || (!quiet && runsToDraw(outcome)[0]?.names[0] === name)

export async function exhaustCommand(
  word: string,
  flags: ExhaustFlags & OutputFlags,
  pool: WorkerPool,
): Promise<number> {
  const progress = new ExhaustProgress(flags.quiet === true)
  const search = () =>
    runExhaust(
      word,
      { ...flags, defaultOut: DEFAULT_TRACE_FOLDER, suggestsFaults: !flags.json && !flags.quiet },
      pool,
      (report) => progress.show(report),
      adviceFilter(flags),
    )
  const { outcome, context, summary } = await progress.during(search)
  if (flags.html !== undefined) {
    const { writeSpacePages } = await import('../pages/space-page.js')
    await writeSpacePages(flags.html, outcome, context, summary, flags)
  }
  const style = styleOf(flags)
  const pageLine = flags.html === undefined || flags.quiet ? '' : `page: ${flags.html}\n`
  if (flags.json) printJson(exhaustJson(outcome, context), flags)
  else {
    const report = exhaustReport({ outcome, context: { ...context, argv: currentIo().argv }, summary }, style, flags)
    print(report + pageLine, flags)
  }
  return summary.exitCode
}
