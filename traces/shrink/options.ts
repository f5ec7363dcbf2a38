/** Shrinks the operations of a run in an open workload, towards the first options of each `anyOf`. */
import { clientOf, describe, EVENT, invokeEvent, kindOf, nodeOf, Run } from '../../kernel/index.js'
import { isEnabled } from '../../kernel/system/index.js'
import { optionOf } from '../../kernel/system/workload/index.js'
import { continueWith, labelsOf, type Matching } from '../follow/index.js'
import { ShrinkBudget } from './budget.js'
import { type FailsAt, shrinkRun, untilFailure } from './shrink.js'

/** Another operation sends other messages, so they are matched by position. */
const MATCHINGS: readonly Matching[] = ['same', 'oldest']

/** Removes steps and takes earlier options in turn, as long as the run still fails. */
export function withEarlierOptions(
  found: Run,
  failsAt: FailsAt,
  shouldStop: () => boolean = () => false,
  budget: ShrinkBudget = new ShrinkBudget(),
): Run {
  if (found.length === 0) return found
  for (let run = found; ;) {
    const shrunk = shrinkRun(run, failsAt, { isQuick: true, shouldStop, budget }).run
    const simpler = budget.isSpent('removal') ? undefined : failingWithEarlierOption(shrunk, failsAt, shouldStop)
    if (simpler === undefined) return shrunk
    run = simpler
  }
}

function failingWithEarlierOption(run: Run, failsAt: FailsAt, shouldStop: () => boolean): Run | undefined {
  const { system, states, choices } = run
  const labels = labelsOf(run)
  for (const [i, { event }] of choices.entries()) {
    if (kindOf(event) !== EVENT.invoke) continue
    for (let option = 0; option < optionOf(event) && !shouldStop(); option++) {
      const earlier = invokeEvent(clientOf(event), nodeOf(event), option)
      if (!isEnabled(system, states[i]!, earlier)) continue
      const described = describe(system, states[i]!, { event: earlier, alternative: 0 }, false)
      const changed = labels.with(i, { scheduled: { ...labels[i]!.scheduled, ...described }, position: 0 })
      for (const matching of MATCHINGS) {
        const failing = untilFailure(continueWith(new Run(system), changed, matching), failsAt)
        // If the step was skipped, the run need not be simpler.
        if (failing?.choices[i]?.event === earlier) return failing
      }
    }
  }
  return undefined
}
