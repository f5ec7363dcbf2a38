/** Two writers append to one stream, and the first one's write is slow. */
import { promisify } from 'node:util'
import eventstore from 'eventstore'
import { finish, host, slowLink, startRedis } from './servers.mjs'

async function open(port) {
  const store = eventstore({ type: 'redis', host, port })
  await promisify(store.init).call(store)
  const openStream = () => promisify(store.getEventStream).call(store, 's')
  return {
    read: async () => (await openStream()).events.map(({ payload }) => payload),
    async append(name) {
      const stream = await openStream()
      stream.addEvent(name)
      await promisify(stream.commit).call(stream)
    },
  }
}

const port = await startRedis()
const link = await slowLink(port)
const [slow, fast] = [await open(link.port), await open(port)]
const held = link.hold(/mset/i)
const appended = slow.append('a')
const release = await held
await fast.append('b')
const firstRead = await fast.read()
release()
await appended
finish({ firstRead, secondRead: await fast.read() })
