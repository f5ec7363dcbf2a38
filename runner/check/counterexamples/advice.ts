/** Adds rechecked advice to the outcome of a check or a search. Callers select only the violations that they will show. */

import {
  DEFAULT_RECHECK,
  type RecheckBudget,
  type RemedyAdvice,
  uncheckedAdvice,
} from '../../../explore/analyses/advice/index.js'
import type { PropertyVerdict } from '../../../explore/index.js'
import type { AssumptionAdvice } from '../../../kernel/base/assumption-advice/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { isAssertionsProperty } from '../../../properties/internal.js'
import type { Trace } from '../../../traces/index.js'
import type { FaultBudgets } from '../../loading/fault-budgets.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import { optionalPart } from '../../platform/optional-part.js'
import { awaitJob } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import type { WithCode } from '../causes/add-code.js'
import { withFixCommand } from './fix-command.js'

export interface AdvisedOutcome extends WithCode {
  /** Advice by property name. */
  readonly advice?: ReadonlyMap<string, RemedyAdvice>
  /** By property name: the assumptions that would rule out its counterexample. */
  readonly assumptionAdvice?: ReadonlyMap<string, readonly AssumptionAdvice[]> | undefined
}

interface Violations extends AdvisedOutcome {
  readonly target: Target
  readonly properties: readonly PropertyVerdict[]
  readonly counterexamples: ReadonlyMap<string, Trace>
}

/** Decides whether a violated property gets advice. */
export type AdviceFilter<Outcome> = (property: PropertyVerdict, outcome: Outcome) => boolean

export async function addAdvice<Outcome extends Violations>(
  pool: WorkerPool,
  outcome: Outcome,
  faults: FaultBudgets,
  stop: Stop,
  isShown: AdviceFilter<Outcome>,
  budget: RecheckBudget = DEFAULT_RECHECK,
): Promise<Outcome> {
  const { target, properties, counterexamples } = outcome
  // A planted bug is fixed in the code, not in the configuration.
  if (target.protocol !== target.suite.protocol) return outcome
  // A recheck compares the protocol's own workloads.
  if (target.workload !== undefined) return outcome
  const known = outcome.advice ?? new Map<string, RemedyAdvice>()
  const traces = properties
    .filter(({ name }) => !known.has(name) && !isAssertionsProperty(target.suite, name))
    .filter((property) => property.verdict === 'invalid' && !isReachability(property) && isShown(property, outcome))
    .flatMap(({ name }) => counterexamples.get(name) ?? [])
  if (traces.length === 0) return outcome
  reportPhase({ name: 'recheck of remedies' })
  const job = pool.run({ type: 'advice', target: wireTarget(target, faults), traces, budget })
  const result = (await optionalPart('the advice', awaitJob(pool, job, stop))) ?? { lost: 'the recheck failed' }
  if ('answer' in result) {
    const found = [...result.answer].map(([name, each]) => [name, withFixCommand(each, target, name, faults)] as const)
    return { ...outcome, advice: new Map([...known, ...found]) }
  }
  const pending = target.properties.filter(
    ({ name, remedies }) => remedies !== undefined && traces.some(({ property }) => property.name === name),
  )
  const unchecked = pending.map(({ name }) => [name, uncheckedAdvice(result.lost)] as const)
  return { ...outcome, advice: new Map([...known, ...unchecked]) }
}

/** Returns the fields of a property that give advice in JSON reports. */
export function adviceJson(outcome: AdvisedOutcome, property: string) {
  const [advice, assumptionAdvice] = [outcome.advice?.get(property), outcome.assumptionAdvice?.get(property)]
  return { ...(advice && { advice }), ...(assumptionAdvice && { assumptionAdvice }) }
}
