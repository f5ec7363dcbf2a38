/** Step properties: rules about a transition, which no single state can violate. */

import { type AnyView, ModelError } from '../../kernel/index.js'
import type { AnyMachine } from '../../kernel/machine/index.js'
import type { ActionEvent, StepEvent } from '../../kernel/system/index.js'
import { describeValue } from '../../kernel/value/index.js'
import { type ConditionOptions, conditionsOf } from './conditions.js'
import { declareProperty } from './options.js'
import type { Past } from './past.js'
import type { Common, Predicate, Property } from './property.js'

/** The event that goes with a view: an action for a machine, and otherwise an event of the protocol. */
export type EventOf<View> = View extends { readonly inFlight: readonly { readonly message: infer Message }[] }
  ? StepEvent<Message>
  : ActionEvent

export type StepPredicate<View> = (before: View, after: View, event: EventOf<View>) => boolean

export interface StepOptions<View> extends ConditionOptions<View> {
  /** Explains the violating step, in place of the values that the property read before and after it. */
  readonly explain?: (before: View, after: View, event: EventOf<View>, past: Past<View>) => string | readonly string[]
}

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
 * Every transition satisfies it, including faults and steps that change nothing. It adds nothing to the state.
 *
 *     everyStep<View>('the total is conserved', (before, after) => total(before) === total(after))
 *     everyStep<View>('decisions are final', writtenOnce('participant', 'decision'))
 */
export function everyStep<View>(
  name: string,
  holds: StepPredicate<View> | NodeStepRule<View>,
  options: StepOptions<View> = {},
): Property<View> {
  if (typeof holds !== 'function' && holds?.form !== 'node')
    throw new ModelError(
      `property '${name}'`,
      `expected a function (before, after, event) => boolean, got ${describeValue(holds)}`,
    )
  // As a step predicate it would see only the state before each step, and never the last one.
  if ('parts' in holds)
    throw new ModelError(`property '${name}'`, 'expected a rule about steps, got one about states: pass it to always')
  const step: StepRule = typeof holds === 'function' ? { form: 'general', holds } : holds
  return declareProperty(everyStep, options, stepProperty(name, step, options))
}

export function stepProperty<View>(name: string, step: StepRule, options: StepOptions<View>): StepProperty<View> {
  const { explain, ...conditions } = options
  const explained = explain && { explainStep: explain }
  return { kind: 'step', name, holds: () => true, step, ...explained, ...conditionsOf(conditions) }
}
