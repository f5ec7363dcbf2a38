/**
 * What can be learnt of a drawn action without computing all of its outcomes (see `machine/action-results.ts`). One outcome can show
 * that an action is enabled. Only all of them can show that it is not. Each function returns `undefined` for a listed action, and
 * no result depends on what is memoised.
 */
import { NARROW_OUTCOMES_MAX, TooManyOutcomes } from '../base/wide-work.js'
import type { DrawnOutcome } from '../machine/action-results.js'
import { Combinations } from '../machine/combinations.js'
import type { MachineSystem } from '../machine/machine-system.js'
import type { MachineState } from '../machine/packed-field.js'
import { type CountedPick, firstOption, lastOption, type PositionPicker, randomPicker } from '../machine/pickers.js'
import { ALTERNATIVES_MAX } from '../system/calls.js'
import { hasSameWords } from './packed-states.js'

export type CountedDraw = DrawnOutcome<CountedPick>

/** A later guard may reject most options, so a step draws this often before it turns to another action. */
const DRAWS_MAX = 32
/** After this many misses, the action is likely to be disabled, and listing its outcomes may show that sooner. */
const MISSES_BEFORE_LISTING = 6

const changes = (state: MachineState, { next }: CountedDraw): boolean =>
  next !== undefined && !hasSameWords(state, next)

/** Whether any outcome of an action satisfies `test`. Returns `undefined` if it has more combinations than `max`. */
export function hasOutcome(
  system: MachineSystem,
  action: number,
  state: MachineState,
  test: (words: Int32Array) => boolean,
  max?: number,
): boolean | undefined {
  let isFound = false
  const note = (words: Int32Array): void => {
    isFound ||= test(words)
  }
  try {
    system.successorsBy(action, state, note, max)
  } catch (error) {
    if (error instanceof TooManyOutcomes) return undefined
    throw error
  }
  return isFound
}

/** The number of combinations, if all made the same choices as this one. If it is 1, there is no other. */
export const combinationsLike = ({ picks }: CountedDraw): number =>
  picks.reduce((product, { options }) => product * options.length, 1)

/** A shortcut after a draw that missed: all outcomes of a narrow action are cheap to compute, and are memoised. */
const isSurelyDisabled = (system: MachineSystem, action: number, state: MachineState, missed: CountedDraw): boolean =>
  Math.max(missed.width, combinationsLike(missed)) <= NARROW_OUTCOMES_MAX &&
  hasOutcome(system, action, state, (words) => !hasSameWords(state, words), NARROW_OUTCOMES_MAX) === false

/** Draws an outcome that changes the state. Returns `null` if it found none, which does not show that there is none. */
export function drawChange(
  system: MachineSystem,
  action: number,
  state: MachineState,
  pick: PositionPicker,
): CountedDraw | null | undefined {
  for (let draws = 0; draws < DRAWS_MAX; draws++) {
    const draw = system.drawByPosition(action, state, pick)
    if (draw === undefined || changes(state, draw)) return draw
    if (
      combinationsLike(draw) === 1 ||
      (draws === MISSES_BEFORE_LISTING && isSurelyDisabled(system, action, state, draw))
    )
      break
  }
  return null
}

export interface Enabledness {
  /**
   * False only if no outcome changes the state. An action that has too many outcomes to tell counts as enabled, so no deadlock
   * is claimed. Whoever then asks for its outcomes gets `TooManyOutcomes`.
   */
  readonly isEnabled: boolean
  /** About how many outcomes the answer takes. */
  readonly width: number
}

export function enablednessOf(system: MachineSystem, action: number, state: MachineState): Enabledness | undefined {
  const first = system.drawByPosition(action, state, firstOption)
  if (first === undefined) return undefined
  const isEnabled =
    changes(state, first) ||
    (combinationsLike(first) > 1 &&
      (Boolean(drawChange(system, action, state, randomPicker(0))) ||
        hasOutcome(system, action, state, (words) => !hasSameWords(state, words)) !== false))
  return { isEnabled, width: isEnabled ? first.width : Math.min(combinationsLike(first), ALTERNATIVES_MAX) }
}

/**
 * Whether an action, drawn or listed, has an outcome that changes the state, as one that leaves the constraint does.
 * Returns `undefined` if it is too wide to tell.
 */
export function canChange(system: MachineSystem, action: number, state: MachineState): boolean | undefined {
  if ([firstOption, randomPicker(0)].some((pick) => drawChange(system, action, state, pick))) return true
  const changesWithin = hasOutcome(system, action, state, (words) => !hasSameWords(state, words))
  return changesWithin === false ? system.leavesConstraint(action, state) : changesWithin
}

export interface OutcomeSample {
  /** One draw for each distinct next state, which may be the state itself. */
  readonly draws: readonly CountedDraw[]
  /** The draws that leave the constraint. */
  readonly exits: readonly CountedDraw[]
  readonly isComplete: boolean
}

/** Returns all outcomes of a narrow action. Of a wide one, it tries the first `size` combinations, as many random ones, and the last. */
export function sampleOutcomes(
  system: MachineSystem,
  action: number,
  state: MachineState,
  size: number,
): OutcomeSample | undefined {
  const found = new Map<string, CountedDraw>()
  const exits: CountedDraw[] = []
  const add = (pick: PositionPicker): boolean => {
    const draw = system.drawByPosition(action, state, pick)
    if (draw?.next !== undefined && !found.has(draw.next.join())) found.set(draw.next.join(), draw)
    if (draw?.exit !== undefined) exits.push(draw)
    return draw !== undefined
  }
  const combinations = new Combinations()
  do {
    if (!add(combinations.pick)) return undefined
    if (!combinations.advance()) return { draws: [...found.values()], exits, isComplete: true }
  } while (combinations.passed < size || combinations.countMin <= NARROW_OUTCOMES_MAX)
  const pick = randomPicker(0)
  for (let i = 0; i < size; i++) add(pick)
  add(lastOption)
  // If the action can be taken, a sample should show it.
  const change = [...found.values()].some((draw) => changes(state, draw))
    ? null
    : drawChange(system, action, state, pick)
  return { draws: [...found.values(), ...(change ? [change] : [])], exits, isComplete: false }
}

/** Returns the first combination that leads to `next`. Expects an action whose combinations have been enumerated. */
export function drawLeadingTo(
  system: MachineSystem,
  action: number,
  state: MachineState,
  next: MachineState,
): CountedDraw | undefined {
  const combinations = new Combinations()
  do {
    const draw = system.drawByPosition(action, state, combinations.pick)
    if (draw === undefined || (draw.next !== undefined && hasSameWords(next, draw.next))) return draw
  } while (combinations.advance())
  return undefined
}
