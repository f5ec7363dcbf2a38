/** The result of a level's decision procedure, before evidence is built. */
import type { Limits } from '../../verdict.js'
import type { Observations } from '../observations/index.js'
import type { LevelRule } from './levels.js'

export type Decision =
  | {
      readonly verdict: 'valid'
      /** Algorithm name for the report, such as `order inference` or `search`. */
      readonly algorithm: string
    }
  | {
      readonly verdict: 'invalid'
      readonly algorithm: string
      /**
       * A core of nodes, not necessarily minimal, that remains invalid when restricted to reads from each other and
       * from the initial state.
       */
      readonly nodes: readonly number[]
    }
  | {
      readonly verdict: 'unknown'
      readonly reason: string
      /** Set if the cause is the history, so that a higher limit would not help. */
      readonly isUndecidable?: true
      /** See `CheckResult`. */
      readonly awaitsAnswer?: true
    }

/** Decides one level. The caller has already checked for single-read flaws. */
export type Decide = (observations: Observations, rule: LevelRule, limits: Limits) => Decision
