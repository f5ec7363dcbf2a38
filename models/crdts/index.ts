/** Replicated data types, three replication styles, and their variants with planted bugs. */
export { Accepted, accepted, hasArrived, readOf, Seen, watch } from './accepted.js'
export { crdtCluster } from './cluster.js'
export { type CrdtDelta, crdtDelta } from './delta.js'
export { type DeltaConfig, deltaConfigs, deltaFields } from './delta-configs.js'
export * as deltaVariants from './delta-variants.js'
export { isStateWithin } from './marks.js'
export { type Broadcast, type CrdtOperations, crdtOperations, inCausalOrder } from './operations.js'
export { type OperationsConfig, operationsConfigs, operationsFields } from './operations-configs.js'
export * as operationsVariants from './operations-variants.js'
export { add, type Clients, clientsField, drop, /** @deprecated Internal. */ findUnsupportedOperation as misfit, insert,
  type Operation, put, type Request, read, readKey, remove, workloadOf, write } from './requests.js'
export { type CrdtState, crdtState } from './state.js'
export { dataTypeField, type StateConfig, stateConfigs, stateFields } from './state-configs.js'
export * as stateVariants from './state-variants.js'
export { isIncluded, type OperationBased, type OperationBasedName, operationBased, type StateBased, type StateBasedName,
  stateBased, type Update } from './types/index.js'
