/** Replays a trace on the instrumented copy of its model. */
import { Executions } from '../../../explore/analyses/causes/index.js'
import { ModelError, type Run } from '../../../kernel/index.js'
import { ReplayMismatch, systemOf, type Trace, traceKind } from '../../../traces/index.js'
import { type InstrumentedModel, instrumentedModel, type LoadedModel } from '../../loading/instrumented-model.js'
import { logVerbose } from '../../platform/verbose.js'
import { runWithWatchdog } from '../../workers/watchdog.js'

/** A handler may loop in a state that only a change of the model makes reachable. */
const WATCHDOG_MS = 60_000

export interface InstrumentedRun extends InstrumentedModel {
  readonly run: Run
  readonly executions: Executions
}

/** Returns `undefined` if the source is not available, or no longer behaves as the trace records. */
export async function instrumentedRun(model: LoadedModel, trace: Trace): Promise<InstrumentedRun | undefined> {
  const copy = await instrumentedModel(model, 'values')
  if (copy === undefined) return undefined
  try {
    return {
      ...copy,
      run: traceKind(trace).replay(trace, systemOf(trace, copy.protocol)),
      executions: new Executions(copy.probes),
    }
  } catch (error) {
    if (!(error instanceof ReplayMismatch || error instanceof ModelError)) throw error
    logVerbose(() => `the instrumented model does not reproduce the trace: ${error.message}`)
    return undefined
  }
}

/** Returns `undefined` if a changed model does not return. */
export function withinWatchdog<T>(action: () => T, timeoutMs = WATCHDOG_MS): T | undefined {
  try {
    return runWithWatchdog(action, timeoutMs)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return undefined
    throw error
  }
}
