/** Finds the code behind the steps of a trace, in the thread that calls it. */
import {
  type FileNamer,
  findIgnoredMessages,
  findIncidentalOvertakes,
  stepCodesOf,
} from '../../../explore/analyses/causes/index.js'
import { type AnyProtocol, catchModelError, ModelError } from '../../../kernel/index.js'
import { isAssertionsProperty } from '../../../properties/internal.js'
import { codeLineText, type Trace, type TraceCode, type TraceEdit, traceKind } from '../../../traces/index.js'
import { type LoadedModel, terminalNamer } from '../../loading/instrumented-model.js'
import type { Target } from '../../loading/targets.js'
import { optionalPart } from '../../platform/optional-part.js'
import { findDurableHint } from './durable-hint.js'
import { describeDifference, findEdit } from './edit.js'
import { instrumentedRun, withinWatchdog } from './instrumented-run.js'

/** Like `findCode`, but a failure is only a warning. */
export const codeOfTrace = (
  model: LoadedModel,
  trace: Trace,
  nameOf?: FileNamer,
  earlier?: TraceCode,
): Promise<TraceCode | undefined> => optionalPart('the source lines', findCode(model, trace, nameOf, earlier))

/** Only the difference from the base, for a report without source lines. */
export const editOfTrace = (target: Target, trace: Trace): Promise<TraceEdit | undefined> =>
  optionalPart('the comparison with the base', findEdit(target, trace, terminalNamer(target.reference)))

/** For a trace that `other` follows to its end: a sentence on a step that could come next, if the two differ in one. */
export async function describeNextStep(
  model: LoadedModel,
  trace: Trace,
  other: AnyProtocol,
  names: { readonly own: string; readonly other: string },
): Promise<string | undefined> {
  if (!traceKind(trace).storesSchedule) return undefined
  const found = describeDifference(trace, model.protocol, other, { base: names.other, variant: names.own })
  if (found?.next === undefined) return undefined
  const edit = (await codeOfTrace(model, trace))?.edit
  // The edit is relative to the model's own base, which need not be `other`.
  const lines = edit?.sentence.startsWith(found.sentence.split(';')[0]!) ? edit.ranges.map(codeLineText) : []
  return `${found.sentence}.${lines.length === 0 ? '' : ` See ${lines.join(', ')}.`}`
}

/**
 * Returns `undefined` if there is nothing to say. A failed assertion already names its line. `earlier` is a result for the same
 * trace with other names of files. It saves the recheck of durable fields.
 */
export async function findCode(
  model: LoadedModel,
  trace: Trace,
  nameOf: FileNamer = terminalNamer(model),
  earlier?: TraceCode,
): Promise<TraceCode | undefined> {
  const { suite, protocol } = model
  const property = suite.properties.find(({ name }) => name === trace.property.name)
  if (property === undefined || isAssertionsProperty(suite, property.name)) return undefined
  const replayed = await instrumentedRun(model, trace)
  const edit = await findEdit(model, trace, nameOf, replayed)
  if (protocol.definition.runtime !== undefined && edit !== undefined) return { steps: [], edit }
  const steps = replayed === undefined ? [] : stepCodesOf(trace, replayed.executions.of(replayed.run), nameOf)
  const recheck = () => ({
    durable: earlier ? earlier.durable : findDurableHint(model, trace, property),
    incidentalOvertakes: findIncidentalOvertakes(trace, protocol, property),
    ignored: replayed ? findIgnoredMessages(trace, replayed.run, replayed.executions, nameOf) : [],
  })
  const found = catchModelError(() => withinWatchdog(recheck))
  const { durable, incidentalOvertakes = [], ignored = [] } = found instanceof ModelError ? {} : (found ?? {})
  const hasNews =
    edit !== undefined ||
    durable !== undefined ||
    incidentalOvertakes.length > 0 ||
    ignored.length > 0 ||
    steps.some((step) => step !== null)
  return hasNews
    ? {
        steps,
        incidentalOvertakes,
        ...(edit && { edit }),
        ...(durable && { durable }),
        ...(ignored.length > 0 && { ignored }),
      }
    : undefined
}
