// A checkout that uses three libraries, and a role that misbehaves.
import { readFileSync } from 'node:fs'
import { Mutex } from 'async-mutex'
import { TimeoutStrategy, timeout } from 'cockatiel'
import pRetry from 'p-retry'

export function shop({ call }) {
  const [mutex, limit] = [new Mutex(), timeout(5000, TimeoutStrategy.Aggressive)]
  const charge = (key) => limit.execute(() => call('bank', 'charge', key))
  return {
    checkout: () => mutex.runExclusive(() => pRetry(() => charge(crypto.randomUUID()), { retries: 1 })),
    forget: () => void Promise.reject(new Error('forgotten')),
    read() {
      try {
        readFileSync('libraries-saga.mjs')
      } catch {}
    },
  }
}
