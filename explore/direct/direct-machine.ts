/**
 * Direct runs of a plain machine: random runs that call its actions without caches, on the very values that earlier actions returned.
 * Each call is compared with what searches compute from the stored, normalised form of the same state. A difference is a *divergence*,
 * and shows that a search would not see the machine as it is written.
 */
import { NARROW_OUTCOMES_MAX, TooManyOutcomes, wideWorkOf, workOfDraw } from '../../kernel/base/index.js'
import { isLiveness, isStepProperty } from '../../kernel/base/property-kinds/index.js'
import type { MachineState, MachineSystem } from '../../kernel/machine/index.js'
import {
  type DrawnOutcome,
  RawMachine,
  randomPicker,
  storedChoiceOf,
  valuePicker,
} from '../../kernel/machine-adapter/internal.js'
import { ORDINARY_TRIES_MAX, ValueMeter, workOfCalls } from '../../kernel/run/extra-work/index.js'
import { instancesOf, ofMachine } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { machineStepJudge } from '../judging/steps/index.js'
import type { RandomSource } from '../walks/schedulers/index.js'
import {
  type AnswerPair,
  DirectFailure,
  type DirectModel,
  type DirectStep,
  type DivergentCall,
  returnsTrue,
  type ValueForm,
} from './direct-model.js'
import { evaluateStep, type ViewedState, type ViewedStep } from './evaluations.js'
import { describeAction, MachineCalls } from './machine-calls.js'

/** Evaluates one property in a state, both directly and as searches do. `step` is `undefined` if no action led there. */
type Evaluator = (step: ViewedStep | undefined, after: ViewedState) => AnswerPair[]

/** Calls one action directly. Returns the successors, and whether searches compute the same ones. */
type Comparer = (from: MachineState) => { readonly successors: MachineState[]; readonly agrees: boolean }

/** An action with too many outcomes to list gets this many random draws to find an enabled one. After that, it counts as disabled. */
const DRAWS_MAX = 8
/** Comparing a combination of choices takes two calls. If an action has more combinations than this, only a random one is compared. */
const COMPARED_COMBINATIONS_MAX = 4

interface AttemptedStep {
  /** Absent if no action changes the state. */
  readonly taken?: { readonly action: number; readonly state: MachineState }
  readonly divergence: DivergentCall | undefined
}

export class DirectMachine implements DirectModel {
  readonly calls: MachineCalls
  /** Calls the actions without caches, and keeps values as they were returned. */
  readonly #raw: RawMachine
  readonly #evaluators = new Map<AnyProperty, Evaluator>()
  /** The extra work of the current step for actions with many outcomes, which the budget of direct runs must pay for. */
  #wideWork = 0
  #nextSeed = 0
  readonly #values = new ValueMeter()
  /** The calls of actions beyond the ordinary number for a step. No cache answers them here. */
  #extraCalls = 0

  constructor(private readonly system: MachineSystem) {
    // The guards must see `init` before it is called without them.
    system.initialWrites(`${system.machine.name}: init`)
    this.calls = new MachineCalls(system)
    this.#raw = new RawMachine(system)
  }

  get extraWork(): number {
    return this.#values.work + workOfCalls(this.#extraCalls)
  }

  *run(random: RandomSource, depth: number): Iterable<DirectStep> {
    const randomIndex = (count: number): number => random.nextInt(0, count - 1)
    this.#wideWork = 0
    let state = this.#raw.initial(randomIndex)
    let after = this.#withViews(state)
    if (!this.system.isWithin(after.stored)) return
    yield this.#directStepTo(after, undefined, undefined)
    for (let length = 0; length < depth; length++) {
      this.#wideWork = 0
      const { taken, divergence } = this.#takeRandomAction(state, randomIndex)
      if (taken === undefined) {
        yield { ...this.#directStepTo(after, undefined, divergence), isFinal: () => true }
        return
      }
      const { action, parameters } = this.system.actions[taken.action]!
      const step = { before: after, key: taken.action, event: () => ({ type: 'action', action, parameters }) }
      state = taken.state
      for (const value of this.#raw.internedValuesOf(state)) this.#values.add(value)
      after = this.#withViews(state)
      yield this.#directStepTo(after, step, divergence)
    }
  }

  #directStepTo(after: ViewedState, step: ViewedStep | undefined, divergence: DivergentCall | undefined): DirectStep {
    const evaluate = (property: AnyProperty): AnswerPair[] =>
      this.#evaluators.getOrInsertComputed(property, () => this.#evaluatorOf(property))(step, after)
    return { divergence, wideWork: this.#wideWork, evaluate, isFinal: () => false }
  }

  /** Pairs the stored form of a state with the views that properties get of it. */
  #withViews(state: MachineState): ViewedState {
    const raw = this.#raw
    const views = new Map<ValueForm, object>()
    const view = (form: ValueForm): object =>
      views.getOrInsertComputed(form, () => raw.variablesOf(raw.withValues(state, form)))
    return { stored: raw.intern(state), view }
  }

  /**
   * Takes a random action that changes the state. It tries all actions, and not just those that searches find enabled, because an
   * action that only searches find disabled is a divergence too.
   */
  #takeRandomAction(state: MachineState, randomIndex: (count: number) => number): AttemptedStep {
    const untried = [...this.system.actions.keys()]
    const stored = this.#raw.intern(state)
    let divergence: DivergentCall | undefined
    for (let tries = 1; untried.length > 0; tries++) {
      if (tries > ORDINARY_TRIES_MAX) this.#extraCalls++
      const action = untried.splice(randomIndex(untried.length), 1)[0]!
      const result = this.#callDirectly(action, state, stored)
      divergence ??= result.divergence
      const changed = result.successors.filter((next) => this.#raw.intern(next).some((word, i) => word !== stored[i]))
      if (changed.length > 0) return { taken: { action, state: changed[randomIndex(changed.length)]! }, divergence }
    }
    return { divergence }
  }

  /** Calls an action directly. An exception is a divergence too, since the same call has just returned for the searches. */
  #callDirectly(
    action: number,
    state: MachineState,
    stored: MachineState,
  ): { successors: MachineState[]; divergence?: DivergentCall } {
    const [system, raw] = [this.system, this.#raw]
    const compare = this.#comparerOf(action, stored)
    const describeDivergence = (): DivergentCall => {
      const agrees = (form: ValueForm): boolean => compare(raw.withValues(state, form)).agrees
      return { ...describeAction(system, action), agrees }
    }
    try {
      const { successors, agrees } = compare(state)
      return agrees ? { successors } : { successors, divergence: describeDivergence() }
    } catch (error) {
      throw new DirectFailure(describeDivergence(), error)
    }
  }

  /** Prepares the comparison of an action in this state: of all its outcomes if it has few, and otherwise of a random one. */
  #comparerOf(action: number, stored: MachineState): Comparer {
    const { system } = this
    const seed = this.#nextSeed++
    const pick = randomPicker(seed)
    let draw = system.draw(action, stored, pick)
    this.calls.add(action, stored, seed, draw)
    if (draw !== undefined) this.#wideWork += workOfDraw(draw.width)
    const isWide = draw !== undefined && draw.width > NARROW_OUTCOMES_MAX
    const ofAll = isWide ? undefined : this.#comparerOfAllOutcomes(action, stored, COMPARED_COMBINATIONS_MAX)
    if (ofAll !== undefined) return ofAll
    for (let draws = 1; draws < DRAWS_MAX && draw!.next === undefined; draws++) draw = system.draw(action, stored, pick)
    return this.#comparerOfOneOutcome(action, stored, draw!)
  }

  /** Prepares the comparison of all outcomes. Returns `undefined` if the action has more combinations of choices than `max`. */
  #comparerOfAllOutcomes(action: number, stored: MachineState, max?: number): Comparer | undefined {
    const raw = this.#raw
    const memoised = new Set<string>()
    try {
      this.system.successorsBy(action, stored, (words) => void memoised.add(words.join()), max)
    } catch (error) {
      if (error instanceof TooManyOutcomes) return undefined
      throw error
    }
    this.#wideWork += wideWorkOf(memoised.size)
    return (from) => {
      const successors = this.#withinConstraint(raw.successorsBy(action, from, this.system.results.combinationsMax))
      // Searches explore every alternative, so their order does not matter.
      const direct = new Set(successors.map((next) => raw.intern(next).join()))
      return { successors, agrees: direct.size === memoised.size && [...direct].every((next) => memoised.has(next)) }
    }
  }

  /** Prepares the comparison of one outcome, by making the same choices in the direct call. */
  #comparerOfOneOutcome(action: number, stored: MachineState, { next, picks }: DrawnOutcome): Comparer {
    const raw = this.#raw
    const choices = picks.map(storedChoiceOf)
    return (from) => {
      const successors = this.#withinConstraint(raw.drawnSuccessorsBy(action, from, valuePicker(choices, false)))
      if (successors.map((each) => raw.intern(each)).join(';') === (next?.join() ?? ''))
        return { successors, agrees: true }
      // The options of a choice may come in another order, as in a list that is made from a set. So only all outcomes can decide.
      return this.#comparerOfAllOutcomes(action, stored)?.(from) ?? { successors, agrees: false }
    }
  }

  #withinConstraint(successors: readonly MachineState[]): MachineState[] {
    return successors.filter((next) => this.system.isWithin(this.#raw.intern(next)))
  }

  #evaluatorOf(adapted: AnyProperty): Evaluator {
    const { system } = this
    if (isStepProperty(adapted)) {
      const judge = machineStepJudge(system, adapted)
      return (step, after) => evaluateStep(judge, step, after)
    }
    const property = ofMachine(adapted)
    const predicates = isLiveness(property)
      ? instancesOf(property, { config: system.config }).flatMap(({ from, holds }) => (from ? [holds, from] : [holds]))
      : [property.holds]
    const calls = predicates.map((holds) => (variables: unknown) => returnsTrue(() => holds(variables as never)))
    const memos = calls.map((call) => system.memoised(`property '${property.name}'`, call))
    return (_, { stored, view }) =>
      calls.map((call, i) => ({ memoised: memos[i]!(stored), direct: (form) => call(view(form)) }))
  }
}
