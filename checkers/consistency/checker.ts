/** Maps each consistency level to its checker. */
import { linearizable, register, type SequentialSpecification } from '../linearizability/index.js'
import { sequential } from '../sequential-consistency/index.js'
import { sessionCheckers } from '../session-guarantees/index.js'
import type { HistoryChecker } from '../verdict.js'
import { causal } from './causal.js'
import { type ConsistencyLevel, knownConsistencyLevel } from './levels.js'

/**
 * Returns the checker of read/write histories for one level.
 * @param specification operation semantics for the linearizable and sequential levels. Defaults to registers that are
 * initially nil; pass the log specification for lists (`append`, `read`)
 */
export function consistency(
  level: ConsistencyLevel,
  specification: SequentialSpecification = register(),
): HistoryChecker {
  const known = knownConsistencyLevel(level)
  switch (known) {
    case 'linearizable':
      return linearizable(specification)
    case 'sequential':
      return sequential(specification)
    case 'causal':
      return causal()
    default:
      return sessionCheckers[known]()
  }
}
