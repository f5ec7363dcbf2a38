/** Redis Sentinel failover and its variants with planted bugs. */

export { sequence } from '../shared/sequence.js'
export { library, Row, storage } from './clients.js'
export { type Config, configs, conflict, fields, quickRestart, type Request, replicasNeeded, simplerConfigs,
  write } from './configs.js'
export { sentinelFailover } from './model.js'
export { acknowledged, /** @deprecated Internal. */ illegalTransitions as misdeeds, leaders, wroteAlone } from './observers.js'
export { initialData, loadable, OLD_DATA, persistenceOf } from './persistence.js'
export { mayContinue, redis } from './redis.js'
export { pick, sentinel } from './sentinel.js'
export { Command, Configuration, type Context, cancelTimer, choose, complete, type From, fail, Lineage, type Message,
  next, protocol, Redis, type Rules, role, Sentinel, type SentinelFailover, type Step, type Stream, send,
  setTimer } from './state.js'
export { continuesAnyHistory, ignoresToken, picksFirst, votesForAll } from './variants.js'
