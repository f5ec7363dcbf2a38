/** Adds the code behind its counterexamples to the outcome of a check or a search. */

import type { PropertyVerdict } from '../../../explore/index.js'
import { isScript } from '../../../kernel/base/property-kinds/index.js'
import type { Trace, TraceCode } from '../../../traces/index.js'
import type { Target } from '../../loading/targets.js'
import { reportPhase } from '../../platform/activity/index.js'
import { optionalPart } from '../../platform/optional-part.js'
import { awaitJob } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'

export interface WithCode {
  /** By property name. */
  readonly code?: ReadonlyMap<string, TraceCode>
}

interface Violations extends WithCode {
  readonly target: Target
  readonly properties: readonly PropertyVerdict[]
  readonly counterexamples: ReadonlyMap<string, Trace>
}

/** A counterexample is reported when it is found, and again with the outcome of its target. */
const known = new WeakMap<Trace, TraceCode | null>()

export async function addCode<Outcome extends Violations>(
  pool: WorkerPool,
  outcome: Outcome,
  stop: Stop,
  isShown: (property: PropertyVerdict, outcome: Outcome) => boolean,
): Promise<Outcome> {
  const { target, properties, counterexamples } = outcome
  const code = new Map<string, TraceCode>()
  for (const property of target.protocol.definition.runtime === undefined || target.protocol.variant !== null
    ? properties
    : []) {
    const trace = counterexamples.get(property.name)
    if (trace === undefined || isScript(property) || !isShown(property, outcome)) continue
    if (!known.has(trace) && stop.reason() === undefined) {
      reportPhase({ name: 'source lines of a counterexample' })
      const job = pool.run({ type: 'code', reference: target.reference, trace })
      const result = await optionalPart('the source lines', awaitJob(pool, job, stop))
      known.set(trace, result !== undefined && 'answer' in result ? result.answer : null)
    }
    if (known.get(trace)) code.set(property.name, known.get(trace)!)
  }
  return code.size === 0 ? outcome : { ...outcome, code }
}
