/** Evaluates properties on the states of a plain machine. */
import {
  isInvariant,
  isReachability,
  isStepProperty,
  PROPERTY_KINDS,
  type PropertyJudgedOn,
} from '../../../kernel/base/property-kinds/index.js'
import { KernelBug, ModelError } from '../../../kernel/index.js'
import type { MachineState, MachineSystem } from '../../../kernel/machine/index.js'
import { findExit, impurityError } from '../../../kernel/machine-adapter/internal.js'
import type { AnyStepProperty } from '../../../properties/internal.js'
import { isDeadlockProperty } from '../../../properties/kinds/deadlock/index.js'
import type { MachineProperty } from '../../../properties/kinds/index.js'
import { type RowAnswer, SEEN } from '../../engine/engine.js'
import type { MachineRowModel } from '../../engine/machine-rows.js'
import type { PropertyAnswer } from '../../judging/judge.js'
import { machineStepJudge, type StepJudge } from '../../judging/steps/index.js'
import { PropertyMonitor, type PropertyProgress, type StopCondition } from './property-monitor.js'
import { type StepWatch, watchSteps } from './step-monitor.js'

type Property = MachineProperty<never>
type StatePredicate = Pick<Property, 'name' | 'holds'>

export class MachineJudge {
  readonly #answers = new Map<StatePredicate, (state: MachineState) => boolean>()
  readonly #steps = new Map<object, StepJudge>()

  constructor(readonly system: MachineSystem) {}

  stepsOf(property: PropertyJudgedOn<Property, 'steps'>): StepJudge {
    const judge = this.#steps.get(property) ?? machineStepJudge(this.system, property as unknown as AnyStepProperty)
    this.#steps.set(property, judge)
    return judge
  }

  violatingInitialState(judge: StepJudge): MachineState | undefined {
    let found: MachineState | undefined
    const note = (words: Int32Array): void => {
      if (found === undefined && judge.initialAnswer(Array.from(words)) !== true) found = Array.from(words)
    }
    if (judge.property.step.form === 'refinement') this.system.initial(note, note)
    return found
  }

  /** Returns the first successor beyond the constraint that violates an invariant. Those of `null` are initial states. */
  violatingExit(invariant: StatePredicate, state: MachineState | null): MachineState | undefined {
    return findExit(this.system, state, (after) => this.answer(invariant, after) !== true)?.after
  }

  /**
   * An exception counts as a violation, and its message is returned. Reading an unknown variable throws `ModelError`.
   */
  answer(property: StatePredicate, state: MachineState): PropertyAnswer {
    let holds = this.#answers.get(property)
    if (holds === undefined) {
      holds = this.system.memoised(`property '${property.name}'`, property.holds)
      this.#answers.set(property, holds)
    }
    try {
      return holds(state)
    } catch (error) {
      if (!(error instanceof ModelError) || error.cause === undefined) throw error
      return error.message
    }
  }
}

export class MachineMonitor extends PropertyMonitor<Property> {
  constructor(
    readonly judge: MachineJudge,
    override readonly model: MachineRowModel,
    properties: readonly Property[],
    stopCondition: StopCondition,
  ) {
    super(model, properties, stopCondition)
    for (const progress of this.progresses)
      if (isStepProperty(progress.property)) progress.judge = judge.stepsOf(progress.property)
    this.watch()
    if (judge.system.constraint === undefined) return
    // No state beyond the constraint is a deadlock. Without that watch, a checkpoint from before the property can be judged again.
    for (const progress of this.progresses)
      if (isInvariant(progress.property) && !isDeadlockProperty(progress.property)) this.#watchExits(progress)
  }

  /** The states beyond the constraint are never stored, so an invariant judges them as the ends of steps. */
  #watchExits(progress: PropertyProgress<Property>): void {
    const { property } = progress
    const { engine } = this.model
    const initial = this.judge.violatingExit(property, null)
    if (initial !== undefined) {
      progress.threw = this.#thrownIn(property, initial)
      this.decideByStep(progress, 0, false)
      return
    }
    const evaluate = this.functionsOf(progress)[0]!
    const step = this.model.onExits(() => {
      const result = evaluate()
      // The first match decides the property, and its state is at hand only now.
      if (result.answer === SEEN) progress.threw = this.thrown(property)
      return result
    })
    const seen = (state: number): void => this.decideByStep(progress, state, true)
    const number = engine.watchSteps({ step, seen, impure: () => this.impure(property) })
    progress.stepWatch = { readsNetwork: false, end: () => engine.wasm.endStepWatch(number) }
  }

  protected functionsOf({ property }: PropertyProgress<Property>): readonly (() => RowAnswer)[] {
    switch (PROPERTY_KINDS[property.kind].judgedOn) {
      case 'states':
        return [this.model.watchFunction(`property '${property.name}'`, property.holds, isReachability(property))]
      // These have watches of their own, or are judged on the finished graph.
      case 'steps':
      case 'behaviours':
        return []
      case 'scripts':
        throw new KernelBug('a script is not judged on states')
    }
  }

  protected override filtersOf(property: Property): readonly (() => RowAnswer)[] {
    const conditions = isDeadlockProperty(property) ? this.judge.system.deadlocks!.listConditions() : []
    return conditions.map((condition) => this.model.watchFunction(`property '${property.name}'`, condition, true))
  }

  protected violatesInitially(judge: StepJudge): boolean {
    return this.judge.violatingInitialState(judge) !== undefined
  }

  protected watchSteps(judge: StepJudge, seen: (state: number) => void): StepWatch {
    return watchSteps(this.model, judge, seen)
  }

  protected thrown(property: Property): string | undefined {
    return this.#thrownIn(property, this.model.state())
  }

  #thrownIn(property: Property, state: MachineState): string | undefined {
    const answer = this.judge.answer(property, state)
    return typeof answer === 'string' ? answer : undefined
  }

  protected impure({ name }: Property): Error {
    return impurityError(`${this.judge.system.machine.name}: property '${name}'`)
  }

  protected vacuityReason(_: Property, judged: number): string | undefined {
    if (judged !== 1) return undefined
    const within = this.judge.system.machine.definition.constraint === undefined ? '' : ' within the constraint'
    return `only the initial state was reached${within}`
  }
}
