/**
 * The worker's side of the stored witnesses (`witness-files.ts`). One job turns the witnesses in a ledger into runs
 * that can be stored. The other follows stored runs on the current model, and returns a fact for each result that they
 * still show.
 */

import {
  type Judge,
  type ReproducedRun,
  reproduceRun,
  type Sampler,
  type StoredRun,
  storedRunOfTrace,
  toStoredRun,
} from '../../../explore/index.js'
import { announceRun } from '../../../explore/judging/coverage/index.js'
import { lassoTrace } from '../../../explore/liveness/graph/index.js'
import { pathOf, replayPath } from '../../../explore/random/guided/index.js'
import type { WitnessFact } from '../../../explore/verdicts/ledger/index.js'
import { isSafety, PROPERTY_KINDS } from '../../../kernel/base/property-kinds/index.js'
import { replayExactly } from '../../../kernel/index.js'
import { type AnyProperty, isLiveness } from '../../../properties/kinds/index.js'
import { shrinkRun } from '../../../traces/index.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'
import type { StoredWitnesses } from './witness-files.js'

export type WitnessJob =
  | {
      readonly type: 'replayWitnesses'
      readonly target: WireTarget
      readonly witnesses: StoredWitnesses
      /** The safety properties that must hold. */
      readonly promised: readonly string[]
      /** The properties whose violations will be compared with the base, which needs their steps. */
      readonly compared: readonly string[]
    }
  | {
      readonly type: 'recordWitnesses'
      readonly target: WireTarget
      readonly facts: readonly WitnessFact[]
      readonly seed: number
      readonly depth: number
      /** Set for the runs of saved failures. A run is then left out if its trace reproduces the failure by itself. */
      readonly areTracesSaved?: true
    }

interface WitnessAnswers {
  replayWitnesses: { readonly facts: readonly WitnessFact[] }
  recordWitnesses: StoredWitnesses
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    witness: WitnessJob
  }
  interface Answers extends WitnessAnswers {}
}

export async function answerWitnessJob(
  sampler: Sampler,
  job: WitnessJob,
): Promise<WitnessAnswers[keyof WitnessAnswers]> {
  const { suite } = await loadWireTarget(job.target)
  const named = (name: string): AnyProperty => suite.properties.find((property) => property.name === name)!
  const { judge } = sampler
  if (job.type === 'replayWitnesses')
    return {
      facts: [...job.witnesses].flatMap(([name, witness]) =>
        factsOf(witness, named(name), job.promised.map(named), judge, job),
      ),
    }
  const witnesses = new Map<string, StoredRun>()
  for (const fact of job.facts) {
    const seed = fact.source === 'search' ? null : (fact.origin.guided?.seed ?? job.seed)
    const stored = recordWitness(fact, named(fact.property), sampler, job)
    if (stored !== undefined)
      witnesses.set(fact.property, { ...stored, origin: { seed, run: fact.origin.run ?? null } })
  }
  return witnesses
}

function recordWitness(
  { path, origin, trace }: WitnessFact,
  property: AnyProperty,
  sampler: Sampler,
  { seed, depth, areTracesSaved }: Extract<WitnessJob, { type: 'recordWitnesses' }>,
): StoredRun | undefined {
  const { judge } = sampler
  const ofTrace = trace && storedRunOfTrace(trace, judge.system)
  if (areTracesSaved && ofTrace && reproduceRun(ofTrace, property, judge).type === 'reproduced') return undefined
  const original = (): StoredRun | undefined => {
    if (trace?.lasso !== undefined) return ofTrace
    if (path !== undefined) return toStoredRun(replayPath(judge.system, path))
    return origin.run === undefined ? ofTrace : toStoredRun(sampler.runAt(seed, origin.run, depth))
  }
  const stored = original()
  const found = stored && reproduceRun(stored, property, judge)
  if (found?.type !== 'reproduced') return undefined
  if (!areTracesSaved || !isSafety(property) || sampler.protocol.definition.runtime !== undefined)
    return toStoredRun(found.run, found.cycleStart)
  // The run is shrunk within its scenario, because a short run is less likely to have a step that a later edit rules
  // out.
  return toStoredRun(shrinkRun(found.run, (each) => judge.failsAt(each, property)).run)
}

/** Witness files are not validated, so a damaged run may cause any error. It then counts as absent. */
export function reproduceWitness(witness: StoredRun, property: AnyProperty, judge: Judge): ReproducedRun | undefined {
  try {
    const result = reproduceRun(witness, property, judge)
    return result.type === 'reproduced' ? result : undefined
  } catch {
    return undefined
  }
}

/**
 * Replays one stored witness. Its run is also judged on the properties that must hold: it replaces the search that once
 * found it, and that search would have noticed if the run violated one of them.
 */
function factsOf(
  witness: StoredRun,
  property: AnyProperty,
  promised: readonly AnyProperty[],
  judge: Judge,
  { compared, target }: Extract<WitnessJob, { type: 'replayWitnesses' }>,
): WitnessFact[] {
  const found = reproduceWitness(witness, property, judge)
  if (found === undefined) return []
  // A lasso may exceed the bound on timeouts, which applies to the other properties.
  const run = isLiveness(property) ? replayExactly(judge.system, found.run.schedule()).run : found.run
  // An exception is not the expected result.
  if (isSafety(property) && judge.thrownAt(run, run.length, property) !== undefined) return []
  announceRun(run)
  const fact = { type: 'witness', source: 'stored', verdict: 'invalid', origin: {} } as const
  const stepsOf = (): Pick<WitnessFact, 'path' | 'trace'> =>
    isLiveness(property)
      ? { trace: lassoTrace({ run: found.run, start: found.cycleStart! }, property, target.reference.file) }
      : { path: pathOf(run) }
  const violated = promised.filter((each) => judge.failsAt(run, each) !== undefined)
  return [
    {
      ...fact,
      property: property.name,
      verdict: PROPERTY_KINDS[property.kind].witnessVerdict,
      ...(compared.includes(property.name) && stepsOf()),
    },
    ...violated.map(({ name }) => ({
      ...fact,
      property: name,
      path: pathOf(run),
      firstFound: { seed: null, run: null, ...witness.origin },
    })),
  ]
}
