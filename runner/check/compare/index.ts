/** `check --against`: compares two versions of a protocol. */
export { type ComparisonPlan, comparedSide, comparisonPlan, isReversed, type SideNames, withVariant } from './plan.js'
export { type ComparedConfigs, type Comparison, compareConfigs } from './run.js'
