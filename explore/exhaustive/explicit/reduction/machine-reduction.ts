/** Symmetry reduction for plain machines, and verification of the `symmetric` declaration. */
import { catchModelError } from '../../../../kernel/index.js'
import type { MachineState, MachineSystem } from '../../../../kernel/machine/index.js'
import { ReductionError } from '../../../../kernel/system/index.js'
import { stateChanges } from '../../../../traces/machine/index.js'
import type { MachineCanonicalForms } from '../../../engine/machine-rows.js'
import { pathTo } from '../../../state-space/path.js'
import type { States } from '../../../state-space/states.js'
import { MachineCanonicaliser } from './machine-canonical.js'
import type { SearchedStates } from './searched-states.js'
import type { ReductionValidator } from './validator.js'
import type { StateRenaming, VerdictSymmetry } from './verdict-symmetry.js'

export interface MachineSymmetry {
  readonly sets: readonly (readonly string[])[]
  /** Size of the symmetry group, including the identity. */
  readonly permutations: number
}

/** States of the unreduced machine that verification may enumerate. Orbits grow factorially. */
export const ORBIT_STATES_MAX = 50_000
/** Otherwise the successors of about this many representatives are compared, and of at least one in `STRIDE_MAX`. */
const SAMPLED_STATES_MIN = 4_000
const STRIDE_MAX = 16
/** Beyond this many successors, finding their orbits is cheaper than comparing each pair. */
const PAIRWISE_STATES_MAX = 200

/** `null` if an action fails. */
type Successors = readonly MachineState[] | null

export class MachineReduction implements MachineCanonicalForms {
  readonly #canonical: MachineCanonicaliser
  /** Generators of the symmetry group. */
  readonly generators: readonly StateRenaming[]

  /** Throws `ModelError` if the declaration contradicts the domains. */
  constructor(readonly system: MachineSystem) {
    this.#canonical = new MachineCanonicaliser(system)
    this.generators = this.#canonical.generators()
  }

  get report(): MachineSymmetry {
    const { sets, permutations } = this.#canonical
    return { sets, permutations }
  }

  /** Emits the canonical initial states. Throws `ModelError` if the set of initial states is not symmetric. */
  initial(emit: (words: ArrayLike<number>) => void): void {
    const all: number[][] = []
    this.system.initial((words) => all.push([...words]))
    const known = new Set(all.map((state) => state.join()))
    for (const renaming of this.generators)
      for (const state of all)
        if (!known.has(permute(renaming, state).join()))
          throw this.#asymmetric('init', renaming, state, 'no initial state')
    for (const state of all) emit(this.#canonical.of(state))
  }

  of(words: ArrayLike<number>): Int32Array {
    return this.#canonical.of(words as readonly number[])
  }

  realPathTo(set: States, index: number): MachineState[] {
    const path: MachineState[] = []
    for (const form of pathTo(set, index)) {
      const last = path.at(-1)
      let found: number[] | undefined
      const note = (words: Int32Array) => {
        if (!found && this.#canonical.of([...words]).join() === form.join()) found = [...words]
      }
      if (last) this.system.successors(last, note)
      else this.system.initial(note)
      if (!found) throw this.irreproducible()
      path.push(found)
    }
    return path
  }

  irreproducible(): ReductionError {
    const problem = 'a run found by relying on it does not replay; --check-reductions locates the cause'
    return new ReductionError('symmetry', `${this.system.machine.name}: symmetric`, problem)
  }

  /**
   * Verifies that all states of an orbit have the same verdicts, and successors in the same orbits. Throws
   * `ReductionError` otherwise. Beyond `ORBIT_STATES_MAX` states that would cost more than the reduction saves, so it
   * compares each representative with a state that is one swap away, only some of them by their successors, and returns false.
   */
  verify(states: SearchedStates, verdicts: VerdictSymmetry, checksActions: boolean): boolean {
    let budget = states.size > ORBIT_STATES_MAX ? -1 : ORBIT_STATES_MAX
    const stride = Math.min(STRIDE_MAX, Math.ceil(states.size / SAMPLED_STATES_MIN))
    for (let index = 0; index < states.size; index++) {
      const first = [...states.read(index)]
      const hasActions = checksActions && index < states.expanded
      if (budget < 0) {
        const swapAt = (turn: number): StateRenaming => this.generators[turn % this.generators.length]!
        verdicts.compare(first, swapAt(index))
        if (hasActions && index % stride === 0) this.#compareSteps(first, swapAt(index / stride), states)
        continue
      }
      const orbit = new Map([
        [first.join(), { state: first, successors: hasActions ? this.#trySuccessors(first) : null }],
      ])
      for (const { state, successors } of orbit.values()) {
        states.poll()
        for (const renaming of this.generators) {
          const image = permute(renaming, state)
          const key = image.join()
          if (orbit.has(key)) continue
          budget--
          verdicts.compare(state, renaming)
          orbit.set(key, {
            state: image,
            successors: hasActions ? this.#compareSteps(state, renaming, states, successors) : null,
          })
        }
        if (budget < 0) break
      }
    }
    return budget >= 0
  }

  /** Throws `ReductionError` unless a state and its image lead to the same orbits. Returns the successors of the image. */
  #compareSteps(
    state: MachineState,
    renaming: StateRenaming,
    states: SearchedStates,
    own = this.#trySuccessors(state),
  ): Successors {
    const others = this.#trySuccessors(permute(renaming, state))
    // Usually the successors are images of each other, which is much cheaper to see than their orbits.
    if (own !== null && others !== null && areImages(own, others, renaming)) return others
    if (this.#orbitsOf(own, states) === this.#orbitsOf(others, states)) return others
    const cause = catchModelError(() => this.#expectSameSteps(state, renaming))
    throw cause instanceof ReductionError ? cause : this.#asymmetric('actions', renaming, state, 'an error')
  }

  #trySuccessors(state: MachineState): Successors {
    const successors = catchModelError(() => this.#successors(state))
    return successors instanceof Error ? null : successors
  }

  /** A key for the set of orbits that these states belong to. */
  #orbitsOf(successors: Successors, states: SearchedStates): string | undefined {
    const orbitOf = (words: MachineState): number | string => {
      const form = this.of(words)
      const index = states.find(form)
      return index < 0 ? `[${form}]` : index
    }
    return successors === null ? undefined : [...new Set(successors.map(orbitOf))].sort().join()
  }

  /** Debug mode: returns a validator that compares verdicts and successors under each generator. */
  check(verdicts: VerdictSymmetry): ReductionValidator {
    const at = (state: MachineState) => {
      for (const renaming of this.generators) {
        verdicts.compare(state, renaming)
        this.#expectSameSteps(state, renaming)
      }
    }
    return { validate: at }
  }

  #expectSameSteps(state: MachineState, renaming: StateRenaming): void {
    const image = permute(renaming, state)
    const expected = new Set(this.#successors(state).map((after) => permute(renaming, after).join()))
    const found = new Set(this.#successors(image).map((after) => after.join()))
    const unmatched =
      [...expected].find((after) => !found.has(after)) ?? [...found].find((after) => !expected.has(after))
    if (unmatched !== undefined)
      throw this.#asymmetric(this.#actionTo(state, image, unmatched, renaming), renaming, state, 'another successor')
  }

  /** Names the action that is enabled in only one of the state and its image. */
  #actionTo(state: MachineState, image: MachineState, unmatched: string, renaming: StateRenaming): string {
    const after = unmatched.split(',').map(Number)
    const ofImage = this.system.actionBetween(image, after)
    const before = this.#successors(state).find((next) => permute(renaming, next).join() === unmatched)
    return ofImage ?? (before && this.system.actionBetween(state, before)) ?? 'some action'
  }

  #successors(state: MachineState): number[][] {
    const all: number[][] = []
    this.system.successors(state, (words) => all.push(copyOf(words)))
    return all
  }

  #asymmetric(what: string, { names }: StateRenaming, state: MachineState, how: string): ReductionError {
    return new ReductionError(
      'symmetry',
      `${this.system.machine.name}: ${what}`,
      `expected it to be symmetric, as the machine declares, but with ${names} there is ${how} for ${stateChanges(undefined, this.system.jsonOf(state))}`,
    )
  }
}

/** Whether `others` is the set of the images of `own`. */
function areImages(own: readonly MachineState[], others: readonly MachineState[], renaming: StateRenaming): boolean {
  if (own.length > PAIRWISE_STATES_MAX) return false
  const images = own.map((state) => permute(renaming, state))
  const isAmong = (states: readonly MachineState[]) => (state: MachineState) =>
    states.some((other) => isSameState(state, other))
  return images.every(isAmong(others)) && others.every(isAmong(images))
}

function isSameState(a: MachineState, b: MachineState): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/** Spreading a typed array goes through its iterator, which is several times slower. */
function copyOf(words: Int32Array): number[] {
  const copy = new Array<number>(words.length)
  for (let i = 0; i < words.length; i++) copy[i] = words[i]!
  return copy
}

function permute(renaming: StateRenaming, state: MachineState): number[] {
  const into = new Int32Array(state.length)
  renaming.apply(state, into, into.length)
  return copyOf(into)
}
