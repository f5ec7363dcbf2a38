/**
 * A generated world whose check never ended, because some code was too slow there, or its worker was lost. The cause may be a loop that
 * never ends at that size, so the properties that were being judged are `unknown`.
 */
import { Ledger, type LedgerFact } from '../../../explore/verdicts/ledger/index.js'
import type { Target } from '../../loading/targets.js'
import type { SamplingPlan } from '../sampling-plan.js'
import { allProperties, concludeTarget, noWork, type TargetOutcome } from '../target-outcome.js'

export interface UnfinishedWorld {
  readonly reason: string
  /** All fields of the world, and the same as `--config` takes them. Absent if it was not even generated, or the worker was lost. */
  readonly world?: { readonly fields: Readonly<Record<string, unknown>>; readonly config: string | object }
}

export function unfinishedOutcome(
  target: Target,
  { reason, world: known }: UnfinishedWorld,
  { seed, depth }: SamplingPlan,
): TargetOutcome {
  const gap = { cause: 'undecided', reason } as const
  const facts = allProperties(target).map(({ name }): LedgerFact => ({ type: 'undecided', property: name, gap }))
  const world = {
    seed,
    depth,
    path: undefined,
    ...(known && { smallest: known.fields }),
    isUnconfirmed: true,
    isUnfinished: true,
  } as const
  return { ...concludeTarget(noWork(target), new Ledger().add(...facts)), world }
}
