/** A random walk over enabled events. */
import { Run, type System } from '../../kernel/index.js'

import { pacerFor, type TimerPacer } from './background.js'
import { type RandomSource, type Scheduler, schedulerDefault } from './schedulers/index.js'

/**
 * Walks until no event is enabled, the scheduler stops, or `depthMax` steps are taken. The run depends only on `random`
 * and the scheduler.
 */
export function walk(
  system: System,
  random: RandomSource,
  depthMax: number,
  scheduler: Scheduler = schedulerDefault,
): Run {
  const run = new Run(system)
  try {
    extend(run, random, depthMax, scheduler)
  } catch (error) {
    // Listing the enabled events may call handlers too.
    throw run.blame(error)
  }
  return run
}

function extend(run: Run, random: RandomSource, depthMax: number, scheduler: Scheduler): void {
  const { system } = run
  const policy = scheduler.begin(system, random, depthMax)
  const pacer = pacerFor(system, random, depthMax)
  while (run.length < depthMax) {
    const steps: number[] = []
    const faults: number[] = []
    system.enabled(run.last, steps, faults)
    const offered = pacer?.offer(run.last, steps) ?? steps
    if (offered.length + faults.length === 0) break
    const event = policy.choose(run.last, offered, faults)
    if (event === undefined) break
    pacer?.noteChosen(event)
    run.take(withAlternative(run, event, random, pacer))
  }
}

function withAlternative(run: Run, event: number, random: RandomSource, pacer: TimerPacer | undefined) {
  try {
    const count = run.system.alternativeCount(run.last, event)
    return {
      event,
      alternative: count > 1 && !pacer?.prefersFirstAlternative(event) ? random.nextInt(0, count - 1) : 0,
    }
  } catch (error) {
    throw run.blame(error, { event, alternative: 0 })
  }
}
