/** The result type of the comparison of a passing variant or edited copy with its base. */
import type { CostDifference } from '../../explore/analyses/costs/index.js'

/** What a variant or an edited copy gained and cost in one configuration. It never affects a verdict. */
export interface ChangeOutput {
  /** The protocol that was changed. */
  readonly base: string
  /** The names of the properties that a complete search proved, and that the base violates in the same configuration. */
  readonly gained: readonly string[]
  /** The costs that differ in sampled runs without faults. */
  readonly costs: readonly CostDifference[]
}

/** Whether the change of a variant or an edited copy took effect in one configuration. It never affects the verdict of a property. */
export interface ChangeEffect {
  /** The protocol that was changed. */
  readonly base: string
  /**
   * `steps`: a step of the runs or searches differed from the base's. `settings`: none did, but the configuration is new or
   * edited. `none`: only the base's behaviour was tested. `unknown`: no difference was seen, but not every step was compared.
   */
  readonly difference: 'steps' | 'settings' | 'none' | 'unknown'
  /** Whether a search saw every state, so that more effort would find no other difference. */
  readonly complete: boolean
}

/**
 * Where the change of a variant or an edited copy takes effect, although it did not in the scope that `exhaust` chose: in a
 * configuration or scope, in a generated world, or with raised bounds. `interrupted` means that a limit ended the look for such a place.
 */
export type UntestedChange =
  | { readonly type: 'config'; readonly config: string }
  | { readonly type: 'world' }
  | { readonly type: 'raised-bounds' }
  | { readonly type: 'interrupted' }
