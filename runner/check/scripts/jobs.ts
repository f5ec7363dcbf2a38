/** Requests the jobs of a script, and sets their budgets, which are separate from those of every other search. */

import type { ContinuationRequest, ScriptFinding, ScriptResult, ScriptVerdict } from '../../../explore/scripts/index.js'
import type { DiagnosticReport } from '../../../kernel/guards/index.js'
import type { ExtendedClock } from '../../../kernel/system/time/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { WireTarget } from '../../loading/wire-target.js'
import { awaitJob, SHRINK_GRACE } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import { PHASE_BUDGETS } from '../budgets.js'

declare module '../../workers/messages.js' {
  interface CommandJobs {
    /** The target's only property is the script. */
    followScript: { readonly type: 'followScript'; readonly target: WireTarget; readonly states: number }
    continueScript: {
      readonly type: 'continueScript'
      readonly target: WireTarget
      readonly request: ContinuationRequest
      /** Present if the script leaps. */
      readonly time?: ExtendedClock
    }
  }
  interface Answers {
    followScript: ScriptResult & Pick<FollowedScript, 'diagnostics'>
    continueScript: { readonly findings: readonly ScriptFinding[] }
  }
  interface ProgressByJob {
    continueScript: readonly ScriptFinding[]
  }
}

/** The budgets of each script. */
export interface ScriptPlan {
  readonly states: number
  /** The steps of guided search from its end: in the first round of a check, and in the last. */
  readonly steps: { readonly first: number; readonly last: number }
}

interface ScriptEffort {
  /** Set if `guided` asks for more work than the check would do without it, and so must not lower these steps. */
  readonly keepsDefaults?: boolean
  /** The values of the flags. */
  readonly states?: number | undefined
  readonly guided?: number | undefined
  /** The cost of a step, relative to a pure handler's. */
  readonly cost: number
  /** Multiplies the budgets of the last round, and the states. */
  readonly factor?: number
}

export function scriptPlan({ states, guided, cost, factor = 1, keepsDefaults }: ScriptEffort): ScriptPlan {
  const { scripts, afterScripts } = PHASE_BUDGETS
  const stepsOf = (usual: number): number =>
    guided === undefined || keepsDefaults ? Math.max(guided ?? 0, Math.ceil(usual / cost)) : guided
  return {
    states: (states ?? Math.ceil(scripts.default / cost)) * factor,
    steps: { first: stepsOf(afterScripts.quick), last: stepsOf(afterScripts.default) * factor },
  }
}

export interface ScriptContext {
  readonly pool: WorkerPool
  readonly stop: Stop
  readonly wire: WireTarget
}

/** A script whose job was lost has a verdict, but no run. */
export interface FollowedScript extends Pick<ScriptResult, 'verdict'>, Partial<Pick<ScriptResult, 'path' | 'trace'>> {
  /** Present if it was not followed. */
  readonly diagnostics?: DiagnosticReport | undefined
}

export async function followInPool(
  { pool, stop, wire }: ScriptContext,
  { name }: AnyProperty,
  states: number,
): Promise<FollowedScript> {
  const interrupted = (reason: string): ScriptVerdict => ({ verdict: 'unknown', cause: 'interrupted', reason })
  const stopped = stop.reason()
  if (stopped !== undefined) return { verdict: interrupted(stopped) }
  const job = pool.run({ type: 'followScript', target: { ...wire, properties: [name] }, states })
  const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
  if ('lost' in result) return { verdict: interrupted(result.lost) }
  const { verdict, path, trace, diagnostics } = result.answer
  return { verdict, path, trace, diagnostics }
}

/** `onFindings` may be called several times, each time with all findings so far, so that an error loses none. */
export async function continueInPool(
  { pool, stop, wire }: ScriptContext,
  open: readonly string[],
  request: ContinuationRequest,
  time: ExtendedClock | undefined,
  onFindings: (findings: readonly ScriptFinding[]) => void,
): Promise<void> {
  if (open.length === 0 || stop.reason() !== undefined) return
  const job = pool.run(
    { type: 'continueScript', target: { ...wire, properties: open }, request, ...(time && { time }) },
    onFindings,
  )
  const result = await awaitJob(pool, job, stop)
  if ('answer' in result) onFindings(result.answer.findings)
}
