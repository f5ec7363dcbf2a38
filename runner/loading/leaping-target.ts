/** The number of a run says whether its time leaps, so `--path` repeats such a run without a further option. */
import { isLeapingRun, LAST_LEAPING_TICK } from '../../explore/index.js'
import { isLimitedToHorizon } from '../../properties/internal.js'
import type { Target } from './targets.js'

/**
 * For a run that leaps, raises the horizon and leaves out the properties that are limited to it. If that would leave none, the
 * run stays within the horizon.
 */
export function withTimeOfRun(target: Target, path: number | undefined): Target {
  if (path === undefined || !isLeapingRun(path)) return target
  const properties = target.properties.filter((each) => !isLimitedToHorizon(each))
  return properties.length === 0 ? target : { ...target, properties, lastTick: LAST_LEAPING_TICK }
}
