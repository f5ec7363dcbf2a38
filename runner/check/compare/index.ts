/**
 * `check --against`: looks for a run on which two versions of a protocol behave differently. It judges no properties,
 * and is separate from the comparison of violations with a base, which is in `explore/verdicts/inherited/`.
 */
export { type ComparisonPlan, comparedSide, comparisonPlan, isReversed, type SideNames, withVariant } from './plan.js'
export { type ComparedConfigs, type Comparison, compareConfigs } from './run.js'
