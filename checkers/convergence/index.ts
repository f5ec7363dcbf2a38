/**
 * Do all replicas hold the same in the end, and is it what was written?
 *
 * The last reads of each replica are compared with each other, and with the updates that were acknowledged before them.
 * Source: Shapiro, Preguiça, Baquero & Zawirski, "Conflict-free replicated data types" (2011), section 2.2. Assumes
 * that a history ends with reads of each replica, after all updates. O(operations, and elements × replicas). Read next:
 * `final-reads.ts`, which says when a history is quiet, then `replicas-agree.ts`.
 */
import type { TallyEvidence } from '../tally/index.js'
import type { HistoryChecker } from '../verdict.js'
import type { ConvergenceOptions } from './checker.js'
import { noLostUpdates } from './lost-updates.js'
import { replicasAgree } from './replicas-agree.js'
import { noResurrections } from './resurrections.js'

interface ConvergenceCheckers {
  readonly 'replicas-agree': (options?: ConvergenceOptions) => HistoryChecker<TallyEvidence>
  readonly 'no-lost-updates': (options?: ConvergenceOptions) => HistoryChecker<TallyEvidence>
  readonly 'no-resurrections': (options?: ConvergenceOptions) => HistoryChecker<TallyEvidence>
}

/** By name. Each module begins with what its checker asks of a history, and what it finds. */
export const convergenceCheckers: ConvergenceCheckers = {
  'replicas-agree': replicasAgree,
  'no-lost-updates': noLostUpdates,
  'no-resurrections': noResurrections,
}

export type { ConvergenceOptions } from './checker.js'
