// A bulkhead with one slot. A caller with a deadline may give up while it is in the queue.
import { bulkhead } from 'cockatiel'

export const db = () => ({ query: () => 'rows' })

export function app({ call }) {
  const policy = bulkhead(1, 5)
  const query = (signal) => policy.execute(() => call('db', 'query'), signal).catch(() => 'cancelled')
  return { query: () => query(), queryWithDeadline: () => query(AbortSignal.timeout(100)) }
}
