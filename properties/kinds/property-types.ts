/** Properties as data. `property.ts`, `step.ts` and `liveness.ts` construct them. */

import type { HistoryChecker } from '../../checkers/index.js'
import type { LivenessKind } from '../../kernel/base/property-kinds/index.js'
import type { AnyView, NodeId } from '../../kernel/index.js'
import type { AnyMachine } from '../../kernel/machine/index.js'
import type { StepEvent } from '../../kernel/system/index.js'
import type { ConditionOptions, Conditions } from './conditions.js'
import type { Past } from './past.js'

interface Explained<View> {
  /**
   * Explains a violating state to the reader of the counterexample, in one or more sentences. If they refer to no step
   * (`past.at`), a sentence is added that says when the state they read last changed. It may be called more than once.
   * Without it, the explanation lists the values that the property read.
   */
  readonly explain?: (view: View, past: Past<View>) => string | readonly string[]
}

interface Weakenable<View> {
  /**
   * Properties that this one implies. A suite checks them only if it gives this one up with `acceptedAnomalies`, so that a far worse
   * bug cannot pass as the accepted anomaly. They are declared like any other, and can be accepted in turn.
   */
  readonly weaker?: readonly Property<View>[]
}

/** Where a property applies, where it is expected to be refuted, and how a violation is explained. */
export interface PropertyOptions<View> extends ConditionOptions<View>, Explained<View>, Weakenable<View> {}

export interface Common<View> extends Conditions, Explained<View>, Weakenable<View> {
  readonly name: string
}

export interface StateProperty<View> extends Common<View> {
  readonly kind: 'always' | 'sometimes' | 'finally'
  readonly holds: Predicate<View>
  /** @internal Of a `finally`. */
  readonly ignoredTimers?: readonly string[] | ((config: never) => readonly string[])
}

export interface HistoryProperty<View> extends Common<View> {
  readonly kind: 'history'
  readonly checker: HistoryChecker
}

/** One event that matches `pattern`, or the steps up to the first state that satisfies `until`. */
export type DeclaredLine<View> =
  | { readonly pattern: Readonly<Record<string, unknown>> }
  | { readonly among: readonly string[] | undefined; readonly until: StateProperty<View> }

export interface ScriptProperty<View> extends Common<View> {
  readonly kind: 'script'
  /** False in every state: only a run can follow a script. */
  readonly holds: Predicate<View>
  /** @internal */
  readonly lines: readonly DeclaredLine<View>[]
}

export type AnyScript = ScriptProperty<AnyView>

export type Property<View> =
  StateProperty<View> | HistoryProperty<View> | StepProperty<View> | LivenessProperty<View> | ScriptProperty<View>
/** A property with its view type erased. */
export type AnyProperty = Property<AnyView>

/**
 * `Given`, if it is a property of a protocol that the one with this view extends by messages, roles or state fields. Unlike a
 * second `Property<…>` in a union, it leaves the inferred parameters of inline properties as they are.
 */
export type BaseProperty<Given, View> = Given &
  ([Given] extends [Property<never> & { readonly explain?: (view: SharedView<View>, past: never) => unknown }]
    ? unknown
    : never)

/** Only two members of a view get a wider type when messages or roles are added. A protocol without types takes any property. */
type SharedView<View> = unknown extends View['observers' & keyof View]
  ? never
  : Omit<View, 'inFlight' | 'stateOf'> & { readonly inFlight: never; readonly stateOf: never }

/** A state predicate. If it has `parts`, results are cached per part. */
export interface Predicate<View> {
  (view: View): boolean
  /** Returns the conjuncts of the predicate, given node ids by role as in `view.ids`. */
  readonly parts?: (ids: Ids) => readonly ((view: View) => boolean)[]
}

export type Ids = Readonly<Record<string, readonly NodeId[]>>

/** `holds` within the bounds explored, or `refuted` by a counterexample. */
export type Expectation = 'holds' | 'refuted'

/** A part of a node's state that changed although it must not. `path` holds the keys that lead to it. */
export interface IllegalChange {
  readonly path: readonly unknown[]
  readonly from: unknown
  readonly to: unknown
}

declare const viewType: unique symbol

/** A rule about one node's own state. It needs no global state, so a search judges each reaction once. */
export interface NodeStepRule<View = never> {
  readonly form: 'node'
  readonly role: string
  readonly holds: (before: never, after: never, event: StepEvent) => boolean
  /** Present for the rules about one field. They treat the events of all nodes alike. */
  readonly field?: {
    /** Absent if a function selects the value. */
    readonly name: string | undefined
    /** Completes "it …", as in `must never decrease`. */
    readonly demand: string
    findChange(before: never, after: never): IllegalChange | undefined
    /** @internal Present if a function selects the value. Whether it gives one in this state. */
    hasValue?(state: never): boolean
    /** @internal Present if the option `unset` exempts a value. Holds the one that was given. */
    readonly unset?: { readonly value: unknown }
  }
  readonly [viewType]?: (view: View) => void
}

export interface GeneralStepRule {
  readonly form: 'general'
  readonly holds: (before: never, after: never, event: never) => boolean
}

export interface RefinementRule {
  readonly form: 'refinement'
  readonly machine: AnyMachine
  readonly map: (view: never) => object
  readonly config: string | object | ((config: never) => string | object) | undefined
  readonly via: ((from: never, to: never) => readonly object[]) | undefined
}

export type StepRule = GeneralStepRule | NodeStepRule | RefinementRule

export interface StepProperty<View> extends Common<View> {
  readonly kind: 'step'
  /** True of every state: only `step` can be violated. */
  readonly holds: Predicate<View>
  readonly step: StepRule
  readonly explainStep?: (before: never, after: never, event: never, past: never) => string | readonly string[]
}

export type AnyStepProperty = StepProperty<AnyView>

/**
 * The kinds of step that cannot be postponed forever. In protocols: `deliver`, `timeout`, `invoke` and `tick`; for one
 * message type or timer, `deliver vote` or `timeout election`; and for repairs, `restart`, `resume` and `heal`. Faults are
 * never fair. In plain machines: the names of actions, processes and their steps.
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

/** A machine has no `ids`. */
export interface ForEachScope {
  readonly config: object
  readonly ids?: object
}

export interface SubjectBinding<View> {
  readonly subject: string
  readonly from: Predicate<View> | null
  readonly holds: Predicate<View>
}
