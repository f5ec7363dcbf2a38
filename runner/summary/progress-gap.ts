/** Finds the configurations in which a design could pass by doing nothing, because no property judges its progress. */
import { requiresProgress } from '../../kernel/base/property-kinds/index.js'
import { exhaustiveProperties } from '../../properties/internal.js'
import { isDeadlockProperty } from '../../properties/kinds/deadlock/index.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { isAcceptedAt } from '../loading/accepted.js'
import type { Target } from '../loading/targets.js'

/** `only-deadlocks`: a machine's processes are checked for deadlocks, but may still loop forever. */
export type ProgressGap = 'no-property' | 'only-deadlocks'

/** It depends on the suite, and not on the properties that a command selects. One that the suite gives up judges nothing. */
export function progressGapOf(target: Target): ProgressGap | undefined {
  const { suite, config, exhaustive, caughtBy } = target
  if (caughtBy !== null) return undefined
  const applicable = exhaustive === undefined ? propertiesFor(suite, config) : exhaustiveProperties(suite, exhaustive)
  const promised = applicable.filter(({ name }) => !isAcceptedAt(target, name))
  if (promised.some(requiresProgress)) return undefined
  return promised.some(isDeadlockProperty) ? 'only-deadlocks' : 'no-property'
}

/** The field `progressNotChecked` of a result, if one is due. */
export function progressGapJson(target: Target): { readonly progressNotChecked?: ProgressGap } {
  const gap = progressGapOf(target)
  return gap === undefined ? {} : { progressNotChecked: gap }
}
