/** A job is cancelled after its worker has read that it is queued, and before the worker marks it as processing. */
import { Queue, RedisStorage } from '@platformatic/job-queue'
import { finish, host, slowLink, startRedis, until } from './servers.mjs'

const open = (port) => new Queue({ storage: new RedisStorage({ url: `redis://${host}:${port}` }) })

const port = await startRedis()
const link = await slowLink(port)
const [producer, worker] = [open(port), open(link.port)]
const ran = new Set()
worker.execute(async ({ id }) => ran.add(id).size)
await producer.start()

await producer.enqueue('early', {})
const early = (await producer.cancel('early')).status

const held = link.hold(/hset.*\r\nracing\r\n.*processing:/is)
await worker.start()
await producer.enqueue('racing', {})
const release = await held
const racing = (await producer.cancel('racing')).status
release()

// The one worker takes its jobs in order, so it has dealt with both once it runs a third.
await producer.enqueue('last', {})
await until(() => ran.has('last'))
finish({ early: [early, ran.has('early')], racing: [racing, ran.has('racing')] })
