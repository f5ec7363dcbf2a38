/** Judges a refinement: maps each state to a state of the abstract machine, and each step to its actions. */
import { TooManyOutcomes } from '../../../kernel/base/index.js'
import { PairTable } from '../../../kernel/base/integers/index.js'
import { runGuarded } from '../../../kernel/guards/index.js'
import { ModelError, type State } from '../../../kernel/index.js'
import { type MachineState, MachineSystem } from '../../../kernel/machine/index.js'
import {
  initialStateTest,
  mappedState,
  OutsideDomain,
  sampleOutcomes,
} from '../../../kernel/machine-adapter/internal.js'
import { messageWithLine } from '../../../kernel/system/index.js'
import type { AnyStepProperty, RefinementRule } from '../../../properties/internal.js'
import { DecisionTree, StepReader, type Traced } from './step-function.js'
import { type StepAnswer, StepJudge } from './step-judge.js'
import type { StepSource } from './step-source.js'

/** One action of the machine between two abstract states, which are given by id. */
export interface AbstractStep {
  readonly from: number
  readonly to: number
  /** Indices of the machine's actions that lead from one to the other. Empty if the machine does not allow it. */
  readonly actions: readonly number[]
}

/** An action that is too wide to list may allow a step by one of this many first combinations, as many random ones, or the last. */
const SAMPLE_SIZE = 64

export class RefinementJudge extends StepJudge {
  readonly untestedReason = 'the mapping never changes, so no step was compared with an action'
  readonly specification: MachineSystem
  /** Names of the machine's actions that some step mapped to. Callers may clear it. */
  readonly happened = new Set<string>()
  /** By id: the state of the machine, or the reason why the mapping gave none. */
  readonly states: (MachineState | string)[] = []
  readonly #ids = new Map<string, number>()
  /** By id: the first result of the mapping, for `via`. */
  readonly #values: object[] = []
  readonly #successors: Map<number, number[]>[] = []
  /** By id: why the successors of the state are only a sample. */
  readonly #tooWide = new Map<number, TooManyOutcomes>()
  readonly #pairs = new PairTable()
  readonly #steps: (readonly AbstractStep[])[] = []
  readonly #isInitial: (state: MachineState) => boolean
  readonly #reader: StepReader
  readonly #tree: DecisionTree

  constructor(
    source: StepSource,
    property: AnyStepProperty,
    readonly rule: RefinementRule,
  ) {
    super(source, property)
    const { machine, config } = rule
    const { constraint: _, ...definition } = machine.definition
    const chosen = typeof config === 'function' ? config(source.config as never) : config
    this.specification = new MachineSystem({ ...machine, definition }, chosen === undefined ? {} : { config: chosen })
    this.#isInitial = initialStateTest(this.specification)
    this.#reader = new StepReader(source, this.scope)
    this.#tree = new DecisionTree(source, this.scope.place)
  }

  override initialAnswer(state: State): StepAnswer {
    const mapped = this.states[this.idOf(state)]!
    return typeof mapped === 'string' ? mapped : this.#isInitial(mapped)
  }

  answer(before: State, after: State): StepAnswer {
    return this.abstractAnswer(this.idOf(before), this.idOf(after))
  }

  override reads(before: State, after: State, _event: number, slot: number): boolean {
    return [before, after].some((state) => this.#tree.reads(state, state, -1, slot))
  }

  /** Throws `TooManyOutcomes` if the step may be allowed only by an outcome that could not be computed. */
  abstractAnswer(from: number, to: number): StepAnswer {
    if (from === to) return true
    this.testedSteps++
    for (const step of this.stepsBetween(from, to)) {
      const mapped = this.states[step.to]!
      if (typeof mapped === 'string') return mapped
      if (step.actions.length === 0 && this.#tooWide.has(step.from)) throw this.#tooWide.get(step.from)
      if (step.actions.length === 0) return false
      for (const action of step.actions) this.happened.add(this.specification.actions[action]!.action)
    }
    return true
  }

  /** The id of the abstract state to which a state maps. */
  idOf(state: State): number {
    const known = this.#tree.find(state, state, -1)
    return known >= 0 ? known : this.#tree.add(state, state, -1, this.trace(state))
  }

  /** Like `idOf`, but calls the mapping on any view, without the guards or the memo. */
  idOfView(view: never): number {
    return this.#encode(() => this.rule.map(view))
  }

  /** Calls the mapping. The result is the id of the abstract state. */
  trace(state: State): Traced {
    const { value, reads } = this.#reader.read(state, state, -1, (view) => this.#encode(() => this.rule.map(view)))
    return { result: value, reads }
  }

  /** The steps of the machine that a change stands for: one, unless `via` gives states in between. */
  stepsBetween(from: number, to: number): readonly AbstractStep[] {
    const pair = this.#pairs.numberOf(from, to)
    if (this.#steps[pair] === undefined) {
      const ids = [from, ...this.#statesBetween(from, to), to].filter((id, i, all) => id !== all[i - 1])
      this.#steps[pair] = ids
        .slice(1)
        .map((id, i) => ({ from: ids[i]!, to: id, actions: this.successorsOf(ids[i]!).get(id) ?? [] }))
    }
    return this.#steps[pair]
  }

  /** Maps each successor of an abstract state to the actions that lead to it. */
  successorsOf(id: number): ReadonlyMap<number, readonly number[]> {
    if (this.#successors[id] !== undefined) return this.#successors[id]
    const [state, found] = [this.states[id]!, new Map<number, number[]>()]
    const add = (words: ArrayLike<number>, action: number): void => {
      const next = this.#intern(Array.from(words))
      const actions = found.get(next) ?? []
      if (actions.at(-1) !== action) found.set(next, [...actions, action])
    }
    const { specification } = this
    if (typeof state !== 'string')
      for (const action of specification.actions.keys())
        try {
          specification.successorsBy(action, state, (words) => add(words, action))
        } catch (error) {
          if (!(error instanceof TooManyOutcomes)) throw error
          this.#tooWide.set(id, error)
          for (const { next } of sampleOutcomes(specification, action, state, SAMPLE_SIZE)?.draws ?? [])
            add(next!, action)
        }
    this.#successors[id] = found
    return found
  }

  get actionsNever(): string[] {
    return [...new Set(this.specification.actions.map(({ action }) => action))].filter(
      (name) => !this.happened.has(name),
    )
  }

  #statesBetween(from: number, to: number): readonly number[] {
    const { via } = this.rule
    const [first, last] = [this.#values[from], this.#values[to]]
    if (via === undefined || first === undefined || last === undefined) return []
    const encodeAll = (): number[] => {
      let between: readonly object[] = []
      const id = this.#encode(() => {
        const given = via(first as never, last as never)
        if (given === undefined || given === null)
          throw new ModelError(this.scope.place, `expected \`via\` to return a list of states, or [], got ${given}`)
        between = [...given]
        return first
      })
      return [id, ...between.map((values) => this.#encode(() => values))]
    }
    return runGuarded(this.scope, encodeAll, []) as number[]
  }

  /** A value outside its domain is a state that the machine does not have, and so a violation. So is an exception. */
  #encode(compute: () => object): number {
    try {
      const values = compute()
      const state = mappedState(this.specification, values, this.scope.place)
      const id = this.#intern(state)
      if (this.rule.via !== undefined) this.#values[id] ??= this.#detach(values, state)
      return id
    } catch (error) {
      if (error instanceof OutsideDomain && error.place === this.scope.place)
        return this.#intern(`the mapping gives a state that ${this.rule.machine.name} does not have: ${error.problem}`)
      if (!(error instanceof ModelError)) return this.#intern(`the mapping threw: ${messageWithLine(error)}`)
      this.scope.failure ??= new ModelError(error.place, error.message.slice(error.place.length + 2) + this.where)
      return 0
    }
  }

  /** Functions and sets of a result may read the view, which moves on. They are replaced by those of the abstract state. */
  #detach(values: object, state: MachineState): object {
    const variables = this.specification.variablesOf(state) as Record<string, { get(key: unknown): unknown }>
    const kinds = new Map(this.specification.layout.variables.map(({ name, kind }) => [name, kind]))
    const detached = Object.entries(values).map(([name, value]) => {
      const [own, kind] = [variables[name]!, kinds.get(name)]
      if (typeof value === 'function') return [name, (key: unknown) => own.get(key)]
      const isLive = kind === 'subset-of' ? 'universe' in value : kind === 'each' && Array.isArray(value?.keys)
      return [name, isLive ? own : value]
    })
    return Object.fromEntries(detached)
  }

  #intern(state: MachineState | string): number {
    const key = String(state)
    let id = this.#ids.get(key)
    if (id === undefined) {
      id = this.states.push(state) - 1
      this.#ids.set(key, id)
    }
    return id
  }
}
