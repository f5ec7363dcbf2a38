/** Maps each consistency level to its checker. */
import { ArgumentError } from '../../kernel/base/index.js'
import { type ConsistencyLevel, consistencyLevels, knownConsistencyLevel } from '../consistency-levels.js'
import { isolationLevels } from '../isolation/index.js'
import { linearizable, register, type SequentialSpecification } from '../linearizability/index.js'
import { sequential } from '../sequential-consistency/index.js'
import { sessionCheckers } from '../session-guarantees/index.js'
import type { HistoryChecker } from '../verdict.js'
import { causal } from './causal.js'

/**
 * Returns the checker of read/write histories for one level.
 * @param specification operation semantics for the linearizable and sequential levels. Defaults to registers that are
 * initially nil; pass the log specification for lists (`append`, `read`)
 */
export function consistency(
  level: ConsistencyLevel,
  specification: SequentialSpecification = register(),
): HistoryChecker {
  if (!consistencyLevels.includes(level) && isolationLevels.some((each) => each === level))
    throw new ArgumentError(
      `expected a consistency level of single operations, got '${level}', which is an isolation level of transactions: use isolation('${level}')`,
    )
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
