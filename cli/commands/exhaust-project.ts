/** `faultline exhaust <folder>`: prints the report of each suite as its search ends, then one summary. */
import { DEFAULT_TRACE_FOLDER } from '../../runner/check/counterexamples/index.js'
import type { ExhaustFlags } from '../../runner/exhaust/index.js'
import { exhaustJson, runProjectExhaust, type SuiteSearch } from '../../runner/exhaust/index.js'
import { configName, type Project } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { relativeTo } from '../../runner/platform/index.js'
import type { WorkerPool } from '../../runner/workers/index.js'
import { count } from '../../traces/render/index.js'
import { print, printJson } from '../print.js'
import { ExhaustProgress } from '../text/exhaust-progress.js'
import { exhaustReport } from '../text/exhaust-report.js'
import { checkFilesText, fileHeading } from '../text/project-text.js'
import { type Style, styleOf } from '../text/style.js'
import { closingText } from '../text/summary-text.js'
import { adviceFilter } from './exhaust.js'
import { printErrors } from './target-errors.js'

export async function exhaustProjectCommand(
  words: readonly string[],
  flags: ExhaustFlags & OutputFlags & { readonly project: Project },
  pool: WorkerPool,
): Promise<number> {
  const style = styleOf(flags)
  const progress = new ExhaustProgress(flags.quiet === true)
  const searchAll = () =>
    runProjectExhaust(
      words,
      { ...flags, defaultOut: DEFAULT_TRACE_FOLDER, suggestsFaults: !flags.json && !flags.quiet },
      pool,
      {
        onProgress: (report) => progress.show(report),
        showsAdvice: adviceFilter(flags),
        onSearch: (search) => {
          progress.restart()
          if (!flags.json) print(`${fileHeading(suiteFile(search), style)}${suiteText(search, style, flags)}\n`, flags)
        },
      },
    )
  const { searches, checkFiles, summary } = await progress.during(searchAll)
  const searched = `${count(searches.length, 'suite')} searched, in one configuration each.`
  if (flags.json) printJson({ verdict: summary.verdict, targets: searches.map(suiteJson), checkFiles }, flags)
  else print(`${checkFilesText(checkFiles, style)}${searched}\n\n${closingText(summary, style)}`, flags)
  await printErrors(searches, checkFiles)
  return summary.exitCode
}

const suiteFile = ({ target }: SuiteSearch): string => relativeTo('.', target.reference.file)!

const suiteText = ({ target, run }: SuiteSearch, style: Style, flags: OutputFlags): string =>
  run === undefined
    ? `${style.mark('unknown')} ${target.name} was stopped by an error\n`
    : exhaustReport(run, style, flags, false)

function suiteJson(search: SuiteSearch): object {
  const { target, run, error } = search
  const failed = { target: target.name, config: configName(target), verdict: 'unknown', error: error?.message }
  return { file: suiteFile(search), ...(run === undefined ? failed : exhaustJson(run.outcome, run.context)) }
}
