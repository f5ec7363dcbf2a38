/**
 * Confirms that a base really lacks a guarantee, before a report says that the changed model has gained it. That the
 * base's suite expects a violation is not enough: it may occur only with other faults, bounds or clients than those of
 * this check. So the base is run and searched in the changed model's own scenario.
 */
import { isLiveness } from '../../../kernel/base/property-kinds/index.js'
import { modelKind, type System } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { SearchLimits, SearchOrder } from '../../exhaustive/index.js'
import { searchOf } from '../../exhaustive/sound-search.js'
import { Sampler } from '../../random/sample/sampler.js'
import type { BaseModel } from './base-model.js'
import type { BaseSearchLimits } from './base-search.js'
import { violationFinder } from './violations.js'

const RUNS = { seed: 1, count: 200, depth: 200 }

/** Whether a run of the base, in the scenario of `changed`, was found to violate the property. Throws `ModelError`. */
export function isViolatedByBase(
  base: BaseModel,
  changed: System,
  property: AnyProperty,
  { states, shouldStop }: BaseSearchLimits,
): boolean {
  const sampler = new Sampler(base.protocolFor(changed), [], base.optionsFor(changed))
  const findViolation = violationFinder(sampler.judge, property)
  for (let index = 0; index < RUNS.count && !shouldStop(); index++) {
    const found = findViolation(sampler.runAt(RUNS.seed, index, RUNS.depth))
    // A stall does not prove a violation, so it cannot support the claim of a gain.
    if (found !== undefined && found.type !== 'stall') return true
  }
  return isRefutedBySearch(base, changed, property, { limits: { states } }, shouldStop)
}

/** Whether one search of the base, in the scenario of `changed`, finds a violation of the property. Throws `ModelError`. */
export function isRefutedBySearch(
  base: BaseModel,
  changed: System,
  property: AnyProperty,
  extent: { readonly limits: SearchLimits; readonly order?: SearchOrder },
  shouldStop: () => boolean,
): boolean {
  const protocol = base.protocolFor(changed)
  const { hasNetwork } = modelKind(protocol)
  const search = searchOf(protocol, [property], {
    system: hasNetwork ? base.optionsFor(changed) : { config: changed.cluster.config },
    ...extent,
    reductions: { obsolete: hasNetwork && !isLiveness(property) },
  })
  try {
    const { length, isStalled } = search.run(() => (shouldStop() ? 'interrupted' : undefined)).findings[0]!
    return length !== undefined && !isStalled
  } finally {
    search.release()
  }
}
