/** The parts of a trace that describe real servers: their versions and statements. */
import { type Run, stepEffects } from '../kernel/index.js'
import type { Trace, TraceStep } from './trace.js'

/** Empty without a server. The fingerprint leaves these parts out, since they name source lines and versions. */
export function recordTraffic(
  { system, states, choices }: Run,
  steps: readonly TraceStep[],
): Partial<Pick<Trace, 'servers' | 'steps'>> {
  const { servers, annotate } = system.cluster.protocol.definition.runtime ?? {}
  if (!servers || !annotate) return {}
  const annotated = steps.map((step, i) => {
    const { reaction } = stepEffects(system, states[i]!, choices[i]!)
    return { ...step, ...(reaction && annotate(system as never, states[i] as never, reaction as never)) }
  })
  return { servers, steps: annotated }
}

export const withoutTraffic = ({ traffic: _, ...step }: TraceStep): TraceStep => step
