/** The number of a run says whether its time leaps, so `--path` repeats such a run without a further option. */
import { isLeapingRun, LAST_LEAPING_TICK } from '../../explore/index.js'
import type { Target } from './targets.js'

/** Raises the horizon for a run that leaps. */
export const withTimeOfRun = (target: Target, path: number | undefined): Target =>
  path !== undefined && isLeapingRun(path) ? { ...target, lastTick: LAST_LEAPING_TICK } : target
