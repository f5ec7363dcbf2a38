/** Liveness properties: something eventually happens. They quantify over all fair infinite behaviours. */

import type { LivenessKind } from '../../kernel/base/property-kinds/index.js'
import { conditionsOf } from './conditions.js'
import { declareProperty } from './options.js'
import type { Fairness, LivenessProperty, PropertyOptions, RelativeView } from './property-types.js'
import { quantified, type SubjectPredicate } from './subjects.js'

// Suites import it from here, which a copy of them reads as `faultline/properties`.
export { isLiveness } from '../../kernel/base/property-kinds/index.js'

export interface LivenessOptions<View> extends PropertyOptions<View> {
  /**
   * Replaces the default: `weak` for `deliver`, `timeout`, `invoke` and `tick`. In a machine, it names actions, and the property
   * cannot pass without it.
   */
  readonly fairness?: Fairness
  /** Default: the whole state, except the remaining timeout budget. */
  readonly view?: RelativeView<View>
  /**
   * Lists the nodes, processes or other values for each of which the property must hold. The predicates get one as their second
   * argument. The list depends on `config` and, in a protocol, on `ids`, but not on the state.
   */
  readonly forEach?: (scope: Pick<View, keyof View & ('config' | 'ids')>) => Iterable<unknown>
}

/** Every fair behaviour reaches a state that satisfies `holds`. */
export function eventually<View>(
  name: string,
  holds: SubjectPredicate<View>,
  options: LivenessOptions<View> = {},
): LivenessProperty<View> {
  return declareProperty(eventually, options, livenessOf('eventually', name, null, holds, options))
}

/** On every fair behaviour, whenever `from` holds, `to` holds then or later. */
export function leadsTo<View>(
  name: string,
  from: SubjectPredicate<View>,
  to: SubjectPredicate<View>,
  options: LivenessOptions<View> = {},
): LivenessProperty<View> {
  return declareProperty(leadsTo, options, livenessOf('leadsTo', name, from, to, options))
}

/** On every fair behaviour, `holds` eventually becomes true and stays true. */
export function eventuallyAlways<View>(
  name: string,
  holds: SubjectPredicate<View>,
  options: LivenessOptions<View> = {},
): LivenessProperty<View> {
  return declareProperty(eventuallyAlways, options, livenessOf('eventuallyAlways', name, null, holds, options))
}

function livenessOf<View>(
  kind: LivenessKind,
  name: string,
  from: SubjectPredicate<View> | null,
  holds: SubjectPredicate<View>,
  { forEach, ...options }: LivenessOptions<View>,
): LivenessProperty<View> {
  const predicates = forEach === undefined ? { from, holds } : quantified(name, forEach, from, holds)
  return { kind, name, ...predicates, ...conditionsOf(options) }
}
