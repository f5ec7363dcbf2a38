/** The syntax tree of a user's source, for the guards and for the instrumentation that explains results. */

export { captureStack } from '../location.js'
export { bindingOf } from './bindings.js'
export { findKeyInCall, loadSource, readSourceText, type SourceFile } from './file.js'
export { inspectResultUse, type ResultUse } from './lost-results.js'
export { findOutsideWrite } from './outside-state.js'
export { findConstantTests, findPropertyVariables } from './property-lint.js'
export { rememberSecretsInImports, rememberSecretsOfProtocol } from './secrets.js'
export { calleeNameOf, comparandOf, isFunction, keyName, type SyntaxNode, stringOf } from './tree.js'
