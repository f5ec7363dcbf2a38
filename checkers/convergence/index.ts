/**
 * Convergence checkers: replicas must end in the same state, and that state must reflect the acknowledged updates.
 *
 * Source: Shapiro, Preguiça, Baquero & Zawirski, "Conflict-free replicated data types" (2011), section 2.2. Assumes
 * that every replica is read after all updates. O(operations + elements × replicas). Start with `final-reads.ts`, which
 * defines quiescence, then `replicas-agree.ts`.
 */

import type { TallyEvidence } from '../tally/index.js'
import type { HistoryChecker } from '../verdict.js'
import { withCheckedOptions } from '../with-options.js'
import type { ConvergenceOptions } from './checker.js'
import { noLostUpdates } from './lost-updates.js'
import { replicasAgree } from './replicas-agree.js'
import { noResurrections } from './resurrections.js'

interface ConvergenceCheckers {
  readonly 'replicas-agree': (options?: ConvergenceOptions) => HistoryChecker<TallyEvidence>
  readonly 'no-lost-updates': (options?: ConvergenceOptions) => HistoryChecker<TallyEvidence>
  readonly 'no-resurrections': (options?: ConvergenceOptions) => HistoryChecker<TallyEvidence>
}

/** Checkers by name. Each module's header defines its requirements and findings. */
export const convergenceCheckers: ConvergenceCheckers = /* @__PURE__ */ withCheckedOptions<ConvergenceCheckers>(
  {
    'replicas-agree': replicasAgree,
    'no-lost-updates': noLostUpdates,
    'no-resurrections': noResurrections,
  },
  { 'replicas-agree': { initial: 0 }, 'no-lost-updates': { initial: 0 }, 'no-resurrections': { initial: 0 } },
)

export type { ConvergenceOptions } from './checker.js'
