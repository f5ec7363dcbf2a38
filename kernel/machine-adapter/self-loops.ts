/** Steps of a machine that change nothing. Its adapter does not enable them, but they may violate a step property. */

import { EVENT } from '../base/events/index.js'
import type { ActionInstance } from '../machine/actions.js'
import type { MachineSystem } from '../machine/machine-system.js'
import type { MachineState } from '../machine/packed-field.js'
import { listAlternatives } from '../system/draws/index.js'
import { eventOf } from '../system/events.js'
import type { ChosenEvent } from '../system/labels.js'
import type { State } from '../system/layout.js'
import type { System } from '../system/system.js'
import { machineOf, packedStateOf } from './as-protocol.js'
import { hasOutcome, sampleOutcomes } from './drawn-actions.js'
import { hasSameWords } from './packed-states.js'
import type { ActionMessage } from './running-machine.js'

/** Every state of a run is examined, so a wide action gets only a small sample. */
const SAMPLE_SIZE = 2

export interface SelfLoops {
  /** The indices of the actions that were found to lead from the state to itself. */
  readonly found: readonly number[]
  /** The wide actions whose sample had no self-loop, and which may still have one. */
  readonly unsure: readonly number[]
}

export function selfLoopsOf(system: MachineSystem, state: MachineState): SelfLoops {
  const [found, unsure]: [number[], number[]] = [[], []]
  const isDrawn = (action: number): boolean => {
    const sample = sampleOutcomes(system, action, state, SAMPLE_SIZE)
    if (sample?.draws.some(({ next }) => hasSameWords(state, next!))) found.push(action)
    else if (sample?.isComplete === false) unsure.push(action)
    return sample !== undefined
  }
  system.successorsExcept(isDrawn, state, (words) => {
    if (hasSameWords(state, words)) found.push(system.lastAction)
  })
  return { found, unsure }
}

/** Examines all outcomes of an action. Returns `undefined` if there are too many. */
export const hasSelfLoop = (system: MachineSystem, action: number, state: MachineState): boolean | undefined =>
  hasOutcome(system, action, state, (words) => hasSameWords(state, words))

/** Returns the adapter's choice for a self-loop of the labelled action, if one is found. Expects a started machine. */
export function selfLoopChoice(system: System, state: State, label: string): ChosenEvent | undefined {
  const envelope = system
    .inFlight(state)
    .find((each) => (system.messages.bodyOf(each) as ActionMessage).label === label)
  if (envelope === undefined) return undefined
  const event = eventOf(EVENT.deliver, envelope)
  const isLoop = (alternative: number): boolean => system.successor(state, event, alternative)[0] === state[0]
  const sampled = system.native!.sample(state[0]!, envelope, SAMPLE_SIZE)?.alternatives.find(isLoop)
  if (sampled !== undefined) return { event, alternative: sampled }
  // The adapter gives a disabled action one alternative that changes nothing, which is no self-loop of the machine.
  const machine = machineOf(system).system
  const loops = (each: ActionInstance, action: number): boolean =>
    each.label === label && hasSelfLoop(machine, action, packedStateOf(system, state)) === true
  const alternative = machine.actions.some(loops)
    ? listAlternatives(system, state, event).alternatives.find(isLoop)
    : undefined
  return alternative === undefined ? undefined : { event, alternative }
}
