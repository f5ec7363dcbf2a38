/**
 * Keeps a verdict from claiming more than its history shows. The command, the library, the matchers and the properties of a
 * model all apply these rules, so that one history has one verdict. `test/histories/one-verdict.ts` compares them.
 *
 * An *obstacle*, such as a field that contradicts its operation's outcome, makes any verdict `unknown`. A *gap*, such as a
 * final read that never succeeded, makes only a pass `unknown`. O(events). Start with `with-doubts.ts`.
 */
export { checkBothReadings } from './ambiguous-results.js'
export { type CheckedHistory, checkedHistoryOf, checkedRecording } from './checked-history.js'
export { checkDurability } from './durability.js'
export { findGap, REAL_TIME_CHECKS } from './gaps.js'
export { findIgnoredResults } from './ignored-results.js'
export { findHistoryObstacle } from './obstacles.js'
export { REPLICA_CHECKS } from './unnamed-replicas.js'
export { applyDoubts, withDoubts, withoutDoubts } from './with-doubts.js'
