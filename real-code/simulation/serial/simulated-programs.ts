/** The parts of a simulation that its protocol does not show, for properties that run its programs further. */
import type { ProtocolRuntime } from '../../../kernel/index.js'
import type { ProgramRole } from '../nodes/node-transition.js'
import type { LoadedProgram } from '../nodes/program.js'

export interface SimulatedPrograms {
  readonly program: LoadedProgram
  readonly roles: ReadonlyMap<string, ProgramRole>
}

export const simulatedPrograms = new WeakMap<ProtocolRuntime, SimulatedPrograms>()
