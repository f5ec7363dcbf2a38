/**
 * Derives the assumptions that an author has stated in the options of a suite, or of a check of real code. Each narrows what is
 * checked, so every report must name it. `assumptions.ts` has the same table for the settings of a cluster.
 */
import { isShipped } from '../../kernel/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import { isAcceptedAt } from '../loading/accepted.js'
import { isUntouchedCopy } from '../loading/copies.js'
import type { Target } from '../loading/targets.js'
import { type Assumption, assume } from './assumption.js'

type SuiteRule = (target: Target) => Assumption[]

/** For an option that narrows nothing, or whose effect the scope of a report states. */
const NOT_AN_ASSUMPTION: SuiteRule = () => []

/** Each limit as `path ≤ most`, where the path is that in the option. */
const limitTexts = (limits: object, prefix = ''): string[] =>
  Object.entries(limits).flatMap(([name, limit]) => {
    if (typeof limit === 'object') return limitTexts(limit, `${prefix}${name}.`)
    return limit === undefined ? [] : `${prefix}${name} ≤ ${limit}`
  })

function protocolAssumptions({ protocol, suite, reference, config }: Target): Assumption[] {
  const { conflict, runtime, configs } = protocol.definition
  // A shipped model gets no generated worlds, so its rule keeps none out.
  const limitsWorlds = conflict !== undefined && !isShipped(protocol) && !isUntouchedCopy(suite, reference.file)
  const values = typeof config === 'string' ? configs[config] : { ...Object.values(configs)[0], ...config }
  return [
    ...assume('conflict', limitsWorlds && 'conflict'),
    ...assume('expected-failures', ...(runtime?.expectedFailures(values as never) ?? [])),
    ...assume('disabled-checks', ...(runtime?.disabledChecks ?? [])),
  ]
}

/** It has every field of a suite, so a new option does not compile until its assumption is stated here. */
const SUITE_RULES: Readonly<Record<keyof Suite, SuiteRule>> = {
  protocol: protocolAssumptions,
  worlds: ({ suite: { worlds = {} } }) =>
    worlds === false ? assume('no-worlds', 'worlds') : assume('world-limits', ...limitTexts(worlds)),
  acceptedAnomalies: (target) =>
    assume(
      'accepted',
      ...Object.keys(target.suite.acceptedAnomalies ?? {}).map(
        (name) => isAcceptedAt(target, name) && findTitle(target.suite.properties, name),
      ),
    ),
  waived: ({ suite: { waived = {}, properties } }) =>
    assume('waived', ...properties.filter(({ name }) => Object.hasOwn(waived, name)).map(propertyTitle)),
  properties: NOT_AN_ASSUMPTION,
  variants: NOT_AN_ASSUMPTION,
  exhaustive: NOT_AN_ASSUMPTION,
  proved: NOT_AN_ASSUMPTION,
  file: NOT_AN_ASSUMPTION,
  summary: NOT_AN_ASSUMPTION,
  copiedFrom: NOT_AN_ASSUMPTION,
  repaired: NOT_AN_ASSUMPTION,
  repairedIn: NOT_AN_ASSUMPTION,
  scenarios: NOT_AN_ASSUMPTION,
  accepted: NOT_AN_ASSUMPTION,
}

export const statedAssumptionsOf = (target: Target): Assumption[] =>
  Object.values(SUITE_RULES).flatMap((rule) => rule(target))
