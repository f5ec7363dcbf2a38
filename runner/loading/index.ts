/** Resolves targets to suites, and loads a user's model files. */

export { changedBaseOf } from './changed-base.js'
export { CITED_SYSTEMS, type CitedSystem, systemCalled } from './cited-systems.js'
export { isEditedCopy } from './copies.js'
export { applicableFaults, expectApplicableFaults, expectKnownFaults, type FaultBudgets } from './fault-budgets.js'
export type { ProtocolReference } from './find-protocol.js'
export {
  attachTraces,
  inMemorySuite,
  isShippedSuite,
  readTraceSource,
  resolveTarget,
  resolveTrace,
  SUITE_PARSER,
} from './library-arguments.js'
export { exportPathOf, importFile, loadedAt } from './load-model.js'
export { modelFiles } from './model-files.js'
export { rememberSecretsOfModel } from './model-secrets.js'
export { isModelFile, isShippedName, mayBeTarget, parseModelSpecifier } from './model-specifier.js'
export { recordProgram } from './program-sources.js'
export { defaultTargets, expandTargets, likelySuiteFiles, onlyTarget, type Project } from './project.js'
export { brokenFiles, resolveProject } from './project-groups.js'
export type { CheckFileOutput } from './project-result.js'
export { shippedSuite } from './shipped.js'
export {
  configName,
  expected,
  expectedViolationReason,
  hasOnlyScripts,
  isGeneral,
  lookUpTarget,
  namedTarget,
  suitesOf,
  type Target,
  type TargetGroup,
} from './targets.js'
export { unknownShippedProtocol, unknownSystemModel } from './unknown-protocol.js'
export { protocolUsuallyCalled } from './usual-names.js'
export type { WireTarget } from './wire-target.js'
