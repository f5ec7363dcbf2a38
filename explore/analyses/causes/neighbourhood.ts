/** Random runs in the setting of a counterexample, and the recheck of a changed model with them. */
import type { Run } from '../../../kernel/index.js'
import { allowanceOfRuns, WorkMeter } from '../../../kernel/run/extra-work/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Judge } from '../../judging/judge.js'
import type { Scheduler } from '../../walks/schedulers/index.js'
import { uniform } from '../../walks/schedulers/uniform.js'
import { seededSource } from '../../walks/seeded-source.js'
import { continueRandomly } from '../stepper/alternatives.js'

export const RECHECK_RUNS = 120
/** The steps of a run after its start. */
const DEPTH = 60

const withoutFaults: Scheduler = {
  ...uniform,
  begin: (_, random) => ({
    choose: (_state, steps) => (steps.length === 0 ? undefined : steps[random.nextInt(0, steps.length - 1)]),
  }),
}

/** Every other run starts with a prefix of `near`, where violations are dense. Half of the runs add no faults. */
export function runNear(near: Run, index: number): Run {
  const random = seededSource(`run ${index}`)
  const start = near.prefix(index % 2 === 0 ? 0 : random.nextInt(0, near.length))
  return continueRandomly(start, random, start.length + DEPTH, index % 4 < 2 ? uniform : withoutFaults)
}

export const violatesAny = (run: Run, judge: Judge, properties: readonly AnyProperty[]): boolean =>
  properties.some((property) => judge.failsAt(run, property) !== undefined)

/** Returns the runs of a recheck, up to the first that violates a property. One whose runs are too costly to make them all does not pass. */
export function recheckRuns(
  near: Run,
  judge: Judge,
  properties: readonly AnyProperty[],
): { runs: Run[]; hasPassed: boolean; extraWork: number } {
  const runs: Run[] = []
  const meter = new WorkMeter(near.system)
  for (let i = 0; i < RECHECK_RUNS; i++) {
    runs.push(runNear(near, i))
    meter.addRun(runs[i]!)
    if (violatesAny(runs[i]!, judge, properties) || meter.total > allowanceOfRuns(RECHECK_RUNS))
      return { runs, hasPassed: false, extraWork: meter.total }
  }
  return { runs, hasPassed: true, extraWork: meter.total }
}
