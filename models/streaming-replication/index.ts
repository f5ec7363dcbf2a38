/** PostgreSQL streaming replication, standby reads, and their variants with planted bugs. */

export { sequence } from '../shared/sequence.js'
export { type Config, configs, type Request, read, readConfigs, type Sessions, type SynchronousCommit,
  type SynchronousStandbys, write } from './configs.js'
export { conflict, fields } from './fields.js'
export { manager } from './manager.js'
export { streamingReplication } from './model.js'
export { acknowledged, allWal, discarded } from './observers.js'
export { cancelRequest, commit, isConfirmed, report, startReplication, walWriter } from './primary.js'
export { /** @deprecated Internal. */ laterPosition as later, session } from './sessions.js'
export { apply, connect, connectionLost, disconnect, flush, follow, hasReached, promote, query, rewound,
  wal } from './standby.js'
export { standbyReads } from './standby-reads.js'
export { answersAtOnce, forgetsReads } from './standby-reads-variants.js'
export { Commit, type Context, cancelTimer, complete, endOf, fail, type Message, next, Place, Positions, protocol,
  type Rules, refuse, reply, role, Server, type Step, type StreamingReplication, send, setTimer, sync, syncWal,
  /** @deprecated Internal. */ visibleValue as seen, WaitingRead, type Wal, WalRecord } from './state.js'
export { countsAnyStandby, noRewind, receivesWhileCounted, shipsBeforeFlush } from './variants.js'
