/** Checks real implementations, in any language, against a model: `implemented` hosts one, and `compared` follows one. `replicated` needs no model. */
export type { ImplementationAdapter } from './adapters/adapter.js'
export { inProcess } from './adapters/in-process.js'
export { type JsonLinesOptions, jsonLines } from './adapters/json-lines.js'
export { compared, implemented } from './protocols.js'
export { replicated } from './replicated/replicated.js'
export type { ReplicatedType } from './replicated/type.js'
export type { ImplementationOptions, RoleComparison, RoleImplementation } from './types.js'
export type { AdapterActionEvent, AdapterEvent, AdapterMessage, AdapterReply, InitEvent } from './wire.js'
