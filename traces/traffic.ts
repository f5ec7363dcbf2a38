/** Adds to the trace of a simulation the versions of its real servers, and their statements. */
import { type Run, stepEffects } from '../kernel/index.js'
import { recordTrace, type TraceContext } from './record.js'
import type { Trace, TraceStep } from './trace.js'

/** The additions come after the fingerprint, since they name source lines and versions. */
export function recordTraceWithTraffic(run: Run, context: TraceContext): Trace {
  const trace = recordTrace(run, context)
  const { system, states, choices } = run
  const { servers, annotate } = system.cluster.protocol.definition.runtime ?? {}
  if (!servers || !annotate) return trace
  const steps = trace.steps.map((step, i) => {
    const { reaction } = stepEffects(system, states[i]!, choices[i]!)
    return { ...step, ...(reaction && annotate(system as never, states[i] as never, reaction as never)) }
  })
  return { ...trace, servers, steps }
}

export const withoutTraffic = ({ traffic: _, ...step }: TraceStep): TraceStep => step
