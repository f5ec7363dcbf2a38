/** Labelled transitions of a cluster, including those that are disabled only by an exhausted budget. */

import { type BudgetName, EVENT, RECOVERIES } from '../../../kernel/base/events/index.js'
import {
  type AnyView,
  eventOf,
  kindOf,
  ModelError,
  protocolName,
  type State,
  type System,
  timeoutEvent,
  viewOf,
} from '../../../kernel/index.js'
import { isDeliverable } from '../../../kernel/system/index.js'
import { hasExpiredMessage, isExpired, NOTHING_AGED } from '../../../kernel/system/time/index.js'
import type { ForEachScope, RelativeView } from '../../../properties/internal.js'
import type { Judge } from '../../judging/judge.js'
import type { ClusterSpace } from '../../state-space/cluster-space.js'
import type { FairnessLabel } from './fairness.js'
import { type HorizonLabels, timedEvents } from './horizon.js'
import { fairnessFlaw, fairnessOf } from './labels.js'
import { asInvariant, livenessPredicate } from './predicates.js'
import { StateEquivalence } from './state-equivalence.js'
import type { FairModel, LabelledSteps, StepVisitor } from './steps.js'

/** The budget that each kind of recovery event spends. */
const SPENT_BY: ReadonlyMap<number, BudgetName> = new Map(RECOVERIES.map((name) => [EVENT[name], name]))

export class ClusterSteps implements LabelledSteps {
  readonly #events: number[] = []
  readonly #recoveries: readonly number[]

  constructor(
    readonly space: ClusterSpace,
    readonly equivalence: StateEquivalence,
  ) {
    this.#recoveries = [...SPENT_BY.values()].map((name) => space.system.at.budgets[name]).filter((slot) => slot >= 0)
  }

  get labels(): readonly FairnessLabel[] {
    return this.equivalence.labels
  }

  /**
   * Timers fire even if their budget is exhausted (see `StateEquivalence`). Recovery budgets are part of the fault
   * assumption, so a recovery without budget is reported as blocked.
   */
  of(state: readonly number[], visitor: StepVisitor): void {
    const { space, equivalence } = this
    const { system } = space
    this.#events.length = 0
    system.enabled(this.#withRecoveries(state), this.#events, this.#events)
    for (const event of this.#events) {
      if (space.mayHappen?.(event) === false) continue
      const label = equivalence.label(state, event)
      const recovery = SPENT_BY.get(kindOf(event))
      const slot = recovery === undefined ? -1 : system.at.budgets[recovery]
      if (slot >= 0 && state[slot] === 0) visitor.blocked(label)
      else this.#take(state, event, label, visitor)
    }
    for (const event of system.native?.hiddenByConstraint(state) ?? []) visitor.blocked(equivalence.label(state, event))
    for (const event of expiredDeliveries(system, state)) visitor.blocked(equivalence.label(state, event))
    if (system.budgetLeft(state, 'timeout') === 0) this.#fireTimersPastBudget(state, visitor)
    const { clock } = system.cluster
    if (clock !== null && system.timeAt(state) >= clock.horizon)
      visitor.blocked(equivalence.label(state, eventOf(EVENT.tick, 0)))
  }

  /**
   * A machine enables only the actions that change it, and those that are too wide to tell. One that leaves its
   * constraint changes it too, so a run that stops at the constraint is not fair to that action.
   */
  changingLabels(state: readonly number[]): number[] | undefined {
    const { space, equivalence } = this
    if (space.system.native === undefined || equivalence.view !== undefined) return undefined
    const events = space.system.native.hiddenByConstraint(state)
    space.system.enabled(state, events, events)
    const possible = events.filter((event) => space.mayHappen?.(event) !== false)
    return [...new Set(possible.map((event) => equivalence.label(state, event)))]
  }

  atHorizon(state: readonly number[]): HorizonLabels | undefined {
    const { system } = this.space
    const { clock, protocol } = system.cluster
    // The timers of a program fall due with time, without a handler that reads it.
    if (clock === null || system.timeAt(state) < clock.horizon || protocol.definition.runtime !== undefined)
      return undefined
    const [refilled, events] = [this.#withRecoveries(state), [] as number[]]
    system.enabled(refilled, events, events)
    const labelOf = (event: number): number => this.equivalence.label(state, event)
    return { tick: labelOf(eventOf(EVENT.tick, 0)), timed: timedEvents(system, refilled, events).map(labelOf) }
  }

  #take(state: readonly number[], event: number, label: number, visitor: StepVisitor): void {
    const count = this.space.system.alternativeCount(state, event)
    for (let alternative = 0; alternative < count; alternative++) {
      const after = this.space.after(state, event, alternative)
      visitor.step(label, after.words, after.length, event, alternative)
    }
  }

  /** Fires the timers that the bound forbids. These states lie outside the search, so a model error there only blocks the step. */
  #fireTimersPastBudget(state: readonly number[], visitor: StepVisitor): void {
    const { system } = this.space
    const { locals, cluster, at } = system
    const slot = at.budgets.timeout
    const refilled = slot < 0 ? state : state.with(slot, 1)
    for (let node = 0; node < cluster.nodes.length; node++) {
      if (!locals.canStep(state[node]!)) continue
      for (const timer of system.dueTimers(state[node]!, system.nowAt(state, node))) {
        const event = timeoutEvent(node, timer)
        if (system.isFreeFiring(state, event)) continue
        const label = this.equivalence.label(state, event)
        try {
          this.#take(refilled, event, label, visitor)
        } catch (error) {
          if (!(error instanceof ModelError)) throw error
          visitor.blocked(label)
        }
      }
    }
  }

  /** Refills the exhausted recovery budgets. */
  #withRecoveries(state: readonly number[]): readonly number[] {
    if (!this.#recoveries.some((slot) => state[slot] === 0)) return state
    const refilled = [...state]
    for (const slot of this.#recoveries) if (refilled[slot] === 0) refilled[slot] = 1
    return refilled
  }
}

/** Fairness treats these as pending, as it would without `maxDelay`. Otherwise an expiry would be a loss that liveness must survive. */
function expiredDeliveries(system: System, state: State): number[] {
  if (!hasExpiredMessage(system, state)) return []
  const fresh = state.with(system.at.ages, NOTHING_AGED)
  const isPending = (envelope: number, i: number): boolean =>
    isExpired(system, state, envelope) && isDeliverable(system, fresh, system.at.network + i)
  return [...new Set(system.inFlight(state).filter(isPending))].map((envelope) => eventOf(EVENT.deliver, envelope))
}

export function fairCluster(space: ClusterSpace, judge: Judge): FairModel {
  const { system } = space
  return {
    name: protocolName(system.cluster.protocol),
    scope: forEachScopeOf(system),
    fairnessOf: (property) => fairnessOf(property, system.cluster),
    fairnessFlaw: (fairness) => fairnessFlaw(fairness, system),
    stepsUnder: (view) => new ClusterSteps(space, new StateEquivalence(system, view as RelativeView<AnyView>)),
    predicate: (property, role) => livenessPredicate(judge, property, role),
    ...(system.cluster.clock !== null && {
      readsTime: (property, state) =>
        judge.memosOf(asInvariant(property, property.holds)).some((memo) => memo.reads(state, system.at.time)),
    }),
  }
}

export const forEachScopeOf = (system: System): ForEachScope => ({
  config: system.cluster.config,
  ids: viewOf(system, system.initial).ids,
})
