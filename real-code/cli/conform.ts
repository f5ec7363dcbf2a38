/** `faultline conform`: checks that the log of a real system is a run of a model. */
import { setFlagsFromString } from 'node:v8'
import { print, printJson } from '../../cli/print.js'
import { styleOf } from '../../cli/text/style.js'
import { DEFAULT_TRACE_FOLDER } from '../../runner/check/counterexamples/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { exitCodeOf, warn, writeText } from '../../runner/platform/index.js'
import type { Trace } from '../../traces/index.js'
import { reportOf } from '../../traces/report/index.js'
import { type ConformFlags, conformHeadline, conformText, loadLogFormat, pageTrace, runConform } from '../logs/index.js'

export async function conformCommand(
  [mapping, ...logs]: [string, ...string[]],
  flags: ConformFlags & OutputFlags,
): Promise<number> {
  const format = await loadLogFormat(mapping)
  // The states of a run stay alive, so a growing young generation would add 100 MB to a long log and save little time.
  setFlagsFromString('--semi-space-growth-factor=1')
  // Each collection of so small a generation is too short to repay the waking of other threads.
  setFlagsFromString('--no-parallel-scavenge')
  const run = await runConform(format, logs, { out: DEFAULT_TRACE_FOLDER, ...flags })
  const page = flags.html === undefined ? '' : await writePage(flags.html, pageTrace(run))
  if (flags.json) printJson(run.output, flags)
  else print(flags.quiet ? `${conformHeadline(run.output)}\n` : conformText(run, styleOf(flags).render) + page, flags)
  return exitCodeOf(run.output.verdict)
}

/** Returns the line of the report that names the page. The run may begin anywhere, so the page has no model to continue it with. */
async function writePage(path: string, trace: Trace | undefined): Promise<string> {
  if (trace === undefined) {
    warn(`${path} was not written, because there is no run to show`)
    return ''
  }
  const [{ tracePage }, { shownTrace }] = await Promise.all([
    import('../../cli/pages/trace-page.js'),
    import('../../cli/pages/page-data.js'),
  ])
  const parts = async () => ({ report: reportOf(shownTrace(trace, true)) })
  writeText(path, await tracePage(trace, { hasSource: true, parts, sources: async () => undefined }))
  return `page: ${path}\n`
}
