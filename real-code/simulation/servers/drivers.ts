/** Starts the driver of each kind of server. */
import type { ServerDriver, ServerSpec } from './driver.js'
import type { ServerHost } from './host.js'
import { startPostgres } from './postgres/start.js'
import { startRedis } from './redis/start.js'

type Start = (options: never, host: ServerHost) => Promise<ServerDriver>

export const SERVER_DRIVERS: { readonly [Kind in ServerSpec['kind']]?: Start } = {
  postgres: startPostgres,
  redis: startRedis,
}
