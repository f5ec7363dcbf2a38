/** The job that makes the direct runs of a target, and repeats their calls on fresh copies of the model's files. */
import {
  compareDirectRunsAndCopies,
  type DirectBudget,
  type DirectReport,
  type ModelCopy,
} from '../../explore/direct/index.js'
import { PHASE_BUDGETS } from '../check/budgets.js'
import { type ProtocolReference, protocolIn } from '../loading/find-protocol.js'
import { freshCopyOf, hasFileToCopy } from '../loading/fresh-copy.js'
import { loadWireTarget, type WireTarget } from '../loading/wire-target.js'

export async function answerDirectJob(target: WireTarget, budget: DirectBudget): Promise<DirectReport> {
  const model = await loadWireTarget(target)
  const copies = { load: () => loadCopy(target.reference), isThorough: budget.steps > PHASE_BUDGETS.direct.quick }
  return compareDirectRunsAndCopies(model, budget, copies)
}

async function loadCopy(reference: ProtocolReference): Promise<ModelCopy | undefined> {
  // A trial of advice needs no copy, because the check that it belongs to has compared one.
  if (reference.assuming !== undefined || !hasFileToCopy(reference)) return undefined
  try {
    const suite = await freshCopyOf(reference)
    return (
      suite && { protocol: protocolIn(new Map([[reference.suite, suite]]), reference), properties: suite.properties }
    )
  } catch {
    // The original has loaded, so this is only a file that cannot be evaluated twice.
    return undefined
  }
}
