/**
 * Judges the progress of a large system by one fault-free walk from a run towards the goal. A whole probe can take minutes there, so a
 * walk that fails only raises a suspicion, which a check of a smaller system must decide.
 */
import { isLiveness, isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError, type Run } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Judge } from '../../judging/judge.js'
import { runValidatorsOf } from '../graph/lasso-run.js'
import { ContinuationExplorer, type WalkEnd } from './explorer.js'
import { groupByIgnoredTimers } from './finder.js'
import { progressGoal } from './goal.js'
import { PendingRun } from './pending-run.js'
import { continueStall, isProvedStall } from './stall.js'
import { StuckRunDetector } from './stuck-runs.js'

/** A run that `stalls` is stuck, or can go round a fair cycle. One that is only `suspect` may be slow. */
export type Outlook = 'reaches' | 'stalls' | 'suspect' | 'undecided'

export interface WalkLimits {
  readonly steps: number
  /** It is asked before each step, and ends the walk. */
  readonly isSpent: () => boolean
}

/** Yields the outlook of each `finally` and liveness property among `properties`. A walk is made only when its result is asked for. */
export function* outlooksAfter(
  judge: Judge,
  properties: readonly AnyProperty[],
  run: Run,
  { steps, isSpent }: WalkLimits,
): Generator<[AnyProperty, Outlook]> {
  const walk = (goals: readonly AnyProperty[], from: Run): WalkEnd => {
    const explorer = new ContinuationExplorer(judge.system, progressGoal(goals)(judge))
    const end = catchModelError(() => explorer.walk(explorer.continuation.enter(from.last), steps, isSpent))
    return end instanceof ModelError ? 'cut short' : end
  }
  const ofEnd = properties.filter((each): boolean => isQuiescenceProperty(each))
  const waiting = ofEnd.filter((each) => !judge.isQuiescent(run.last, each))
  for (const property of ofEnd) if (!waiting.includes(property)) yield [property, 'reaches']
  for (const group of groupByIgnoredTimers(judge, waiting)) {
    // Usually one walk reaches the goals of all.
    const together = walk(group, run)
    for (const property of group) {
      const isSettled = together === 'goal' || together === 'cut short'
      if (!isSettled && isProvedStall(continueStall(run, property))) yield [property, 'stalls']
      else yield [property, OF_FINALLY[isSettled || group.length === 1 ? together : walk([property], run)]]
    }
  }
  for (const property of properties.filter(isLiveness)) {
    const validators = runValidatorsOf(property, judge)
    let outlook: Outlook = new StuckRunDetector(validators).find(run) === undefined ? 'reaches' : 'stalls'
    for (const validator of validators) {
      if (outlook !== 'reaches') break
      const stem = new PendingRun(run, validator).continuationStem
      if (stem !== undefined) outlook = OF_LIVENESS[walk([validator.property], stem)]
    }
    yield [property, outlook]
  }
}

const OF_LIVENESS: Readonly<Record<WalkEnd, Outlook>> = {
  goal: 'reaches',
  'dead end': 'suspect',
  endless: 'suspect',
  'cut short': 'undecided',
}

/** A walk has fresh timeouts, so it may give up where no run within the bounds could, and where another walk would succeed. */
const OF_FINALLY: Readonly<Record<WalkEnd, Outlook>> = { ...OF_LIVENESS, 'dead end': 'undecided' }
