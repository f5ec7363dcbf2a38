/** Judges a step property on the runs of a system, which may be the adapter of a machine. */

import { TooManyOutcomes } from '../../../kernel/base/index.js'
import { type ChosenEvent, ModelError, operandOf, type Run, type State, type System } from '../../../kernel/index.js'
import type { MachineState, MachineSystem } from '../../../kernel/machine/index.js'
import {
  type ActionMessage,
  hasInitialState,
  hasSelfLoop,
  machineOf,
  packedStateOf,
  type SelfLoops,
  selfLoopChoice,
  selfLoopsOf,
} from '../../../kernel/machine-adapter/internal.js'
import { stepEventKey } from '../../../kernel/system/index.js'
import { tickEvent } from '../../../kernel/system/time/index.js'
import type { AnyStepProperty } from '../../../properties/internal.js'
import { isLeap, type LeapEffort, TickByTick } from '../tick-by-tick.js'
import { RefinementJudge } from './refinement-judge.js'
import { GeneralStepJudge, NodeStepJudge, type StepAnswer, type StepJudge } from './step-judge.js'
import { clusterSource, machineSource, type StepSource } from './step-source.js'

function judgeFor(source: StepSource, property: AnyStepProperty, system?: System): StepJudge {
  const { step } = property
  if (step.form === 'general') return new GeneralStepJudge(source, property, step)
  if (step.form === 'refinement') return new RefinementJudge(source, property, step)
  if (system !== undefined) return new NodeStepJudge(source, property, step, system)
  throw new ModelError(
    `property '${property.name}'`,
    'expected a function (before, after, event) => boolean for a machine, which has no nodes, got a per-node rule',
  )
}

export const machineStepJudge = (system: MachineSystem, property: AnyStepProperty): StepJudge =>
  judgeFor(machineSource(system), property)

/** A run in the terms of a judge's source. `events[i]` leads from `states[i]` to `states[i + 1]`. */
export interface StepPath {
  readonly states: readonly State[]
  readonly events: readonly number[]
  /** The indices of the steps that stand for many ticks. */
  readonly leaps?: readonly number[]
}

/** Returns the number of steps up to the first violation, and the answer there. */
export function firstViolation(
  judge: StepJudge,
  { states, events }: StepPath,
): { readonly length: number; readonly answer: StepAnswer } | undefined {
  for (let i = 0; i < states.length; i++) {
    const answer = i === 0 ? judge.initialAnswer(states[0]!) : judge.answer(states[i - 1]!, states[i]!, events[i - 1]!)
    if (answer !== true) return { length: i, answer }
  }
  return undefined
}

export class SystemSteps {
  readonly judge: StepJudge
  /** The machine that the system runs, if any. */
  readonly plain: MachineSystem | undefined
  readonly #actions: ReadonlyMap<string, number>
  /** By local state of the adapter: the actions that can leave it as it is. */
  readonly #loops: SelfLoops[] = []
  readonly #ticks: TickByTick

  constructor(
    readonly system: System,
    property: AnyStepProperty,
    effort: LeapEffort,
  ) {
    this.#ticks = new TickByTick(system, property, effort)
    this.plain = system.cluster.protocol.definition.machine === undefined ? undefined : machineOf(system).system
    this.judge = this.plain ? machineStepJudge(this.plain, property) : judgeFor(clusterSource(system), property, system)
    this.#actions = new Map(this.plain?.actions.map(({ label }, index) => [label, index]))
  }

  /** Leaves out the step that chooses a machine's initial state. */
  pathOf(run: Run): StepPath {
    const { states, choices } = run
    const start = this.#hasStarted(states[0]!) ? 0 : 1
    return {
      states: states.slice(start).map((state) => this.#stateOf(state)),
      events: choices.slice(start).map(({ event }, i) => this.#keyOf(states[start + i]!, event)),
      leaps: choices.flatMap(({ event }, i) => (isLeap(event) ? i : [])),
    }
  }

  /** The length is that of the run's prefix. */
  firstViolation(run: Run): ReturnType<typeof firstViolation> {
    const { states, choices } = run
    for (let i = 0; i < states.length; i++) {
      const answer =
        i === 0 ? this.initialAnswer(states[0]!) : this.answer(states[i - 1]!, states[i]!, choices[i - 1]!.event)
      if (answer === true) continue
      const takesLoop =
        this.plain !== undefined && states[i + 1]?.[0] === states[i]![0] && this.#endsBeforeLoop(states, choices, i)
      return { length: takesLoop ? i + 1 : i, answer }
    }
    return undefined
  }

  initialAnswer(state: State): StepAnswer {
    if (!this.#hasStarted(state)) return true
    // A resumed run begins wherever an earlier one has led.
    const answer = this.system.initial !== this.system.origin || this.judge.initialAnswer(this.#stateOf(state))
    return answer === true ? (this.#violatingLoop(state)?.answer ?? true) : answer
  }

  /**
   * The adapter of a machine enables no action that only leads back to its state. A step therefore also answers for the
   * self-loops of the state that it reaches (see `withViolatingLoop`).
   */
  answer(before: State, after: State, event: number): StepAnswer {
    if (!this.#hasStarted(before)) return this.initialAnswer(after)
    const answer = this.#ownAnswer(before, after, event)
    return answer === true ? (this.#violatingLoop(after)?.answer ?? true) : answer
  }

  /** Appends the violating self-loop to a violating run, unless its own last step is at fault. */
  withViolatingLoop(run: Run): Run {
    const { system, last, length } = run
    if (!this.#endsBeforeLoop(run.states, run.choices, length)) return run
    const { label } = this.plain!.actions[this.#violatingLoop(last)!.action]!
    const extended = run.prefix(length)
    extended.take(selfLoopChoice(system, last, label)!)
    return extended
  }

  #endsBeforeLoop(states: Run['states'], choices: Run['choices'], length: number): boolean {
    const [before, after] = [states[length - 1], states[length]!]
    if (this.#violatingLoop(after) === undefined) return false
    return (
      before === undefined ||
      !this.#hasStarted(before) ||
      this.#ownAnswer(before, after, choices[length - 1]!.event) === true
    )
  }

  /** Returns the time at which the first violating tick of a leap arrives. */
  violatingTime(before: State, leap: number): number | undefined {
    const { system, judge } = this
    const first = system.timeAt(before) + 1
    if (this.#tickAnswer(before, first) !== true) return first
    // All ticks are alike to a rule that does not read the time in the first.
    if (!judge.reads(before, system.withTime(before, first), tickEvent(), system.at.time)) return undefined
    return this.#ticks.firstTime(before, leap, (time) => this.#tickAnswer(before, time) !== true)
  }

  #tickAnswer(state: State, time: number): StepAnswer {
    return this.#ownAnswer(this.system.withTime(state, time - 1), this.system.withTime(state, time), tickEvent())
  }

  #ownAnswer(before: State, after: State, event: number): StepAnswer {
    if (isLeap(event)) {
      const time = this.violatingTime(before, event)
      return time === undefined || this.#tickAnswer(before, time)
    }
    try {
      return this.judge.answer(this.#stateOf(before), this.#stateOf(after), this.#keyOf(before, event))
    } catch (error) {
      if (!(error instanceof TooManyOutcomes)) throw error
      // The run goes on for the other properties, and the reservation keeps this one from passing.
      const { name } = this.judge.property
      const undecided =
        'a step could not be compared with an action that has too many outcomes; give the refined machine fewer options'
      this.system.cluster.guards.reservations.set(name, { property: name, undecided })
      return true
    }
  }

  #violatingLoop(state: State): { readonly action: number; readonly answer: StepAnswer } | undefined {
    const { plain, judge } = this
    if (plain === undefined || !(judge instanceof GeneralStepJudge) || !this.#hasStarted(state)) return undefined
    const own = this.#stateOf(state)
    for (const action of this.#loopsAt(state).found) {
      const answer = judge.answer(own, own, action)
      if (answer !== true) return { action, answer }
    }
    return undefined
  }

  #loopsAt(state: State): SelfLoops {
    const own = this.#stateOf(state)
    // A state beyond the constraint is not expanded.
    this.#loops[state[0]!] ??= this.plain!.isWithin(own) ? selfLoopsOf(this.plain!, own) : { found: [], unsure: [] }
    return this.#loops[state[0]!]!
  }

  /** Throws `TooManyOutcomes` if `answer` may have missed a self-loop of this state. A search must then give no proof. */
  expectKnownLoops(state: State): void {
    const { plain, judge } = this
    if (plain === undefined || !(judge instanceof GeneralStepJudge) || !this.#hasStarted(state)) return
    const missed = this.#loopsAt(state).unsure.find(
      (action) => hasSelfLoop(plain, action, this.#stateOf(state)) !== false,
    )
    if (missed !== undefined)
      throw new TooManyOutcomes(plain.actions[missed]!.place, 'it is too wide to judge its steps that change nothing')
  }

  /** Returns the first enabled choice that violates the property, among the events that `mayHappen` accepts. */
  violatingChoice(state: State, mayHappen: (event: number) => boolean = () => true): ChosenEvent | undefined {
    const { system } = this
    const events: number[] = []
    system.enabled(state, events, events)
    for (const event of events.filter(mayHappen))
      for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++)
        if (this.answer(state, system.successor(state, event, alternative), event) !== true)
          return { event, alternative }
    return undefined
  }

  #hasStarted(state: State): boolean {
    return this.plain === undefined || hasInitialState(this.system, state)
  }

  #stateOf(state: State): State {
    return this.plain === undefined ? state : packedStateOf(this.system, state)
  }

  #keyOf(before: State, event: number): number {
    if (this.plain === undefined) return stepEventKey(this.system, before, event)
    return this.#actions.get((this.system.messages.bodyOf(operandOf(event)) as ActionMessage).label)!
  }
}

/** Returns the first step of a machine from `state` that violates the property. It may leave the constraint. */
export function violatingAction(
  system: MachineSystem,
  judge: StepJudge,
  state: MachineState,
): { readonly action: number; readonly after: MachineState } | undefined {
  const steps: { readonly action: number; readonly after: MachineState }[] = []
  const add = (words: Int32Array): void => void steps.push({ action: system.lastAction, after: Array.from(words) })
  system.successorsExcept(() => false, state, add, add)
  return steps.find(({ action, after }) => judge.answer(state, after, action) !== true)
}
