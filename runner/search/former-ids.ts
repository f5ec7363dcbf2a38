/**
 * Lets the checkpoints of machines from release 0.4.0 and before resume. Those releases found the lines that never ran by repeating
 * each action in a copy of the model, on the tables of the search itself. The copy has its own Record classes, so its values took ids
 * of their own there, and the stored states have the ids that were left. A replay gives the same ids only if the copy runs again.
 */
import { ReachedActions } from '../../explore/analyses/causes/index.js'
import type { Checkpoints } from '../../explore/exhaustive/index.js'
import { actionCalls } from '../../kernel/machine-adapter/internal.js'
import type { ProtocolReference } from '../loading/find-protocol.js'
import { instrumentedModel, loadReference } from '../loading/instrumented-model.js'

/** Returns `undefined` for a model that those releases did not copy. */
export async function formerIdsOf(reference: ProtocolReference): Promise<Checkpoints['useFormerIds']> {
  const model = await loadReference(reference)
  if (model.file === null || model.protocol.definition.machine === undefined) return undefined
  const copy = await instrumentedModel(model, 'branches')
  if (copy === undefined) return undefined
  const listener = new ReachedActions(copy.protocol.definition.machine!, copy.probes, 'shared')
  return (isUsed) => {
    actionCalls.listener = isUsed ? listener : undefined
  }
}
