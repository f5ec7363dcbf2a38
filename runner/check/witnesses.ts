/**
 * Collects the extra traces that only the pages of `--report` show: a witness for each `sometimes`, and a
 * counterexample for each violated property that no trace demonstrates yet. A check itself does not build those, to
 * save time. The trace of a violated isolation or consistency level also serves for all stronger levels.
 */

import { consistencyLevels, impliesConsistency } from '../../checkers/consistency/index.js'
import { implies, isolationLevels } from '../../checkers/isolation/levels/index.js'
import { isReachability, isScript } from '../../kernel/base/property-kinds/index.js'
import { levelsAmong } from '../../properties/oracles/lattices/index.js'
import type { Trace } from '../../traces/index.js'
import { wireTarget } from '../loading/wire-target.js'
import { optionalPart } from '../platform/optional-part.js'
import { answerTo, SHRINK_GRACE } from '../workers/deadline.js'
import type { Job } from '../workers/messages.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { CheckPlan } from './plan.js'
import type { CheckedProperty } from './result.js'
import type { TargetOutcome } from './target-outcome.js'

export type Witnesses = ReadonlyMap<TargetOutcome, ReadonlyMap<string, Trace>>

/**
 * Each `sometimes` gets one witness, from the first configuration that reached it; one per configuration would take
 * several times as long. Properties whose job was stopped are omitted.
 */
export async function witnessesOf(
  pool: WorkerPool,
  { sampling: { seed, depth, faults, scheduler } }: Pick<CheckPlan, 'sampling'>,
  outcomes: readonly TargetOutcome[],
  stop: Stop,
): Promise<Witnesses> {
  const reached = new Set<string>()
  const isWanted = (outcome: TargetOutcome, { name, kind, verdict }: CheckedProperty) => {
    if (verdict === 'invalid')
      return violatingProperty(name, outcome, (each) => outcome.counterexamples.has(each)) === undefined
    const key = JSON.stringify([outcome.target.reference, name])
    // The set grows only for the first configuration that has reached the property.
    return isReachability({ kind }) && verdict === 'valid' && reached.size < reached.add(key).size
  }
  const jobs = outcomes.flatMap((outcome) => {
    const { target, properties } = outcome
    if (target.caughtBy !== null || outcome.error !== undefined || stop.reason() !== undefined) return []
    const wire = wireTarget(target, faults, scheduler)
    return properties.flatMap((property) => {
      const { name, verdict, run } = property
      if (isScript(property) || (run === undefined && verdict !== 'valid') || !isWanted(outcome, property)) return []
      // No run of the configuration itself would reach it.
      if (property.reachedWith)
        return [Promise.resolve({ outcome, name, trace: outcome.ledger.about(name).witness!.trace })]
      const request = { seed, depth: outcome.depth ?? depth, property: name }
      const job: Job & { readonly type: 'witness' | 'counterexample' } =
        verdict === 'valid'
          ? { type: 'witness', target: wire, request: { ...request, run } }
          : { type: 'counterexample', target: wire, request: { ...request, run: run!, proofStates: 0, workers: 1 } }
      const answer = optionalPart(`the page of '${name}'`, answerTo({ pool, stop }, job, SHRINK_GRACE))
      return [answer.then((trace) => ({ outcome, name, trace }))]
    })
  })
  const found = new Map<TargetOutcome, Map<string, Trace>>()
  const add = (outcome: TargetOutcome, name: string, trace: Trace): void =>
    void found.getOrInsertComputed(outcome, () => new Map()).set(name, trace)
  for (const { outcome, name, trace } of await Promise.all(jobs)) if (trace) add(outcome, name, trace)
  for (const outcome of outcomes)
    for (const { name } of outcome.target.scripts ?? []) {
      const { verdict, trace } = outcome.ledger.about(name).script ?? {}
      if (verdict?.verdict === 'valid') add(outcome, name, trace!)
    }
  return found
}

/**
 * Returns the property whose trace demonstrates a violation of `name`: itself, or a weaker level, whose violation
 * implies it.
 */
export function violatingProperty(
  name: string,
  { properties }: Pick<TargetOutcome, 'properties'>,
  isDrawn: (name: string) => boolean,
): string | undefined {
  if (isDrawn(name)) return name
  return levelsAmong(properties).find((level) => isDrawn(level.name) && isStronger(name, level.name))?.name
}

function isStronger(stronger: string, weaker: string): boolean {
  const above = <Name extends string>(levels: readonly Name[], implied: (a: Name, b: Name) => boolean) => {
    const [a, b] = [stronger, weaker].map((name) => levels.find((level) => level === name))
    return a !== undefined && b !== undefined && implied(a, b)
  }
  return above(consistencyLevels, impliesConsistency) || above(isolationLevels, implies)
}
