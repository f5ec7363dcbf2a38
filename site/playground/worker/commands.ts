/** Check and Prove: the runner of `check` and `exhaust`, with the command line's report. */
import { reportError } from '../../../cli/report-error.js'
import { CheckReport } from '../../../cli/text/check-report.js'
import { runsToDraw } from '../../../cli/text/counterexample-text.js'
import { exhaustReport } from '../../../cli/text/exhaust-report.js'
import { type Style, styleOf } from '../../../cli/text/style.js'
import { codeOfTrace, LineWatch } from '../../../runner/check/causes/index.js'
import { counterexampleNotes } from '../../../runner/check/counterexamples/index.js'
import { detailsForDiagram, runCheck, type TargetOutcome } from '../../../runner/check/index.js'
import { trySuggestedFaults } from '../../../runner/check/suggestions/index.js'
import { type ExhaustOutcome, runExhaust } from '../../../runner/exhaust/index.js'
import { createModelPool } from '../../../runner/model-worker/index.js'
import { setVerbose } from '../../../runner/platform/index.js'
import type { RunSummary } from '../../../runner/summary/index.js'
import type { WorkerPool } from '../../../runner/workers/index.js'
import { renderTrace } from '../../../traces/index.js'
import { withCommas } from '../../../traces/render/index.js'
import type { FromWorker, RunRequest } from '../messages.js'
import { parseFlags } from './flags.js'

export interface CommandRun {
  readonly summary: RunSummary
  readonly outcomes: readonly (TargetOutcome | ExhaustOutcome)[]
  /** The rest of the report. */
  readonly text: string
}

type Send = (message: FromWorker) => void

async function check(request: RunRequest, pool: WorkerPool, send: Send): Promise<CommandRun> {
  const { target, flags } = parseFlags('check', request)
  setVerbose(flags.verbose === true, false)
  let report!: CheckReport
  const lines = flags.quiet || flags.path !== undefined ? undefined : new LineWatch(pool)
  const { outcomes, context, summary } = await runCheck([target], flags, pool, {
    onPlan: (plan, context) => {
      report = new CheckReport(plan, context, styleOf(flags), flags)
    },
    onProgress: ({ runs = 0, steps = 0, guidedSteps = 0 }) =>
      send({ type: 'progress', text: `${withCommas(runs)} runs · ${withCommas(steps + guidedSteps)} steps` }),
    selectDetails: (violations) => detailsForDiagram(report.counterexamples.reserveDiagram(violations)),
    onViolations: (violations, files) => {
      const text = report.counterexamples.next(violations, files)
      if (text !== '') send({ type: 'output', kind: 'violation', text })
    },
  })
  const errors = new Map(outcomes.flatMap(({ error }) => (error === undefined ? [] : [[error.message, error]])))
  for (const error of errors.values()) await reportError(error)
  const unreached = await lines?.unreached(outcomes)
  const failingFaults = await trySuggestedFaults(pool, outcomes, context)
  const text = report.end(outcomes, summary, { failingFaults, ...unreached })
  const omitted = report.counterexamples.diagrams.length === 0 ? await omittedRunText(outcomes, report.style) : ''
  return { summary, outcomes, text: omitted + text }
}

/** For several configurations, the command line draws no expected violation. Here the viewer shows one, so the report must too. */
async function omittedRunText(outcomes: readonly TargetOutcome[], { render }: Style): Promise<string> {
  const outcome = outcomes.find((each) => each.target.caughtBy === null && runsToDraw(each).length > 0)
  if (outcome === undefined) return ''
  const { suite, protocol, reference } = outcome.target
  const { trace } = runsToDraw(outcome)[0]!
  const code = await codeOfTrace({ file: reference.file, key: reference.suite, suite, protocol }, trace)
  return `${renderTrace({ ...trace, code }, render, counterexampleNotes(outcome, trace))}\n`
}

async function exhaust(request: RunRequest, pool: WorkerPool, send: Send): Promise<CommandRun> {
  const { target, flags } = parseFlags('exhaust', request)
  setVerbose(flags.verbose === true, false)
  const { outcome, context, summary } = await runExhaust(
    target,
    { ...flags, suggestsFaults: true },
    pool,
    ({ distinct }) => send({ type: 'progress', text: `${withCommas(distinct)} states` }),
    ({ name }, found) => runsToDraw(found)[0]?.names[0] === name,
  )
  const style = styleOf(flags)
  const text = exhaustReport({ outcome, context, summary }, style, flags)
  return { summary, outcomes: [outcome], text }
}

export const runCommand = (request: RunRequest, send: Send): Promise<CommandRun> =>
  createModelPool(1).use((pool) => ({ check, exhaust })[request.command](request, pool, send))
