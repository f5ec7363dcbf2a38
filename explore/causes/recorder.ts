/** Records the code of a model that the work of a thread reaches. */
import type { AnyProtocol } from '../../kernel/index.js'
import type { Probes } from './probes.js'
import { ReachedActions } from './reached-actions.js'
import { ReachedCode } from './reached-code.js'

export interface CodeRecorder {
  start(): void
  /** Returns the ids of the sites that the work since `start` depends on, in ascending order; null if they are not known. */
  stop(): number[] | null
}

/** `copy` is the instrumented model. */
export function codeRecorderOf(copy: AnyProtocol, probes: Probes): CodeRecorder {
  const { machine } = copy.definition
  return machine === undefined ? new ReachedCode(copy, probes) : new ReachedActions(machine, probes)
}
