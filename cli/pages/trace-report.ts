/** Builds the data for a trace's page. */

import { HistoryError } from '../../checkers/history/index.js'
import { explorationClockOf } from '../../explore/analyses/stepper/index.js'
import { alternativesOf, Judge, sampleViolationOdds } from '../../explore/index.js'
import { isHistoryProperty, isScript } from '../../kernel/base/property-kinds/index.js'
import { ModelError, System } from '../../kernel/index.js'
import { codeOfTrace, pageNamer } from '../../runner/check/causes/index.js'
import { notesOnTrace } from '../../runner/check/counterexamples/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { modelOf, replayOnModel, type TracedModel } from '../../runner/replay/index.js'
import { systemOptionsOf, type Trace, type TraceCode } from '../../traces/index.js'
import { codeNotes, type Note } from '../../traces/render/index.js'
import { createEventDescriber, type Report, type ReportSources, reportOf } from '../../traces/report/index.js'
import { NO_MODEL_NOTICE } from './html.js'
import { embedModel, type PageModel } from './model.js'
import { fullReport, shownTrace } from './page-data.js'
import { savedWorldNotes } from './saved-world.js'
import { CAN_LOCATE_SOURCE, protocolOfVariant, sourcesOfTrace } from './source/sources.js'
import type { SourceFlags } from './source-flags.js'

/** Budget of model steps for computing a page, beyond those of the trace. */
const STEPS_MAX = 60_000

/** The steps whose lines and conditions a page holds. */
const CODE_STEPS_MAX = 300

/** Finite continuations say nothing about liveness, a script, or a run that is shown for its own sake. */
const hasNoAlternatives = ({ lasso, verdict, property, origin }: Trace): boolean =>
  lasso !== undefined || verdict === 'unknown' || isScript(property) || origin.by === 'run'

/** Computes the alternatives at each step, if the trace has any. */
function alternativesIn(
  trace: Trace,
  { protocol, property }: Pick<TracedModel, 'protocol' | 'property'>,
  file: string,
) {
  if (hasNoAlternatives(trace)) return undefined
  const system = new System(protocol, { ...systemOptionsOf(trace, protocol), ...explorationClockOf(trace, protocol) })
  const run = replayOnModel(system, trace, file)
  const judge = new Judge(system)
  const choice = createEventDescriber(trace)
  const violationOdds =
    trace.verdict === 'holds' ? undefined : sampleViolationOdds(run, property, judge, { stepsMax: STEPS_MAX })
  const choices = alternativesOf(run, property, judge, { stepsMax: STEPS_MAX }).map(
    (found, at) =>
      found?.map(({ event, isTaken, outcome, skipped }) => ({
        words: choice(event, at).words,
        ...(isTaken ? { isTaken: true as const } : {}),
        outcome,
        skipped,
      })) ?? null,
  )
  return { choices, ...(violationOdds === undefined ? {} : { doom: violationOdds }) }
}

export interface PageParts {
  readonly report: Report
  readonly model?: PageModel
}

/** `file` is the path of the trace. Embeds the model if it still matches the trace and can run in a browser. */
export async function partsOfFile(
  trace: Trace,
  file: string,
  { hasSource = true, embedData }: SourceFlags = {},
): Promise<PageParts> {
  const { report, model } = await buildReport(trace, file, undefined, hasSource)
  return model === undefined || !hasSource ? { report } : withModel(trace, report, model, { embedData })
}

/** If the model is missing or has changed, the report lists what it cannot show. */
export async function reportOfFile(trace: Trace, file: string, modelFile: string | undefined): Promise<Report> {
  return (await buildReport(trace, file, modelFile)).report
}

/** Returns the notes on a trace's violation and the code of its steps, or neither if its model is unavailable. */
export async function annotationsOfFile(
  trace: Trace,
  file: string,
): Promise<{ readonly notes: readonly Note[]; readonly code?: TraceCode | undefined }> {
  const model = await tryWithModel(() => modelOf(trace, file, undefined))
  return model === undefined
    ? { notes: [] }
    : { notes: notesOnTrace(model, trace), code: await codeOfTrace(model, trace) }
}

/** Returns the notes on a trace's violation, or none if its model is unavailable. */
export async function notesOfFile(trace: Trace, file: string): Promise<readonly Note[]> {
  const { notes, code } = await annotationsOfFile(trace, file)
  return [...notes, ...codeNotes(code)]
}

async function buildReport(trace: Trace, file: string, modelFile: string | undefined, hasSource = true) {
  const model = await tryWithModel(() => modelOf(trace, file, modelFile))
  const report = await tryWithModel(() =>
    model === undefined ? undefined : fullReport(trace, model.property, hasSource),
  )
  const alternatives = await tryWithModel(() => (model === undefined ? undefined : alternativesIn(trace, model, file)))
  const lacking = [
    ...(report === undefined && isHistoryProperty(trace.property) ? [NO_EVIDENCE] : []),
    ...(alternatives === undefined && !hasNoAlternatives(trace) ? [NO_ALTERNATIVES] : []),
  ]
  const scope = (await tryWithModel(() => model && savedWorldNotes(model, trace))) ?? []
  const notes = model === undefined ? [] : [...scope, ...notesOnTrace(model, trace)]
  const full = {
    ...(report ?? reportOf(shownTrace(trace, hasSource))),
    ...(notes.length === 0 ? {} : { notes }),
    ...(alternatives === undefined ? {} : { alternatives }),
    missing: lacking,
  }
  // If the model cannot replay the trace, stepping through it would be meaningless.
  const modelMatches = alternatives !== undefined || hasNoAlternatives(trace)
  return { report: full, model: modelMatches ? model : undefined }
}

interface ModelOptions {
  /** The code of the trace, as far as the check has found it. */
  readonly earlier?: TraceCode | undefined
  readonly embedData?: boolean | undefined
}

/** Adds the model and its source to a report, or the reason why the model cannot be embedded. */
export async function withModel(
  trace: Trace,
  unsourced: Report,
  { suite, file, key }: Pick<TracedModel, 'suite' | 'file' | 'key'>,
  { earlier, embedData }: ModelOptions = {},
): Promise<PageParts> {
  const { sources, notes = [] } = await sourcesWithCode(trace, { suite, file, key }, earlier)
  const report: Report = {
    ...unsourced,
    ...(sources ? { sources } : !CAN_LOCATE_SOURCE && { missing: [...unsourced.missing, NO_SOURCE] }),
    ...(notes.length > 0 && { notes: [...(unsourced.notes ?? []), ...notes] }),
  }
  const model = await embedModel(trace, suite, { file, suite: key }, embedData)
  if (!('lacking' in model)) return { report, model }
  return { report: { ...report, missing: [...report.missing, `${NO_MODEL_NOTICE}: ${model.lacking}.`] } }
}

/** Returns the source of a model with the lines that each step ran, and the notes that follow from its code. */
export async function sourcesWithCode(
  trace: Trace,
  { suite, file, key }: Pick<TracedModel, 'suite' | 'file' | 'key'>,
  earlier?: TraceCode,
): Promise<{ readonly sources?: ReportSources | undefined; readonly notes?: readonly Note[] }> {
  const sources = await tryWithModel(() => sourcesOfTrace(trace, { suite, file }))
  const protocol = protocolOfVariant(suite, trace.variant)
  const code = sources && (await codeOfTrace({ suite, file, key, protocol }, trace, pageNamer({ file }), earlier))
  return code
    ? { sources: { ...sources, code: code.steps.slice(0, CODE_STEPS_MAX) }, notes: codeNotes(code) }
    : { sources }
}

/** Returns the source of a trace's model, or `undefined` if the model is missing or has changed. */
export const sourcesOfFile = (
  trace: Trace,
  file: string,
  modelFile?: string | undefined,
): Promise<ReportSources | undefined> =>
  tryWithModel(async () => (await sourcesWithCode(trace, await modelOf(trace, file, modelFile))).sources)

const NO_SOURCE =
  'The source of the model is not shown, because Bun cannot locate it. Write the page with Node to see it.'
const NO_EVIDENCE =
  'The history is drawn without linearization points and cycles: the checker of the trace is missing, or does not fit it.'
const NO_ALTERNATIVES =
  'No alternatives are shown: the model of the trace is missing, or has changed since the trace was recorded.'

/** Returns `undefined` if the model is missing or does not match, because a trace must be viewable without it. */
async function tryWithModel<T>(action: () => T | Promise<T>): Promise<T | undefined> {
  try {
    return await action()
  } catch (error) {
    if (error instanceof UsageError || error instanceof ModelError || error instanceof HistoryError) return undefined
    throw error
  }
}
