/** Prepares the counterexamples of a run for the viewer, and answers its questions about other steps. */
import { pageExports } from '../../../cli/pages/exports.js'
import { fullReport, machinePageOf, scopeNotes, violatedProperty } from '../../../cli/pages/page-data.js'
import { runsToDraw } from '../../../cli/text/counterexample-text.js'
import { settingOfTrace, stepperOf } from '../../../explore/analyses/stepper/index.js'
import { isAssertionsProperty } from '../../../properties/internal.js'
import { codeOfTrace } from '../../../runner/check/causes/index.js'
import { counterexampleNotes } from '../../../runner/check/counterexamples/index.js'
import { configName } from '../../../runner/loading/index.js'
import { relativeTo } from '../../../runner/platform/index.js'
import { formatTrace, propertyTitle, type Trace } from '../../../traces/index.js'
import { machineTraceOf } from '../../../traces/machine/index.js'
import { codeNotes } from '../../../traces/render/index.js'
import type { Stepper } from '../../../traces/report/index.js'
import { compress, toBase64 } from '../compression.js'
import type { Counterexample, StepperCall, StepperReply } from '../messages.js'
import type { CommandRun } from './commands.js'
import { playgroundSources } from './sources.js'

type Outcome = CommandRun['outcomes'][number]

export interface PreparedCounterexample {
  readonly counterexample: Counterexample
  readonly stepper: () => Stepper
}

/** Those of the targets that failed come first, in the order of the report. */
export async function* prepareCounterexamples({
  outcomes,
  summary,
}: CommandRun): AsyncGenerator<PreparedCounterexample> {
  const failed = outcomes.filter((_, i) => summary.targets[i]!.status === 'failed' && summary.targets[i]!.isCounted)
  for (const outcome of new Set([...failed, ...outcomes])) {
    const drawn = runsToDraw(outcome).flatMap(({ names }) => names)
    for (const name of new Set([...drawn, ...outcome.counterexamples.keys()]))
      yield prepare(outcome, name, outcomes.length > 1)
  }
}

async function prepare(outcome: Outcome, name: string, namesTarget: boolean): Promise<PreparedCounterexample> {
  const { target, counterexamples, advice } = outcome
  const { suite } = target
  const found = counterexamples.get(name)!
  const trace: Trace = { ...found, modelFile: relativeTo('/', found.modelFile) }
  const { file, suite: key } = target.reference
  const code = outcome.code?.get(name) ?? (await codeOfTrace({ file, key, suite, protocol: target.protocol }, found))
  const notes = [...scopeNotes(outcome), ...counterexampleNotes(outcome, trace, advice?.get(name)), ...codeNotes(code)]
  const isMachine = trace.machine !== undefined
  const data = isMachine
    ? machinePageOf(machineTraceOf(trace))
    : { ...fullReport(trace, violatedProperty(target, name)!), ...(notes.length === 0 ? {} : { notes }) }
  const exports = JSON.stringify(isMachine ? [] : pageExports(trace, notes))
  const sources = await playgroundSources(target, found, code?.steps ?? [])
  const path = trace.steps.map(({ event }) => event)
  return {
    counterexample: {
      label: propertyTitle(trace.property) + (namesTarget ? ` · ${target.name} (${configName(target)})` : ''),
      page: isMachine ? 'machine' : 'trace',
      data: JSON.stringify(data),
      exports: toBase64(await compress(exports, 'gzip')),
      sources: sources === undefined ? '' : toBase64(await compress(JSON.stringify(sources), 'gzip')),
      code: code?.steps ?? [],
      // A run cannot continue past a failed assertion.
      hasStepper: !isMachine && !isAssertionsProperty(suite, name),
      trace: formatTrace(trace),
    },
    stepper: () => stepperOf(suite, { setting: settingOfTrace(suite, trace), path, modelFile: trace.modelFile }),
  }
}

export function serveStepper(stepper: Stepper, port: MessagePort): void {
  const reply = (message: StepperReply): void => port.postMessage(message)
  port.onmessage = async ({ data: { id, method, args } }: MessageEvent<StepperCall>) => {
    try {
      reply({ id, answer: await Reflect.apply(stepper[method as keyof Stepper], stepper, args) })
    } catch (error) {
      reply({ id, error: error instanceof Error ? error.message : String(error) })
    }
  }
}
