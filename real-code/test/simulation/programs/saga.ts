/** A checkout that charges twice after a crash, unless its idempotency key is the order's own. */
import { Mutex } from 'async-mutex'
import { TimeoutStrategy, timeout } from 'cockatiel'
import type { RoleContext } from 'faultline/simulation'
import pRetry from 'p-retry'

type Context<Disk = object> = RoleContext<typeof import('./saga.js'), { fixed: boolean }, Disk>

export function shop({ call, config }: Context) {
  const [mutex, limit] = [new Mutex(), timeout(5000, TimeoutStrategy.Aggressive)]
  const ask = <T>(request: () => Promise<T>) => pRetry(() => limit.execute(request), { retries: 1 })
  return {
    checkout: (order: string) =>
      mutex.runExclusive(async () => {
        if (await ask(() => call('db', 'get', order))) return 'paid'
        const key = config.fixed ? order : crypto.randomUUID()
        try {
          await ask(() => call('bank', 'charge', key))
          await ask(() => call('db', 'put', order))
          return 'paid'
        } catch {
          await pRetry(() => ask(() => call('bank', 'cancel', key)), { retries: Infinity })
          return 'cancelled'
        }
      }),
  }
}

export const db = ({ disk }: Context<Record<string, boolean>>) => ({
  get: (order: string) => disk[order],
  put: (order: string) => (disk[order] = true),
})

export const bank = ({ disk }: Context<Record<string, 'charged' | 'void'>>) => ({
  charge: (key: string) => (disk[key] ??= 'charged'),
  cancel: (key: string) => (disk[key] = 'void'),
})
