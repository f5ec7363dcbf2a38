/** Decides when the states of a checkpoint cannot be judged by other properties than those that it was written with. */
import { ReductionError } from '../../kernel/system/index.js'
import { CannotRejudge, type ModelMismatch } from '../engine/query-log.js'
import { TRANSITIONS_NOT_STORED } from '../engine/stored-watches.js'
import type { Checkpoint } from './breadth-first.js'

/** Returns the obstacle if the former properties have shaped the search itself. */
export function findRejudgingObstacle({ progress: { level, dropped = [] } }: Checkpoint): CannotRejudge | undefined {
  if (level.enough < level.to) return new CannotRejudge('the search was ending at a state that had decided it')
  if (dropped.length > 0)
    return new CannotRejudge(`the search had dropped ${dropped[0]!.name}, which may be valid by now`)
  return undefined
}

/** Attributes a mismatch that remains when the results of state properties are ignored. By default, the model has changed. */
export function attributeMismatch(mismatch: ModelMismatch, hasStepProperties: boolean): ModelMismatch {
  if (mismatch instanceof CannotRejudge) return mismatch
  // A new search either drops the reduction that a property breaks, or reports the error with its schedule.
  if (mismatch.cause instanceof ReductionError)
    return new CannotRejudge(`a reduction is not valid (${mismatch.message})`)
  // One digest covers the results of handlers and of step properties.
  return hasStepProperties ? new CannotRejudge(TRANSITIONS_NOT_STORED) : mismatch
}
