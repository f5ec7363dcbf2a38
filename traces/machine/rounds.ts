/** Folds the repeated rounds of a machine's run, by the same rule as those of a protocol. */
import { BLOCK_VARIABLE } from '../../kernel/machine/processes/index.js'
import { changesBetween } from '../changes.js'
import { referencedSteps } from '../render/calls.js'
import { foldRounds, type RepeatedRounds, type ShapedRow } from '../render/repeated-rounds.js'
import { Shapes } from '../render/row-shapes.js'
import type { Scene } from '../render/scene.js'
import type { MachineTraceStep } from './machine-trace.js'

/** The step of a process is named `process.Label`. Any other action beside processes may be one of their faults. */
const mayBeFault = ({ action, state }: MachineTraceStep): boolean =>
  state[BLOCK_VARIABLE] !== undefined && !/^[^(]*\./.test(action ?? '')

/** The rows are numbered like the states, from 0. */
export function foldMachineRounds(
  scene: Scene,
  states: readonly MachineTraceStep[],
): (ShapedRow | RepeatedRounds<ShapedRow>)[] {
  const [shapes, cited] = [new Shapes(scene), new Set([...referencedSteps(scene), ...scene.noted])]
  const rows = states.map((step, i) => {
    const changes = changesBetween(states[i - 1]?.state ?? {}, step.state)
    const location = scene.trace.code?.steps[i - 1]?.location
    const shape = JSON.stringify([shapes.of([step.action, step.details]), shapes.ofChanges(changes), location])
    return { first: i, last: i, shape, isKept: cited.has(i) || mayBeFault(step) }
  })
  return foldRounds(rows)
}
