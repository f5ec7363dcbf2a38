/** eventstore on Redis: the program. */
import { promisify } from 'node:util'
import eventstore from 'eventstore'
// The package requires its driver and its store by computed names.
import 'redis'
import 'eventstore/lib/databases/redis.js'

export async function app() {
  const es = eventstore({ type: 'redis', host: 'cache', port: 6379 })
  await promisify(es.init).call(es)
  const open = (id: string) => promisify(es.getEventStream).call(es, id)
  return {
    async append(id: string, name: string) {
      const stream = await open(id)
      stream.addEvent({ name })
      await promisify(stream.commit).call(stream)
    },
    read: async (id: string) => (await open(id)).events.map((e) => e.payload.name),
  }
}
