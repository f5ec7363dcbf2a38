// A queue that serialises increments. The faulty one has a timeout, which frees the slot of a task that still runs.
import PQueue from 'p-queue'

export const db = ({ disk }) => ({
  get: () => disk.count ?? 0,
  put(count) {
    disk.count = count
    disk.writes = (disk.writes ?? 0) + 1
  },
})

export function app({ call, config }) {
  const queue = new PQueue({ concurrency: 1, ...(config.fixed ? {} : { timeout: 100 }) })
  return { increment: () => queue.add(async () => call('db', 'put', (await call('db', 'get')) + 1)) }
}
