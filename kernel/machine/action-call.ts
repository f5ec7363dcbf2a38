/** One call of an action, for all of its outcomes or for one. Nothing here is memoised or guarded. */
import { NARROW_OUTCOMES_MAX } from '../base/wide-work.js'
import { type Picker, withPicker } from './choose.js'
import { forEachCombination } from './combinations.js'
import type { PackedWrites } from './outcomes.js'
import type { OfferedPick } from './pickers.js'

/** The label of the choice among the entries of a returned list, or among the values of `ANY`. Its options count from 1. */
const OUTCOME_LABEL = '(outcome)'

/**
 * A loop that chooses whether to go on never ends if it always gets its first or its last option. Such a draw is abandoned after this many
 * choices. Like any draw without an outcome, it says nothing about the other combinations.
 */
const DRAWN_CHOICES_MAX = 10_000

export interface PreparedCall {
  /** Names the action in errors. */
  readonly place: string
  /** Calls the user's function. */
  step(): unknown
  /** Converts its result. That runs user code too, which may choose: a function from keys to values. */
  pack(result: unknown): PackedWrites[]
  /** The picks of the latest combination, which explain an error. */
  readonly picks: OfferedPick[]
}

export interface CallResult {
  readonly outcomes: PackedWrites[]
  /** Whether the action made a choice or returned a wide list. Random runs then compute only one of its outcomes. */
  readonly isDrawn: boolean
  /** The number of outcomes or combinations that the user's code computed. */
  readonly width: number
}

function recording({ picks }: PreparedCall, pick: Picker): Picker {
  picks.length = 0
  return (label, options) => {
    const index = pick(label, options)
    if (index >= 0) picks.push({ label, index, options })
    return index
  }
}

export const isWideList = (result: unknown): result is readonly unknown[] =>
  Array.isArray(result) && result.length > NARROW_OUTCOMES_MAX

/** Throws `TooManyOutcomes` if the action's choices have more than `combinationsMax` combinations. */
export function allOutcomes(call: PreparedCall, combinationsMax: number): CallResult {
  const outcomes: PackedWrites[] = []
  let isDrawn = false
  const packed = (): PackedWrites[] => {
    const result = call.step()
    isDrawn ||= isWideList(result)
    return call.pack(result)
  }
  const combinations = forEachCombination(
    call.place,
    combinationsMax,
    (pick) => {
      for (const writes of withPicker(recording(call, pick), packed) ?? []) outcomes.push(writes)
      isDrawn ||= call.picks.length > 0
    },
    (pick) => withPicker(recording(call, pick), packed),
  )
  return { outcomes, isDrawn, width: Math.max(combinations, outcomes.length) }
}

/** Returns at most one outcome if the action is drawn, and otherwise all. */
export function pickedOutcome(call: PreparedCall, given: Picker): CallResult {
  const pick = recording(call, given)
  let [isDrawn, width, choices] = [false, 1, 0]
  const oneOf = <T>(list: readonly T[]): T[] => {
    const index = pick(OUTCOME_LABEL, { first: 1, length: list.length })
    return index < 0 ? [] : [list[index]!]
  }
  const noting: Picker = (label, options) => {
    isDrawn = true
    if (options.length === 1 || ++choices <= DRAWN_CHOICES_MAX) return pick(label, options)
    width = choices
    return -1
  }
  const outcomes = withPicker(noting, () => {
    const result = call.step()
    if (isWideList(result)) [isDrawn, width] = [true, result.length]
    const packed = call.pack(isWideList(result) ? oneOf(result) : result)
    width = Math.max(width, packed.length)
    return isDrawn && packed.length > 1 ? oneOf(packed) : packed
  })
  return { outcomes: outcomes ?? [], isDrawn, width }
}
