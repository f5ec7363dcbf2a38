/** The part of the transition graph that some runs touch, computed on demand. */
import { Sequences } from '../../../kernel/base/integers/index.js'
import type { State } from '../../../kernel/index.js'
import { stateFrom } from '../../../kernel/system/index.js'
import { normalise } from '../../state-space/normal.js'
import { isStuttering, RecurrentSet } from './fairness.js'
import type { HorizonLabels } from './horizon.js'
import type { LabelledSteps } from './steps.js'

/** States, of which the last is equivalent to the one at `start`. If those two are the same position, the run stays there. */
export interface LassoPath {
  readonly states: readonly State[]
  readonly start: number
  /** The label of the step that leaves the state at this position. */
  labelAt(position: number): number
}

export interface LabelledSuccessor {
  readonly label: number
  readonly event: number
  readonly state: State
}

export class LazyGraph {
  readonly #keys = new Sequences()
  readonly #enabled: (readonly number[])[] = []
  #words = new Int32Array(128)

  constructor(readonly steps: LabelledSteps) {}

  vertexOf(state: ArrayLike<number>, length = state.length): number {
    const { equivalence } = this.steps
    const words = this.#normalised(state, length)
    if (equivalence === null || equivalence.isEquality) return this.#keys.number(words, length)
    equivalence.computeKey(words, length)
    return this.#keys.number(equivalence.words, equivalence.length)
  }

  /** Includes those of stuttering steps. `onBlocked` receives the labels of the steps that a bound or a constraint hides. */
  successorsOf(state: State, onBlocked: (label: number) => void = () => {}): LabelledSuccessor[] {
    const successors: LabelledSuccessor[] = []
    this.steps.of(stateFrom(this.#normalised(state, state.length), state.length), {
      step: (label, words, length, event) => successors.push({ label, event, state: stateFrom(words, length) }),
      blocked: onBlocked,
      exit: onBlocked,
    })
    return successors
  }

  /** `horizon` has the labels of each state of the cycle, if time is to go on without ticks. */
  recurrentSetOf({ states, start, labelAt }: LassoPath, horizon?: readonly HorizonLabels[]): RecurrentSet {
    const recurrent = new RecurrentSet()
    for (let position = start, previous = -1; position < states.length; position++) {
      const vertex = this.vertexOf(states[position]!)
      this.#enabled[vertex] ??= this.#enabledLabels(states[position]!, vertex)
      const { tick, timed } = horizon?.[position - start] ?? {}
      const enabled = this.#enabled[vertex]
      recurrent.addState(timed ? new Set([...enabled.filter((label) => label !== tick), ...timed]) : enabled)
      if (
        position > start &&
        (!isStuttering(previous, vertex) || this.isHiddenStep(states[position - 1]!, states[position]!))
      )
        recurrent.addStep(labelAt(position - 1))
      if (position > start && this.steps.equivalence?.view !== undefined)
        for (const label of this.steps.equivalence.shiftedLabels(states[position - 1]!, states[position]!))
          recurrent.addShift(label)
      previous = vertex
    }
    return recurrent
  }

  /** For two states of one vertex. */
  isHiddenStep(before: State, after: State): boolean {
    const { equivalence } = this.steps
    if (equivalence?.view === undefined) return false
    const normal = stateFrom(this.#normalised(before, before.length), before.length)
    return equivalence.hidesDifference(normal, this.#normalised(after, after.length))
  }

  #enabledLabels(state: State, vertex: number): number[] {
    const known = this.steps.changingLabels?.(state)
    if (known !== undefined) return known
    const enabled = new Set<number>()
    for (const { label, state: after } of this.successorsOf(state, (blocked) => enabled.add(blocked)))
      if (!isStuttering(vertex, this.vertexOf(after))) enabled.add(label)
    return [...enabled]
  }

  #normalised(state: ArrayLike<number>, length: number): Int32Array {
    if (length > this.#words.length) this.#words = new Int32Array(2 * length)
    for (let i = 0; i < length; i++) this.#words[i] = state[i]!
    const { equivalence } = this.steps
    if (equivalence !== null) normalise(equivalence.system, this.#words, length)
    return this.#words
  }
}
