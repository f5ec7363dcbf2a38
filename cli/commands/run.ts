/** `faultline run`: draws a run of a model, which needs no properties, or writes several as traces. */
import { dirname } from 'node:path'
import { commandForTarget } from '../../runner/check/wording/index.js'
import { configName } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { EXIT, faultlineCommand, shellCommand, writeText } from '../../runner/platform/index.js'
import { protocolOfTrace } from '../../runner/replay/index.js'
import { makeRuns, type RunFlags, type RunsOutcome, withMutedHandlers } from '../../runner/run/index.js'
import type { WorkerPool } from '../../runner/workers/index.js'
import { propertyTitle, traceKind } from '../../traces/index.js'
import { withLogs } from '../../traces/logs/index.js'
import { count, escapeInvisible } from '../../traces/render/index.js'
import { print, printJson } from '../print.js'
import { loggedTraceText } from '../text/logs-text.js'
import { type Style, styleOf } from '../text/style.js'
import { fitToWidth } from '../text/wrap.js'
import { pageOfTrace } from './show.js'

type Flags = RunFlags & OutputFlags

export async function runCommand(word: string, flags: Flags, pool: WorkerPool): Promise<number> {
  const outcome = await makeRuns(word, flags, pool)
  const { runs, logs, interrupted } = outcome
  const [first] = runs
  const { html } = flags
  if (html !== undefined && first !== undefined) {
    // The page runs the model again, in this thread.
    await protocolOfTrace(first.trace, html, undefined)
    writeText(html, await withMutedHandlers(() => pageOfTrace(withLogs(first.trace, logs), html, flags)))
  }
  if (flags.json) printJson(runsJson(outcome), { ...flags, isExact: true })
  else {
    const style = styleOf(flags)
    const isDrawn = first !== undefined && !flags.quiet && (flags.runs === 1 || first.end === 'violated')
    const diagram = isDrawn ? `${loggedTraceText(first.trace, logs, style.render)}\n` : ''
    const lines = [...conclusionLines(outcome, flags, style), ...(html && first ? [`page: ${html}`] : [])]
    print(diagram + fitToWidth(`${lines.join('\n')}\n`, style), flags)
  }
  if (first?.end === 'violated') return EXIT.invalid
  return first === undefined || interrupted !== undefined ? EXIT.unknown : EXIT.valid
}

/** A run that has no file is given in full. */
const runsJson = ({ target, runs, tried, logs, interrupted }: RunsOutcome) => ({
  target: target.name,
  config: configName(target),
  tried,
  runs: runs.map(({ trace, end, expectedViolations, file }) => ({
    end,
    steps: trace.steps.length,
    violated: end === 'violated' ? trace.property.name : null,
    expectedViolations,
    ...(file === undefined ? { trace: traceKind(trace).toFile(trace) } : { file }),
  })),
  logs,
  interrupted,
})

function conclusionLines(outcome: RunsOutcome, flags: Flags, style: Style): string[] {
  const { target, runs, tried = 0, interrupted } = outcome
  const [first] = runs
  const { until, faults } = flags
  const check = commandForTarget('check', target, { config: target.config, faults })
  if (first === undefined && interrupted !== undefined) return [`${style.mark('unknown')} No run: ${interrupted}.`]
  if (first === undefined)
    return [
      `${style.mark('unknown')} None of ${count(tried, 'random run')} reached '${until}'.`,
      `search for one: ${check} ${shellCommand(['--show', until!])}`,
    ]
  const label = `${target.name} (${configName(target)})`
  const files = flags.runs > 1 && outcome.tried !== undefined ? [writtenText(outcome, flags)] : []
  if (first.end === 'violated')
    return [
      `${style.mark('invalid')} A run of ${label} violates '${escapeInvisible(propertyTitle(first.trace.property))}'.`,
      `again: ${faultlineCommand('replay', first.file!)}`,
      ...(first.trace.minimality === 'unshrunk' ? [`shorter: ${faultlineCommand('shrink', first.file!)}`] : []),
      ...files,
    ]
  if (flags.runs > 1) return files
  const next = target.properties.length === 0 ? 'Add a property to check the model.' : `A run is no check: ${check}`
  return [
    ...first.expectedViolations.map(
      ({ property, step }) => `Step ${step} violates '${escapeInvisible(property)}', as the suite allows.`,
    ),
    `${endText(first, tried)} --seed ${flags.seed + 1} draws another.`,
    next,
    ...(first.file === undefined ? [] : [`trace: ${first.file}`]),
  ]
}

function endText({ end, trace }: RunsOutcome['runs'][number], tried: number): string {
  const hasWorkload = trace.clients.length > 0
  if (end === 'reached') return `This run reaches '${escapeInvisible(propertyTitle(trace.property))}'.`
  if (end === 'finished') return hasWorkload ? 'The workload finishes in this run.' : 'This run has nothing left to do.'
  const none = `${hasWorkload ? 'The workload finished in none' : 'None'} of ${count(tried, 'run')}`
  const text = hasWorkload ? none : `${none} ran out of work`
  return end === 'cut' ? `${text}, and --depth allows more steps.` : `${text}.`
}

function writtenText({ runs, tried = 0, interrupted }: RunsOutcome, { runs: wanted }: Flags): string {
  const having = (...ends: readonly string[]): number => runs.filter(({ end }) => ends.includes(end)).length
  const sentences = [
    `Wrote ${count(runs.length, 'different run')} to ${dirname(runs[0]!.file!)}.`,
    runs.length < wanted && `${count(tried, 'random run')} had no more${interrupted ? ` (${interrupted})` : ''}.`,
    having('unfinished', 'cut') > 0 && `Unfinished: ${having('unfinished', 'cut')}.`,
    having('violated') > 0 && `Ended by a violation: ${having('violated')}.`,
  ]
  return sentences.filter(Boolean).join(' ')
}
