/** Resolves the argument of `explore`: a target in its initial state, or the steps of a trace. */

import { settingOfTrace } from '../../explore/analyses/stepper/index.js'
import { ModelError, type ScheduledEvent } from '../../kernel/index.js'
import { configName, expectApplicableFaults, namedTarget, type ProtocolReference } from '../../runner/loading/index.js'
import type { TargetFlags } from '../../runner/options/index.js'
import { readText, UsageError } from '../../runner/platform/index.js'
import { protocolOfTrace, replayOnModel } from '../../runner/replay/index.js'
import { parseTraceOfAny, systemOf, traceKind } from '../../traces/index.js'
import { isItfTrace } from '../../traces/itf/index.js'
import type { Report, ReportSources, StepperSetting } from '../../traces/report/index.js'
import { sourcesOf } from '../pages/source/sources.js'
import { reportOfFile, sourcesOfFile } from '../pages/trace-report.js'

/** The explorer looks for a violation of one property. */
type StartFlags = Omit<TargetFlags, 'property'> & { readonly property?: string }

export interface ExplorerStart {
  /** The display name. */
  readonly name: string
  readonly reference: Pick<ProtocolReference, 'file' | 'suite'>
  readonly setting: StepperSetting
  readonly path: readonly ScheduledEvent[]
  /** The report of the trace. Absent for a target, whose initial report comes from the model. */
  readonly report?: Report
  /** The model's source code. */
  readonly sources?: ReportSources | undefined
}

/** Throws `UsageError` if `word` is neither a target nor a trace. */
export async function resolveExplorerStart(word: string, flags: StartFlags): Promise<ExplorerStart> {
  return /\.json$/.test(word) ? startFromTrace(word, flags) : startFromTarget(word, flags)
}

async function startFromTarget(word: string, flags: StartFlags): Promise<ExplorerStart> {
  const target = await namedTarget(word, 'explore', { ...flags, needsNoProperties: true })
  expectApplicableFaults([target], flags.faults)
  const { reference, config, caughtBy, name, suite, protocol } = target
  const value = typeof config === 'string' ? protocol.definition.configs[config]! : config
  const faults = Object.entries(flags.faults ?? {}).map(([name, limit]) => [name, limit === Infinity ? null : limit])
  return {
    name: `${name} (${configName(target)})`,
    reference,
    setting: {
      variant: reference.variant,
      config: config as StepperSetting['config'],
      ...(faults.length === 0 ? {} : { faults: Object.fromEntries(faults) }),
      property: flags.property ?? caughtBy,
    },
    path: [],
    sources: sourcesOf({ file: reference.file, suite, protocol }, value),
  }
}

async function startFromTrace(file: string, { modelFile, ...flags }: StartFlags): Promise<ExplorerStart> {
  const given = Object.entries({ config: flags.config, property: flags.property, faults: flags.faults })
  const name = given.find(([, value]) => value !== undefined)?.[0]
  if (name !== undefined) throw new UsageError(`expected no --${name} with ${file}: a trace has its own`)
  const text = readText(file)
  if (isItfTrace(text)) throw new UsageError(`expected one of our traces, got ${file}, which is in ITF`)
  const trace = parseTraceOfAny(text, file)
  const found = await protocolOfTrace(trace, file, modelFile)
  const sources = await sourcesOfFile(trace, file, modelFile)
  try {
    return {
      name: `${file} (${trace.protocol}${trace.variant === null ? '' : `/${trace.variant}`})`,
      reference: { file: found.file, suite: found.key },
      setting: settingOfTrace(found.suite, trace),
      ...(sources === undefined ? {} : { sources }),
      ...(traceKind(trace).storesSchedule
        ? { path: trace.steps.map(({ event }) => event), report: await reportOfFile(trace, file, modelFile) }
        : { path: replayOnModel(systemOf(trace, found.protocol), trace, file).schedule() }),
    }
  } catch (error) {
    if (!(error instanceof ModelError)) throw error
    throw new UsageError(`${file} does not fit the model: ${error.message} (the model changed since it was recorded)`)
  }
}
