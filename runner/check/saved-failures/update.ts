/**
 * Updates the files in `.faultline/` before and after a check. A saved failure that no longer fails is removed only
 * once the check has decided its property without finding the violation either, since an edit may merely have moved the
 * bug to another run.
 */
import { dirname } from 'node:path'
import { isAssertionsProperty } from '../../../properties/internal.js'
import { wireTarget } from '../../loading/wire-target.js'
import { relativeTo } from '../../platform/file-names.js'
import { DATABASE_FOLDER } from '../../platform/files.js'
import type { JobRunner } from '../../workers/deadline.js'
import { isPassProved, isTargetProved, proofConditionOf } from '../proof.js'
import type { SavedFailure } from '../result.js'
import type { SamplingPlan } from '../sampling-plan.js'
import type { TargetOutcome } from '../target-outcome.js'
import { modelFileOf, removeEntry, retireEntry, updateEntry } from './entries.js'
import { type CheckEffort, reducedEffort } from './reduced-effort.js'
import type { Rerun } from './rerun.js'
import { recordWitnesses } from './witness-files.js'

/**
 * Removes the entries whose violation is now expected, and rewrites those that still fail with their new traces. This
 * comes before the check, because a violation is printed, with the name of its file, while the check is still running.
 */
export function updateBeforeCheck(reruns: readonly Rerun[]): void {
  for (const { entry, status, trace } of reruns) {
    if (status === 'expected') removeEntry(entry)
    if (trace) updateEntry(entry, { ...trace, modelFile: relativeTo(DATABASE_FOLDER, modelFileOf(entry)) })
  }
}

/** Removes the entries that are fixed, and returns the outcome with the final status of each. */
export function updateAfterCheck(outcome: TargetOutcome, reruns: readonly Rerun[], effort: CheckEffort): TargetOutcome {
  if (outcome.saved === undefined) return outcome
  const saved = outcome.saved.map((failure): SavedFailure => {
    const { file, property, status } = failure
    if (status !== 'mended' && status !== 'kept') return failure
    const { entry, isUnfollowed } = reruns.find((rerun) => rerun.file === file)!
    const result = checkResultOf(outcome, property)
    if (result === 'violated') return { file, property, status: 'kept', reason: 'another run violates the property' }
    const reduced = reducedEffort(entry.trace, outcome, result === 'proved', effort)
    if (status === 'kept') {
      const path = isUnfollowed && result === 'proved' && reduced === undefined ? retireEntry(entry) : undefined
      return path === undefined
        ? failure
        : { file, property, status: 'mended', reason: `the property is proved, so it was moved to ${dirname(path)}` }
    }
    if (result === 'undecided')
      return { file, property, status: 'kept', reason: 'the check did not decide the property' }
    if (reduced !== undefined) return { file, property, status: 'kept', reason: reduced }
    removeEntry(entry)
    return failure
  })
  return { ...outcome, saved }
}

function checkResultOf(outcome: TargetOutcome, name: string): 'violated' | 'undecided' | 'passed' | 'proved' {
  const { target, properties, searched } = outcome
  const property = properties.find((each) => each.name === name)
  // Assertions that hold get no verdict, unless the suite lists them.
  if (property === undefined) {
    if (properties.some(({ verdict }) => verdict === 'unknown')) return 'undecided'
    return isTargetProved(outcome) ? 'proved' : 'passed'
  }
  if (property.verdict === 'unknown') return 'undecided'
  // A violation that is excused, such as a known anomaly of the base, is not the failure that was saved.
  if (property.verdict === 'invalid') return property.expected === 'holds' ? 'violated' : 'passed'
  const isUnconditional = proofConditionOf(target, searched?.requested.declarations) === undefined
  return isUnconditional && isPassProved(outcome, property) ? 'proved' : 'passed'
}

/**
 * Stores the original run of each failure whose trace has a smaller configuration or workload than the declared one.
 * The next check replays failures in the declared scenario, where the steps of such a trace may not reproduce the bug.
 */
export async function storeUnshrunkRuns(
  runner: JobRunner,
  { target, properties, ledger, depth: deepened }: TargetOutcome,
  { seed, depth: planned, faults, scheduler }: SamplingPlan,
): Promise<void> {
  const facts = properties
    .filter(({ name, expected }) => expected === 'holds' && !isAssertionsProperty(target.suite, name))
    .flatMap(({ name }) => ledger.about(name).witness ?? [])
    .filter(({ trace }) => trace?.workload !== undefined || trace?.config.instead !== undefined)
    // These runs are recorded on stream 0. That of another stream is repeated from the seed in its trace.
    .filter(({ trace }) => trace!.stream === undefined)
  const wire = wireTarget(target, faults, scheduler)
  await recordWitnesses(runner, target, { target: wire, facts, seed, depth: deepened ?? planned, areTracesSaved: true })
}

export const failsAgain = (reruns: readonly Rerun[] = []): boolean => reruns.some(({ status }) => status === 'fails')
