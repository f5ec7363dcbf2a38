/** Starts a private Redis, and runs `setup` in it. */
import { randomBytes } from 'node:crypto'
import { RedisProcess, startOnFreePort } from '../../../../real-systems/servers/index.js'
import { REDIS_DATABASE_COUNT } from '../../guest/environment/redis-handshake.js'
import type { ServerClock } from '../clock.js'
import type { ServerDriver } from '../driver.js'
import type { ServerHost } from '../host.js'
import { Fixture, type RedisSpec } from './fixture.js'
import { RedisDriver } from './redis-driver.js'
import { RespLink } from './resp-link.js'
import { ScriptTable } from './scripts.js'
import { SessionPool } from './session-pool.js'
import { installedRedisVersion, isValkey } from './version.js'

const UNLIMITED = 2 ** 30

/** Nothing runs in the background. Hashes and sorted sets keep the compact encoding, whose order does not depend on a seed. */
const SETTINGS = `
  save ""
  hz 1
  databases ${REDIS_DATABASE_COUNT}
  jemalloc-bg-thread no
  hash-max-ziplist-entries ${UNLIMITED}
  hash-max-ziplist-value ${UNLIMITED}
  zset-max-ziplist-entries ${UNLIMITED}
  zset-max-ziplist-value ${UNLIMITED}
  client-output-buffer-limit pubsub 0 0 0
`

/** Valkey 9.1 reads the wall clock once in a millisecond, and adds the processor's counter in between. */
const VALKEY_CLOCK_LAG_MS = 1.1

function withLag(clock: ServerClock): Pick<ServerClock, 'set'> {
  const neverNotified = new Int32Array(new SharedArrayBuffer(4))
  let currentMs = 0
  return {
    set(ms) {
      if (ms === currentMs) return
      currentMs = ms
      clock.set(ms)
      Atomics.wait(neverNotified, 0, 0, VALKEY_CLOCK_LAG_MS)
    },
  }
}

export async function startRedis(spec: RedisSpec, { supervisor, clock, isTimed }: ServerHost): Promise<ServerDriver> {
  const version = installedRedisVersion()
  const password = randomBytes(16).toString('hex')
  // A shared jemalloc reads the clock while it starts, and libfaketime then allocates: a deadlock. This selects libc's malloc.
  const env = clock && { ...clock.env, LD_PRELOAD: `${clock.env.LD_PRELOAD} libc.so.6` }
  const { port } = await startOnFreePort((free) => {
    const server = new RedisProcess({ supervisor, name: 'redis', port: free, password, env }, 'redis')
    server.initialize(`${SETTINGS}${Number.parseInt(version, 10) >= 7 ? 'enable-debug-command local' : ''}\n`)
    return server
  })
  const control = await RespLink.open(port, password)
  const [info, table] = await control.ask(['INFO', 'server'], ['COMMAND'], ['DEBUG', 'SET-ACTIVE-EXPIRE', '0'])
  clock?.unlinkSharedMemory(Number(/^process_id:(\d+)/m.exec(info!.text!)![1]))
  const commands = new Map(
    table!.items!.map(({ items }) => {
      const [name, arity, flags] = items!
      const isReadOnly = flags!.items!.some(({ text }) => text === 'readonly')
      return [name!.text!.toUpperCase(), { isReadOnly, arity: Number(arity!.text) }]
    }),
  )
  const context = { scripts: new ScriptTable(), version, commands }
  const pool = new SessionPool(control, context, { port, password })
  const driverClock = clock && isValkey(version) ? withLag(clock) : clock
  const driver = new RedisDriver(pool, context, new Fixture(spec, pool, context), driverClock, isTimed)
  await driver.start()
  return driver
}
