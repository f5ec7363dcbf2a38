/** Replays a trace on the current model and evaluates its property again. */

import { recordFailures, replayAssertion } from '../../explore/analyses/assertions/index.js'
import { type ReplayVerdict, toModel } from '../../explore/exhaustive/model/index.js'
import { noProgressVerdict } from '../../explore/liveness/progress/index.js'
import { unwrapActionError } from '../../kernel/machine-adapter/internal.js'
import { failedAssertionOf, failureKindOf } from '../../kernel/vocabulary/assertions/index.js'
import { isAssertionsProperty } from '../../properties/internal.js'
import { COMPARISON_KIND } from '../../traces/compare/index.js'
import type { TraceExplanation } from '../../traces/explanation/index.js'
import type { Trace } from '../../traces/index.js'
import { systemOf, traceKind } from '../../traces/index.js'
import {
  kindMismatchError,
  modelOf,
  protocolOfTrace,
  type TracedModel,
  withMismatchAsUsageError,
} from '../loading/model-of-trace.js'
import { UsageError } from '../platform/errors.js'
import type { ReplayRequest } from '../workers/messages.js'
import type { ReplayOutput } from './result.js'

declare module '../workers/messages.js' {
  interface CommandJobs {
    replay: { readonly type: 'replay'; readonly request: ReplayRequest }
  }
  interface Answers {
    replay: ReplayOutput
  }
}

interface ReplayRun {
  readonly output: ReplayOutput
  readonly model: TracedModel
  /** The explanation of the violation on the current model; absent if the recorded one applies. */
  readonly explained: TraceExplanation | undefined
  /** The violating run of an implementation that has changed since the trace was recorded. */
  readonly current: Trace | undefined
}

/** Throws `UsageError` if the model does not behave as the trace records. */
export async function runReplay({ trace, file, modelFile }: ReplayRequest): Promise<ReplayRun> {
  const { terms } = traceKind(trace)
  if (trace.property.kind === COMPARISON_KIND)
    throw new UsageError(`expected --against with ${file}, which shows where two ${terms.kind}s differ, got none`)
  const { model, verdict } = await judgeTrace({ trace, file, modelFile })
  if (verdict === undefined) throw kindMismatchError(model.property, trace, file)
  const { failsAt, explained, isStalled, followed, ...more } = verdict
  const stall = isStalled && { verdict: 'unknown' as const, reason: noProgressVerdict(model.property).reason }
  const changed = followed && { stepsFollowed: followed.steps }
  return {
    model,
    explained,
    current: followed?.trace,
    output: replayJson(trace, failsAt, { property: model.property.name, ...more, ...stall, ...changed }),
  }
}

/** If a step now throws or fails an assertion, that is the result, whichever property the trace was recorded for. */
async function judgeTrace({
  trace,
  file,
  modelFile,
}: ReplayRequest): Promise<{ readonly model: TracedModel; readonly verdict: ReplayVerdict | undefined }> {
  const model = await modelOf(trace, file, modelFile)
  try {
    const verdict = withMismatchAsUsageError(trace, file, () =>
      trace.verdict === undefined && isAssertionsProperty(model.suite, model.property.name)
        ? replayAssertion(trace, model)
        : toModel(model.protocol).replay(trace, model.property),
    )
    return { model, verdict }
  } catch (error) {
    const failed = failedAssertionOf(unwrapActionError(error))
    if (failed === undefined) throw error
    const found = await protocolOfTrace(trace, file, modelFile)
    const recording = recordFailures(failureKindOf(failed), found.protocol, () => systemOf(trace, found.protocol))
    if (!isAssertionsProperty(found.suite, recording.property.name)) throw error
    const verdict = withMismatchAsUsageError(trace, file, () => replayAssertion(trace, recording))
    if (verdict.followed?.trace === undefined) throw error
    return { model: { ...found, ...recording }, verdict }
  }
}

export function replayJson(trace: Trace, failsAt: number | undefined, more: Partial<ReplayOutput> = {}): ReplayOutput {
  return {
    verdict: failsAt === undefined ? 'valid' : 'invalid',
    property: trace.property.name,
    steps: trace.steps.length,
    failsAt: failsAt ?? null,
    ...more,
    ...(traceKind(trace).storesSchedule && { fingerprint: trace.fingerprint }),
  }
}
