/** A promise of a real system, and the model-checking question that decides it. */
import type { LossCause } from '../../models/index.js'
import type { Settings, ValuesOf } from './setting.js'

/** A property of a catalogue protocol in one configuration. Plain data: it is a cache key and is sent to workers. */
export interface Question {
  readonly protocol: string
  readonly property: string
  readonly config: object
  /** A `sometimes` property that must be reached, or a pass would be vacuous. */
  readonly reached?: string
  /** State limit under the default fault budgets, if lower than the general limit. */
  readonly states?: number
  /** Minimum steps of the guided search that follows a truncated search. */
  readonly guidedSteps?: number
  /** True if the property cannot be violated once an operation has failed or lost its node. Such runs are pruned. */
  readonly needsSuccess?: boolean
  /** Faults that `--faults` may enable, in addition to those that the model declares. */
  readonly optionalFaults?: readonly string[]
}

export interface SystemPromise<S extends Settings> {
  /** Identifier for `--require` and `--show`. */
  readonly name: string
  readonly text: string
  /** Settings that the verdict depends on. Changes are sought among them, earlier ones first. */
  readonly settings: readonly (keyof S & string)[]
  /** Assumptions of the verdict, whatever the settings are. */
  readonly assumes: readonly string[]
  /** Returns an additional assumption that only some values need. */
  readonly caveat?: (values: ValuesOf<S>) => string | undefined
  /** Returns an unmodelled cause of loss that some values have. It makes a pass undecided and leaves a violation standing. */
  readonly hazard?: (values: ValuesOf<S>) => string | undefined
  /** Returns the reason why the promise does not apply, such as `no transactional.id is set`. */
  readonly inapplicable?: (values: ValuesOf<S>, isSet: (name: keyof S) => boolean) => string | undefined
  /** Returns the question, or the reason why the model cannot decide. */
  readonly question: (values: ValuesOf<S>, version: string) => Question | string
  /** Returns this promise's phrases for the causes that the model's explanation names (see `causePhrase`). */
  readonly causePhrases?: (hasWipe: boolean) => Readonly<Partial<Record<LossCause, string>>>
  /** Operational measure to suggest if no change of settings keeps the promise. Not checked by a search. */
  readonly mitigation?: string
}
