/**
 * The definition of a fair run, which the graph search, random runs, probes and replay all apply. It is that of TLA+ (Lamport,
 * "Specifying Systems", sections 8.4 and 8.6), with one action for each label.
 *
 * A step that changes nothing is a stuttering step: it neither enables its label nor counts as taking it. An infinite run stays in
 * one state, or repeats some states and steps forever. It is fair if every weakly fair label is taken in those steps or disabled
 * in one of those states, and every strongly fair label is taken or disabled in all of them.
 *
 * A view must not change which runs are fair. So a hidden step, which changes only what the view leaves out, counts as taking its
 * label. It does not enable the label: it could be inserted into any cycle through its state, so no cycle needs to show it.
 * A step that gives a waiting message another label, by shifting the view's base, satisfies weak fairness for the old label, since
 * the next message to have that label is another one. Both rules may admit an unfair cycle, which `view-check.ts` rejects.
 *
 * `horizon.ts` says which cycles at the end of a clock's time are fair to `tick`.
 */
import type { Fairness } from '../../../properties/internal.js'

/** Steps with the same label count as one action. */
export interface FairnessLabel {
  /** The names under which a property can request fairness for it, the most general first: `deliver`, `deliver vote`. */
  readonly kinds: readonly string[]
  /** Its name in reports. */
  readonly name: string
  /** Whether the step is limited by a search bound rather than by a fault budget. */
  readonly isBounded: boolean
  /** Reports never suggest making a fault fair. A property can do so only for a process's fault, by naming it. */
  readonly isFault?: boolean
  /** Set if it is fair under every assumption. */
  readonly isInevitable?: boolean
}

export const STRENGTH = { none: 0, weak: 1, strong: 2 } as const
/** The strength of each label, by its index. */
export type Strengths = Uint8Array

export function strengthOf({ weak = [], strong = [] }: Fairness, { kinds, isInevitable }: FairnessLabel): number {
  if (kinds.some((kind) => strong.includes(kind))) return STRENGTH.strong
  return isInevitable || kinds.some((kind) => weak.includes(kind)) ? STRENGTH.weak : STRENGTH.none
}

export const strengthsOf = (fairness: Fairness, labels: readonly FairnessLabel[]): Strengths =>
  Uint8Array.from(labels, (label) => strengthOf(fairness, label))

/** A vertex stands for the states that a property does not tell apart, so this holds for hidden steps too. */
export const isStuttering = (source: number, target: number): boolean => source === target

/** The states and steps that a run repeats forever. */
export class RecurrentSet {
  #states = 0
  /** By label, the number of states that enable it. */
  readonly #enabledIn = new Map<number, number>()
  readonly #taken = new Set<number>()
  readonly #shifted = new Set<number>()

  /** `enabled` has the label of every step that leaves the vertex, once. */
  addState(enabled: Iterable<number>): void {
    this.#states++
    for (const label of enabled) this.#enabledIn.set(label, (this.#enabledIn.get(label) ?? 0) + 1)
  }

  /** For a step that changes the state. */
  addStep(label: number): void {
    this.#taken.add(label)
  }

  addShift(label: number): void {
    this.#shifted.add(label)
  }

  /** The labels that make the run unfair. It is fair if there are none. */
  starvedLabels(strengthAt: (label: number) => number): number[] {
    const starved: number[] = []
    for (const [label, states] of this.#enabledIn) {
      const strength = this.#taken.has(label) ? STRENGTH.none : strengthAt(label)
      if (
        strength === STRENGTH.strong ||
        (strength === STRENGTH.weak && states === this.#states && !this.#shifted.has(label))
      )
        starved.push(label)
    }
    return starved
  }
}
