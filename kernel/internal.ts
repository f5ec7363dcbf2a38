/** What other folders need of the kernel, but no model does. */
export { findUnknownName } from './event-names.js'
export { VIEW_SOURCE } from './runtime.js'
export type { WorkloadOperation } from './system/cluster.js'
export type { ViewSource } from './view.js'
