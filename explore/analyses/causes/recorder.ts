/** Records the code of a model that the work of a thread reaches. */

import type { AnyProtocol } from '../../../kernel/index.js'
import type { CodeRecorder, Probes } from './probes.js'
import { ReachedActions } from './reached-actions.js'
import { ReachedCode } from './reached-code.js'

/** `copy` is the instrumented model, and `loaded` has the sites that ran while it was loaded. */
export function codeRecorderOf(copy: AnyProtocol, probes: Probes, loaded?: ReadonlySet<number>): CodeRecorder {
  const { machine } = copy.definition
  return machine === undefined ? new ReachedCode(copy, probes) : new ReachedActions(machine, probes, 'own', loaded)
}
