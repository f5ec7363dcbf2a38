/** Direct runs of a plain machine. */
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
import type { AnyProperty } from '../../properties/index.js'
import { instancesOf, ofMachine } from '../../properties/internal.js'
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

type Evaluator = (step: ViewedStep | undefined, after: ViewedState) => AnswerPair[]

/** The successors of a direct call, and whether searches have the same. */
type Comparer = (from: MachineState) => { readonly successors: MachineState[]; readonly agrees: boolean }

/** A wide action is drawn this often before it counts as disabled. */
const DRAWS_MAX = 8
/** Each combination of choices takes two calls, so with more than this many, only a drawn one is compared. */
const COMPARED_COMBINATIONS_MAX = 4

interface Move {
  /** Absent if no action changes the state. */
  readonly taken?: { readonly action: number; readonly state: MachineState }
  readonly divergence: DivergentCall | undefined
}

export class DirectMachine implements DirectModel {
  readonly calls: MachineCalls
  readonly #raw: RawMachine
  readonly #evaluators = new Map<AnyProperty, Evaluator>()
  /** Of the current step. */
  #wideWork = 0
  #draws = 0

  constructor(private readonly system: MachineSystem) {
    // The guards must see `init` before it is called without them.
    system.initialWrites(`${system.machine.name}: init`)
    this.calls = new MachineCalls(system)
    this.#raw = new RawMachine(system)
  }

  *run(random: RandomSource, depth: number): Iterable<DirectStep> {
    const choose = (count: number): number => random.nextInt(0, count - 1)
    this.#wideWork = 0
    let state = this.#raw.initial(choose)
    let after = this.#viewed(state)
    if (!this.system.isWithin(after.stored)) return
    yield this.#stepTo(after, undefined, undefined)
    for (let length = 0; length < depth; length++) {
      this.#wideWork = 0
      const { taken, divergence } = this.#move(state, choose)
      if (taken === undefined) {
        yield { ...this.#stepTo(after, undefined, divergence), isFinal: () => true }
        return
      }
      const { action, parameters } = this.system.actions[taken.action]!
      const step = { before: after, key: taken.action, event: () => ({ type: 'action', action, parameters }) }
      state = taken.state
      after = this.#viewed(state)
      yield this.#stepTo(after, step, divergence)
    }
  }

  #stepTo(after: ViewedState, step: ViewedStep | undefined, divergence: DivergentCall | undefined): DirectStep {
    const evaluate = (property: AnyProperty): AnswerPair[] =>
      this.#evaluators.getOrInsertComputed(property, () => this.#evaluatorOf(property))(step, after)
    return { divergence, wideWork: this.#wideWork, evaluate, isFinal: () => false }
  }

  #viewed(state: MachineState): ViewedState {
    const raw = this.#raw
    const views = new Map<ValueForm, object>()
    const view = (form: ValueForm): object =>
      views.getOrInsertComputed(form, () => raw.variablesOf(raw.withValues(state, form)))
    return { stored: raw.intern(state), view }
  }

  /** Tries the actions in a random order, so that one which only searches disable is called as well. */
  #move(state: MachineState, choose: (count: number) => number): Move {
    const untried = [...this.system.actions.keys()]
    const stored = this.#raw.intern(state)
    let divergence: DivergentCall | undefined
    while (untried.length > 0) {
      const action = untried.splice(choose(untried.length), 1)[0]!
      const result = this.#call(action, state, stored)
      divergence ??= result.divergence
      const changed = result.successors.filter((next) => this.#raw.intern(next).some((word, i) => word !== stored[i]))
      if (changed.length > 0) return { taken: { action, state: changed[choose(changed.length)]! }, divergence }
    }
    return { divergence }
  }

  #call(
    action: number,
    state: MachineState,
    stored: MachineState,
  ): { successors: MachineState[]; divergence?: DivergentCall } {
    const [system, raw] = [this.system, this.#raw]
    const compare = this.#comparerOf(action, stored)
    const diverge = (): DivergentCall => {
      const agrees = (form: ValueForm): boolean => compare(raw.withValues(state, form)).agrees
      return { ...describeAction(system, action), agrees }
    }
    try {
      const { successors, agrees } = compare(state)
      return agrees ? { successors } : { successors, divergence: diverge() }
    } catch (error) {
      throw new DirectFailure(diverge(), error)
    }
  }

  /** Compares all outcomes of an action that has few, and otherwise a drawn one. */
  #comparerOf(action: number, stored: MachineState): Comparer {
    const { system } = this
    const seed = this.#draws++
    const pick = randomPicker(seed)
    let draw = system.draw(action, stored, pick)
    this.calls.add(action, stored, seed, draw)
    if (draw !== undefined) this.#wideWork += workOfDraw(draw.width)
    const isWide = draw !== undefined && draw.width > NARROW_OUTCOMES_MAX
    const whole = isWide ? undefined : this.#compareAll(action, stored, COMPARED_COMBINATIONS_MAX)
    if (whole !== undefined) return whole
    for (let draws = 1; draws < DRAWS_MAX && draw!.next === undefined; draws++) draw = system.draw(action, stored, pick)
    return this.#compareOne(action, stored, draw!)
  }

  /** Returns `undefined` if the action has more combinations than `max`. */
  #compareAll(action: number, stored: MachineState, max?: number): Comparer | undefined {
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
      const successors = this.#within(raw.successorsBy(action, from, this.system.results.combinationsMax))
      // Searches explore every alternative, so their order does not matter.
      const direct = new Set(successors.map((next) => raw.intern(next).join()))
      return { successors, agrees: direct.size === memoised.size && [...direct].every((next) => memoised.has(next)) }
    }
  }

  #compareOne(action: number, stored: MachineState, { next, picks }: DrawnOutcome): Comparer {
    const raw = this.#raw
    const choices = picks.map(storedChoiceOf)
    return (from) => {
      const successors = this.#within(raw.drawnSuccessorsBy(action, from, valuePicker(choices, false)))
      if (successors.map((each) => raw.intern(each)).join(';') === (next?.join() ?? ''))
        return { successors, agrees: true }
      // The same outcomes may come in another order, as in a list that is made from a set.
      return this.#compareAll(action, stored)?.(from) ?? { successors, agrees: false }
    }
  }

  #within(successors: readonly MachineState[]): MachineState[] {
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
