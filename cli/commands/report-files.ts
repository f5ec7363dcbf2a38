/** The report files of `check`: `--report`, `--html`, `--markdown` and `--junit`. */
import { dirname } from 'node:path'
import type { CheckFlags, CheckRun } from '../../runner/check/index.js'
import { expectReplaceable, type OutputFlags } from '../../runner/options/index.js'
import { isStream, statOf, writeText } from '../../runner/platform/index.js'
import type { SourceFlags } from '../pages/source-flags.js'
import { print } from '../print.js'
import type { DrawnProperties } from '../text/counterexample-text.js'

type ReportFlags = Pick<CheckFlags, 'report' | 'html' | 'junit' | 'markdown'> & SourceFlags

const KINDS = { html: 'page', junit: 'junit', markdown: 'review' } as const

const UNFINISHED = 'the check has not finished: it is still running, or it was killed'

export async function writeReportFiles(
  run: CheckRun,
  flags: ReportFlags & OutputFlags,
  isOverview: boolean,
  drawn: DrawnProperties = new Map(),
): Promise<void> {
  const { report, html, junit, markdown } = flags
  const lines: string[] = []
  if (junit !== undefined) {
    writeReport('junit', junit, (await import('../text/check-junit.js')).checkJunit(run))
    lines.push(`junit: ${junit}`)
  }
  if (markdown !== undefined) {
    writeReport('markdown', markdown, await (await import('../pages/review/index.js')).reviewPage(run, flags.hasSource))
    lines.push(`markdown: ${markdown}`)
  }
  if (report !== undefined) {
    const { writePages } = await import('../pages/check-pages.js')
    lines.push(`pages: ${await writePages(report, run, isOverview, flags)}`)
  }
  if (html !== undefined) {
    const { singlePage } = await import('../pages/check-pages.js')
    writeReport('html', html, await singlePage(dirname(html), run, isOverview, drawn, flags))
    lines.push(`page: ${html}`)
  }
  if (lines.length > 0 && !flags.json && !flags.quiet) print(`\n${lines.join('\n')}\n`, flags)
}

/**
 * Runs a check. The files of an earlier one are replaced at once, so that they
 * are not taken for its result even if the process is killed. If it throws, the files report the error.
 */
export async function withReportFiles<T>({ html, junit, markdown }: ReportFlags, check: () => Promise<T>): Promise<T> {
  // The reader of a pipe expects only one report.
  const existing = (file: string | undefined) =>
    file !== undefined && statOf(file) !== undefined && !isStream(file) ? file : undefined
  await writeErrorReports({ html: existing(html), junit: existing(junit), markdown: existing(markdown) }, UNFINISHED)
  try {
    return await check()
  } catch (error) {
    await writeErrorReports({ html, junit, markdown }, error instanceof Error ? error.message : String(error))
    throw error
  }
}

async function writeErrorReports(
  { html, junit, markdown }: Record<keyof typeof KINDS, string | undefined>,
  message: string,
): Promise<void> {
  if (junit !== undefined) writeReport('junit', junit, (await import('../text/check-junit.js')).errorJunit(message))
  if (html !== undefined) writeReport('html', html, (await import('../pages/error-page.js')).errorPage(message))
  if (markdown !== undefined)
    writeReport('markdown', markdown, (await import('../pages/review/index.js')).errorReview(message))
}

/** A trace or another report of this check may have taken the name since the guard accepted it. */
function writeReport(option: keyof typeof KINDS, file: string, text: string): void {
  expectReplaceable(`--${option}`, file, KINDS[option])
  writeText(file, text)
}
