// One worker that takes a Redis lock, which refreshes itself on a timer.
import Redis from 'ioredis'
import { Mutex } from 'redis-semaphore'

export { redis } from './fake-ioredis.mjs'

export const db = () => ({ query: () => 'rows' })

export function app({ call, config }) {
  const client = new Redis({ call, ...config.server })
  return {
    async query() {
      const mutex = new Mutex(client, 'job')
      await mutex.acquire()
      await call('db', 'query')
      await mutex.release()
    },
  }
}
