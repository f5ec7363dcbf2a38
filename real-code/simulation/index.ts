/** Checks async TypeScript as it is written: `simulation` turns the exports of a module into the roles of a protocol. */
export { nothingUncaught } from './checks.js'
export { type HttpRequestOptions, request } from './http/request.js'
export { type HttpServiceOptions, httpService } from './http/service.js'
export { type DistributedLockOptions, distributedLock } from './lock/distributed-lock.js'
export type { LockClient, LockContext } from './lock/types.js'
export type { SimulatedProtocol, SimulationClock, SimulationOptions, SimulationSettings } from './options.js'
export { behavesSerially, retriesAreIdempotent, type SerialOptions } from './serial/properties.js'
export { type PostgresOptions, postgres } from './servers/postgres/postgres.js'
export { type RedisOptions, redis } from './servers/redis/redis.js'
export type { ServerRole } from './servers/role.js'
export { type KeyValueStore, keyValueStore } from './services/key-value-store.js'
export { type PartitionedLog, partitionedLog } from './services/log/partitioned-log.js'
export { type MessageQueue, messageQueue } from './services/message-queue.js'
export {
  type TransactionalStore,
  type TransactionStatement,
  transactionalStore,
} from './services/transactional-store.js'
export { simulation } from './simulation.js'
export type { FrozenValue, ProgramFile, ProgramNodeState, ProgramPath, RoleContext } from './types.js'
