/** Liveness properties: something eventually happens. They quantify over all fair infinite behaviours. */

import { conditionsOf } from './conditions.js'
import { declareProperty } from './options.js'
import type { Common, Predicate, PropertyOptions } from './property.js'
import { type ForEachScope, quantified, type SubjectBinding, type SubjectPredicate } from './subjects.js'

export type LivenessKind = 'eventually' | 'leadsTo' | 'eventuallyAlways'

/**
 * The kinds of step that cannot be postponed forever. In protocols: `deliver`, `timeout`, `invoke` and `tick`; for one
 * message type or timer, `deliver vote` or `timeout election`; and for repairs, `restart`, `resume` and `heal`. Faults are
 * never fair. In plain machines: action names.
 *
 * Fairness applies separately to each message (by sender, receiver and content), timer, client, node and instance of a
 * quantified action. Stuttering steps do not count.
 */
export interface Fairness {
  /** Weak fairness: a step that is continuously enabled is eventually taken. */
  readonly weak?: readonly string[]
  /** Strong fairness: a step that is enabled infinitely often is taken infinitely often. */
  readonly strong?: readonly string[]
}

/** The state of a node of any role. */
type NodeStateOf<View> = View extends { readonly nodes: infer Nodes }
  ? Nodes[keyof Nodes] extends readonly (infer State)[]
    ? State
    : never
  : never
type MessageIn<View> = View extends { readonly inFlight: readonly { readonly message: infer Message }[] }
  ? Message
  : never

/**
 * A state abstraction for cycle detection, which expresses unbounded counters (terms, ballots) relative to `base`. It must
 * be a bisimulation; a search verifies this on every state that it visits, and a run on further turns of its cycle. Observers, histories and remaining bounds are
 * ignored.
 */
export interface RelativeView<View> {
  /** Its name in reports, such as `terms relative to the lowest`. */
  readonly name: string
  readonly base: (view: View) => number
  /** Maps a node's state to any value that compares by content, relative to the base. */
  readonly node: (state: NodeStateOf<View>, base: number) => unknown
  /** Maps a message in flight likewise, given the state of its receiver. */
  readonly message: (message: MessageIn<View>, base: number, receiver: NodeStateOf<View>) => unknown
}

export interface LivenessOptions<View> extends PropertyOptions<View> {
  /** Replaces the default: `weak` for `deliver`, `timeout`, `invoke` and `tick`; in a machine, for all actions. */
  readonly fairness?: Fairness
  /** Default: the whole state, except the remaining timeout budget. */
  readonly view?: RelativeView<View>
  /**
   * Lists the nodes, processes or other values for each of which the property must hold. The predicates get one as their second
   * argument. The list depends on `config` and, in a protocol, on `ids`, but not on the state.
   */
  readonly forEach?: (scope: Pick<View, keyof View & ('config' | 'ids')>) => Iterable<unknown>
}

export interface LivenessProperty<View> extends Common<View> {
  readonly kind: LivenessKind
  /** States that create the obligation; `null` for the initial states. */
  readonly from: Predicate<View> | null
  /** States that discharge the obligation. */
  readonly holds: Predicate<View>
  readonly fairness?: Fairness
  readonly view?: RelativeView<View>
  /** @internal With `forEach`: the predicates for each value, which are checked in place of the property's own. */
  readonly bindings?: ((scope: ForEachScope) => readonly SubjectBinding<View>[]) | undefined
  /** @internal In an instance of a property with `forEach`: its value, as text. */
  readonly subject?: string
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

/** Whether the property can only be violated by an infinite behaviour. */
export function isLiveness<P extends { readonly kind: string }>(property: P): property is P & { kind: LivenessKind } {
  return property.kind === 'eventually' || property.kind === 'leadsTo' || property.kind === 'eventuallyAlways'
}
