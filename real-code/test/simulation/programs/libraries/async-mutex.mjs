// Callers that take turns, and release through the mutex instead of the function that `acquire` returns.
import { Mutex } from 'async-mutex'

export const db = () => ({ query: () => 'rows' })

export function app({ call }) {
  const mutex = new Mutex()
  return {
    async query() {
      await mutex.acquire()
      await call('db', 'query')
      mutex.release()
    },
  }
}
