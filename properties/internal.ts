/** Exports for other folders. They are not part of the public `index.ts`. */

export { ASSERTIONS_HOLD, assertionsPlaceholder, isAssertionsProperty } from './assertions.js'
export { fileCalling } from './caller.js'
export { isProvedByDeclaredSearch, recordedProofOf } from './catalogue-suite.js'
export { isAddedConfig, nameOfConfig } from './conditions.js'
export { type Exhaustive, exhaustiveSystem, type SearchCounts } from './exhaustive.js'
export type { Fairness, LivenessKind, LivenessProperty, RelativeView } from './liveness.js'
export { ofMachine, propertyFor, suiteOf } from './machine-protocol.js'
export { UnorderedValues } from './node-steps.js'
export { suiteWarnings } from './options.js'
export { inheritedFrom, isInheritedByChangedCode, replacedRules, withProtocol } from './origin.js'
export type { Past } from './past.js'
export { NAME_CAUSE } from './phrases.js'
export type { Expectation, PropertyKind, StateProperty } from './property.js'
export type { Remedies, Remedy, RemedyOptions } from './remedy.js'
export type { AnyStepProperty, GeneralStepRule, NodeStepRule, RefinementRule } from './step.js'
export {
  type Expected,
  exhaustiveExpectation,
  exhaustiveProperties,
  expectationIn,
  isSearchedIn,
  suiteMadeBy,
} from './suite.js'
