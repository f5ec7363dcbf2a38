/** The page of one trace: a diagram for a protocol, and a table of states for a plain machine or another tool. */
import type { Trace } from '../../traces/index.js'
import { aboutTexts, type ItfTrace, itfSteps } from '../../traces/itf/index.js'
import { type MachineTraceFile, machineTraceOf } from '../../traces/machine/index.js'
import { type MachinePage, type ReportSources, SPACE_PAGE_VERSION } from '../../traces/report/index.js'
import { pageExports } from './exports.js'
import { NO_MODEL_NOTICE, type Overview, recordedPage, reportPage } from './html.js'
import { machinePageOf, shownTrace } from './page-data.js'
import type { PageParts } from './trace-report.js'

/** Loads the parts of a page that need the model. Only those that the page shows are loaded. */
export interface PageLoader {
  /** False with `--no-source`. */
  readonly hasSource: boolean
  /** Sentences that follow the explanation on the page of a machine, which has no notes. */
  readonly remarks?: readonly string[]
  parts(): Promise<PageParts>
  sources(): Promise<ReportSources | undefined>
}

export async function tracePage(trace: Trace, load: PageLoader, overview?: Overview): Promise<string> {
  const { hasSource } = load
  if (trace.machine) {
    const sources = hasSource ? await load.sources() : undefined
    return machineTracePage(machineTraceOf(shownTrace(trace, hasSource)), sources, overview, load.remarks)
  }
  const { report, model } = await load.parts()
  const missing = hasSource
    ? report.missing
    : [...report.missing, `${NO_MODEL_NOTICE}: it was written with --no-source.`]
  return reportPage({ ...report, missing }, model, pageExports(shownTrace(trace, hasSource), report.notes), overview)
}

function machineTracePage(
  trace: MachineTraceFile,
  sources: ReportSources | undefined,
  overview?: Overview,
  remarks: readonly string[] = [],
): string {
  const { machine, property } = trace
  const page = machinePageOf(trace)
  const subject = trace.origin?.by === 'run' ? 'A run' : (property.title ?? property.name)
  return recordedPage(`${subject} · ${machine}`, { ...page, why: [...page.why, ...remarks] }, sources, overview)
}

/** The page of another tool's trace, which has no property or explanation. `file` is its name. */
export function itfTracePage(trace: ItfTrace, file: string): string {
  const { loop } = trace
  const page: MachinePage = {
    kind: 'machine',
    version: SPACE_PAGE_VERSION,
    machine: file,
    facts: aboutTexts(trace),
    why: [],
    steps: itfSteps(trace),
    ...(loop === undefined ? {} : { lasso: { start: loop } }),
  }
  return recordedPage(`Trace of states · ${file}`, page)
}
