/** Generated worlds measure how near they come to the constants of a design. A suite that has had none is measured here. */
import { DEPTH_DEFAULT } from '../../../explore/index.js'
import type { SizeConstant } from '../../../kernel/user-code/source/index.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { type JobRunner, tryJob } from '../../workers/deadline.js'
import { BEYOND } from '../beyond/policy.js'
import type { CheckPlan } from '../plan.js'
import type { TargetOutcome } from '../target-outcome.js'

/** The runs of each configuration that are measured. */
const RUNS_MAX = 50

/** The user's own handlers or properties. A suite that turns worlds off has said that larger sizes are not its concern. */
const isMeasured = (target: Target): boolean =>
  BEYOND.raisedBounds.appliesTo(target) && !target.protocol.definition.runtime && target.suite.worlds !== false

/** Adds them to the first configuration of each suite that has not failed. */
export async function withUnreachedConstants(
  runner: JobRunner,
  { worlds, sampling }: CheckPlan,
  outcomes: readonly TargetOutcome[],
): Promise<readonly TargetOutcome[]> {
  const add = async (outcome: TargetOutcome): Promise<TargetOutcome> => {
    const own = outcomes.filter(({ target }) => target.suite === outcome.target.suite && target.caughtBy === null)
    const hasFailed = own.some(({ asExpected, error }) => asExpected === false || error !== undefined)
    if (outcome !== own[0] || hasFailed || outcome.worlds?.count || !isMeasured(outcome.target)) return outcome
    const configs = own.map(({ target, runs, depth = sampling.depth }) => ({
      target: wireTarget(target, sampling.faults),
      runs: { seed: sampling.seed, depth, count: Math.min(runs, RUNS_MAX) },
    }))
    const unreachedConstants = await tryJob(runner, { type: 'constants', configs })
    return unreachedConstants?.length ? { ...outcome, unreachedConstants } : outcome
  }
  // The overview, a shard and a single run have no plan for worlds, and say nothing of sizes.
  return worlds === undefined ? outcomes : Promise.all(outcomes.map(add))
}

/** A proof holds for its scope, which may lie far below a limit of the design. */
export async function constantsBeyondScope(
  runner: JobRunner,
  target: Target,
  faults: Readonly<Record<string, number>> | undefined,
): Promise<readonly SizeConstant[] | undefined> {
  if (!isMeasured(target)) return undefined
  const runs = { seed: 1, depth: DEPTH_DEFAULT, count: RUNS_MAX }
  return tryJob(runner, { type: 'constants', configs: [{ target: wireTarget(target, faults), runs }] })
}
