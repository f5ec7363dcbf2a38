/**
 * History checkers. Each returns a verdict with evidence, whether the history comes from a model or a real system.
 *
 * | folder | checks |
 * |---|---|
 * | `linearizability/` | each operation takes effect atomically between its call and return |
 * | `sequential-consistency/` | one total order agrees with every client's program order |
 * | `session-guarantees/` | per-client guarantees such as read-your-writes |
 * | `consistency/` | consistency levels of single reads and writes |
 * | `isolation/` | transaction isolation levels |
 * | `delivery/` | message loss, duplication and order |
 * | `convergence/` | final replica states |
 * | `workloads/` | Jepsen's standard workloads |
 * | `doubts/` | whether a history supports the verdict of any of these |
 */
export { type ConsistencyLevel, causal, consistency, consistencyLevels,
  impliesConsistency } from './consistency/index.js'
export { type ConvergenceOptions, convergenceCheckers } from './convergence/index.js'
export { type BankOptions, type CounterOptions, type DeliveryOptions, deliveryCheckers, type LongForkOptions,
  type OrderOptions, type SetFullOptions, type TallyEvidence, type TallyExample,
  type TallyFinding } from './delivery/index.js'
export { checkHistory, type Definition, explainIsolation, type IsolationEvidence, type IsolationLevel,
  type IsolationOptions, type IsolationResult, implies, isolation, isolationLevels, type Lattice, type LatticeLevel,
  levelNamed, levelsNear, type Transactional } from './isolation/index.js'
export { type Call, casRegister, kv, type LinearizabilityEvidence, linearizable, type NotLinearizableEvidence,
  type OperationSpecification, register, reject, type SequentialSpecification, specificationNamed, specificationNames,
  specifications } from './linearizability/index.js'
export { historyMatchers } from './matchers.js'
export { sequential } from './sequential-consistency/index.js'
export { type Deed, type OrderStep, type SessionChecker, type SessionConflict, type SessionEvidence,
  type SessionGuarantee, type SessionOptions, type SessionsBroken, type SessionsKept, sessionCheckers,
  sessionGuarantees, type WriteOrder } from './session-guarantees/index.js'
export { type CheckResult, type Evidence, type HistoryChecker, type Limits, type Naming, type Verdict,
  worst } from './verdict.js'
