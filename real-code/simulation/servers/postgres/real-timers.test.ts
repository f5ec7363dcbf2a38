/** Tests when a session counts as expired. The integration test of `transaction_timeout` needs PostgreSQL 17. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { RealTimers } from './real-timers.js'

test('transaction_timeout counts from the start of the transaction, also during a lock wait', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0)
  onTestFinished(() => now.mockRestore())
  const timers = new RealTimers()
  now.mockReturnValue(600)
  timers.noteRequest()
  expect(timers.mayEndSession({ transaction: 1_000 }, 'blocked')).toBe(true)
  expect(timers.mayEndSession({ transaction: 1_000 }, 'idle')).toBe(false)
  timers.noteTransactionStart()
  expect(timers.mayEndSession({ transaction: 1_000 }, 'idle-in-transaction')).toBe(false)
})
