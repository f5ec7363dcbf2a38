/** Cassandra (last-write-wins, read repair, hints, tombstones) and its variants with planted bugs. */
export { type Config, configs, conflict, fields, type Request } from './configs.js'
export { afterRepair, conclude, read, settle, store, storeHints, write } from './coordinator.js'
export { cassandraStore } from './model.js'
export { /** @deprecated Internal. */ backgroundEffects as upkeep, compact, isLate, stamp,
  /** @deprecated Internal. */ storeIfNewer as keep, /** @deprecated Internal. */ unsyncedPeers as disagreeing,
  /** @deprecated Internal. */ visibleCell as shown } from './storage.js'
export { errorCountsAsCopy, errorFailsWrite, failedWriteReplayed, lateWritesStored, noGrace, noTieBreak,
  tieGoesToValue } from './variants.js'
export { type CassandraStore, Cell, type Context, complete, type Message, next, others, protocol, Replica, role, send,
  setTimer, sync, Task, variant, wins } from './vocabulary.js'
