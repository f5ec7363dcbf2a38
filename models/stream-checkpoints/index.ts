/** A streaming job with aligned checkpoints, and its variants with planted bugs. */

export { sequence } from '../shared/sequence.js'
export { type Config, cityOf, configs, fields, type Order, type Sink, withOneLess } from './configs.js'
export { begin, beginCheckpoint, receive } from './coordinator.js'
export { streamCheckpoints } from './model.js'
export { added, recovery, takenBack } from './observers.js'
export { Checkpoint, type Context, Coordinator, choose, type Message, next, Operator, protocol, type Received,
  type Rules, role, Snapshot, Source, type StreamCheckpoints, send, setTimer, Table } from './state.js'
export * as tableModule from './table.js'
export { flush, operator, read, recover, register, source } from './tasks.js'
export { commitsAtBarrier, forgetsPending, ignoresFailedPrecommit, localDisk, mixesCheckpoints, noAlignment } from './variants.js'
