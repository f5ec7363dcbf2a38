/** Validates a lasso of a protocol or a machine against the definition. Every finding of a run, and every replay, goes through it. */
import { isPersistence } from '../../../kernel/base/property-kinds/index.js'
import { ModelError, type State } from '../../../kernel/index.js'
import { type Fairness, instancesOf, type LivenessProperty } from '../../../properties/internal.js'
import { STRENGTH, strengthOf } from './fairness.js'
import type { HorizonLabels } from './horizon.js'
import { type LassoPath, LazyGraph } from './lazy-graph.js'
import type { FairModel, LabelledSteps } from './steps.js'

type StateTest = (state: State) => boolean

export class LassoValidator<View = never> {
  readonly fairness: Fairness
  /** Throws `ModelError` if the predicate throws. */
  readonly isGoal: StateTest
  readonly #isTrigger: StateTest | undefined
  readonly #strengths: number[] = []

  /** For a property with `forEach`, `property` is one of its instances. */
  constructor(
    private readonly model: FairModel,
    readonly property: LivenessProperty<View>,
    readonly steps: LabelledSteps,
  ) {
    const testOf = (role: 'holds' | 'from'): StateTest => {
      const predicate = model.predicate(property as LivenessProperty<never>, role)
      return (state) => {
        const answer = predicate(state)
        if (typeof answer === 'boolean') return answer
        throw new ModelError(`${model.name}: property '${property.name}'`, answer)
      }
    }
    this.fairness = model.fairnessOf(property)
    this.isGoal = testOf('holds')
    this.#isTrigger = property.from === null ? undefined : testOf('from')
  }

  readonly strengthAt = (label: number): number => {
    this.#strengths[label] ??= strengthOf(this.fairness, this.steps.labels[label]!)
    return this.#strengths[label]
  }

  /** For each state of a run, whether an obligation is pending there. That of `eventuallyAlways` never ends. */
  pendingIn(states: readonly State[]): boolean[] {
    if (isPersistence(this.property)) return states.map(() => true)
    let isPending = this.#isTrigger === undefined
    return states.map((state) => {
      isPending = (isPending || this.#isTrigger?.(state) === true) && !this.isGoal(state)
      return isPending
    })
  }

  /** Returns why the lasso does not violate the property, or `undefined` if it does. Messages count steps from 1. */
  flawOf(path: LassoPath, graph = new LazyGraph(this.steps)): string | undefined {
    const { states, start } = path
    if (graph.vertexOf(states[start]!) !== graph.vertexOf(states.at(-1)!)) {
      const same = this.property.view === undefined ? 'the one' : 'like the one'
      return `the state after step ${states.length - 1} is not ${same} after step ${start}`
    }
    const satisfaction = this.#satisfactionOf(path)
    if (satisfaction !== undefined) return satisfaction
    const [starved] = this.starvedLabels(path, graph)
    if (starved === undefined) return undefined
    return `'${this.steps.labels[starved]!.name}' is postponed forever, which is not fair`
  }

  starvedLabels(path: LassoPath, graph: LazyGraph): number[] {
    return graph.recurrentSetOf(path, this.#timelessCycle(path)).starvedLabels(this.strengthAt)
  }

  /** The labels of each state, if the cycle lies at the horizon, and would be the same while fair ticks go on. */
  #timelessCycle({ states, start, labelAt }: LassoPath): HorizonLabels[] | undefined {
    const property = this.property as LivenessProperty<never>
    const cycle: HorizonLabels[] = []
    for (let position = start; position < states.length; position++) {
      const labels = this.steps.atHorizon?.(states[position]!)
      if (labels === undefined || this.strengthAt(labels.tick) === STRENGTH.none) return undefined
      if (this.model.readsTime!(property, states[position]!)) return undefined
      if (position < states.length - 1 && labels.timed.includes(labelAt(position))) return undefined
      cycle.push(labels)
    }
    return cycle
  }

  #satisfactionOf({ states, start }: LassoPath): string | undefined {
    if (isPersistence(this.property))
      return states.slice(start).every(this.isGoal) ? 'it holds in every state of the cycle' : undefined
    const last = states.findLastIndex(this.isGoal)
    if (last >= start) return `it is satisfied after step ${last}, in the cycle`
    if (this.#isTrigger === undefined) return last < 0 ? undefined : `it is satisfied after step ${last}`
    return states.slice(last + 1).some(this.#isTrigger) ? undefined : 'no state requires it'
  }
}

/** One for each instance of the property. They share their labels. */
export function validatorsOf<View>(model: FairModel, property: LivenessProperty<View>): LassoValidator<View>[] {
  const steps = model.stepsUnder(property.view as LivenessProperty<never>['view'])
  return instancesOf(property, model.scope).map((instance) => new LassoValidator(model, instance, steps))
}

/** Returns why the lasso violates none of these instances of a property, or `undefined` if it violates one. */
export function flawForAll<View>(validators: readonly LassoValidator<View>[], path: LassoPath): string | undefined {
  const flaws = validators.map((validator) => validator.flawOf(path))
  if (flaws.includes(undefined)) return undefined
  if (new Set(flaws).size === 1) return flaws[0]
  return flaws.map((flaw, i) => `for ${validators[i]!.property.subject}, ${flaw}`).join('; ')
}
