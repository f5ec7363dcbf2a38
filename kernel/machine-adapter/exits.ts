/**
 * Steps that leave a machine's constraint. As in TLC, such a step and the state that it reaches are judged, but that state is
 * neither counted nor expanded. An initial state outside the constraint counts as an exit from the state `null`.
 */
import { TooManyOutcomes } from '../base/wide-work.js'
import type { DrawnOutcome } from '../machine/action-results.js'
import type { MachineSystem } from '../machine/machine-system.js'
import type { MachineState } from '../machine/packed-field.js'
import { positionPicker, type StoredChoice, storedChoiceOf, valuePicker } from '../machine/pickers.js'
import { type CountedDraw, sampleOutcomes } from './drawn-actions.js'

export interface ConstraintExit {
  /** An index into the machine's actions. Absent for an initial state. */
  readonly action?: number
  readonly after: MachineState
  /** Present if the outcome was drawn. */
  readonly choices?: readonly StoredChoice[]
}

/** Every state of a run is examined, so a wide action gets only a small sample. */
const SAMPLE_SIZE = 2

const ignore = (): void => {}

/** A state beyond the constraint has no successors. */
const mayHaveExits = (system: MachineSystem, state: MachineState | null): boolean =>
  system.constraint !== undefined && (state === null || system.isWithin(state))

function initialExits(system: MachineSystem): ConstraintExit[] {
  const exits: ConstraintExit[] = []
  system.initial(ignore, (words) => void exits.push({ after: Array.from(words) }))
  return exits
}

/** Lists the exits of the narrow actions, and some of those of the wide ones. The result depends only on the state. */
export function sampleExits(system: MachineSystem, state: MachineState | null): ConstraintExit[] {
  if (!mayHaveExits(system, state)) return []
  if (state === null) return initialExits(system)
  return system.actions.flatMap((_, action) => {
    const sample = sampleOutcomes(system, action, state, SAMPLE_SIZE)
    return sample?.exits.map((draw) => sampledExit(system, action, state, draw)) ?? listedExits(system, action, state)
  })
}

/**
 * Finds the first exit to a wanted state. With the `step` of a trace, only its action is tried, and its stored choices come first,
 * which saves listing a wide action.
 */
export function findExit(
  system: MachineSystem,
  before: MachineState | null,
  isWanted: (state: MachineState) => boolean,
  step?: { readonly action: string | null; readonly choices?: readonly StoredChoice[] | undefined },
): ConstraintExit | undefined {
  const isWantedExit = ({ after }: ConstraintExit): boolean => isWanted(after)
  if (!mayHaveExits(system, before)) return undefined
  if (before === null) return initialExits(system).find(isWantedExit)
  for (const [action, { label }] of system.actions.entries()) {
    if (step !== undefined && label !== step.action) continue
    const draw = step?.choices && system.draw(action, before, valuePicker(step.choices, false))
    if (draw?.exit !== undefined && isWanted(draw.exit)) return drawnExit(action, draw)
    try {
      const found = listedExits(system, action, before).find(isWantedExit)
      if (found !== undefined) return found
    } catch (error) {
      if (!(error instanceof TooManyOutcomes)) throw error
    }
  }
  return undefined
}

function listedExits(system: MachineSystem, action: number, state: MachineState): ConstraintExit[] {
  const exits: ConstraintExit[] = []
  const add = (words: Int32Array): void => void exits.push({ action, after: Array.from(words) })
  system.successorsBy(action, state, ignore, undefined, add)
  return exits
}

/** A sample does not know the values of the options, so the action is called for them. */
const sampledExit = (system: MachineSystem, action: number, state: MachineState, { picks }: CountedDraw) =>
  drawnExit(action, system.draw(action, state, positionPicker(picks))!)

const drawnExit = (action: number, { exit, picks }: DrawnOutcome): ConstraintExit => ({
  action,
  after: exit!,
  choices: picks.map(storedChoiceOf),
})
