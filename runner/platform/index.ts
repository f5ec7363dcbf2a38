/** The process and its machine: errors, files, paths, the environment and secrets. */
export { ADDRESS_SPACE } from './address-space.js'
export {
  currentEnvironment,
  defaultWorkers,
  elapsedMs,
  type RunEnvironment,
  setProcessEnvironment,
  warn,
  withEnvironment,
} from './environment.js'
export { EXIT, exitCodeOf, UsageError, unknownName } from './errors.js'
export { findExecutable } from './executable.js'
export { fileNamePart, firstUnusedName, relativeTo, traceName, uniqueNamer } from './file-names.js'
export { findInAncestors, realPathOrSelf, statOf } from './file-status.js'
export {
  createText,
  expectWritableFolder,
  inBatches,
  isStream,
  makeFolder,
  readText,
  writePieces,
  writeText,
} from './files.js'
export { expectNodeInternals } from './node-internals.js'
export { outputNamer } from './output-names.js'
export { DIGESTS, isBuilt, OWN_FOLDER, PACKAGE, PARTS, programUrl, TEMPLATE, VIEWER } from './package-paths.js'
export {
  createRedactor,
  maskArguments,
  maskQuotedArguments,
  mayHoldPassword,
  percentDecoded,
  type Redactor,
  redactUrl,
  secretsInEnvironment,
  warnAboutSecretIn,
  withoutCredentials,
} from './secrets.js'
export { faultlineCommand, shellCommand } from './shell-command.js'
export { stackOf } from './stack.js'
export { isVerbose, logVerbose, setVerbose } from './verbose.js'
