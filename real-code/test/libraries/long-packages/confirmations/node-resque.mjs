/** A leader shuts down, and its DEL arrives after its lease has ended. */
import { Scheduler } from 'node-resque'
import { finish, host, slowLink, startRedis, until } from './servers.mjs'

async function open(name, port, leaseSeconds) {
  const scheduler = new Scheduler({ name, connection: { host, port }, leaderLockTimeout: leaseSeconds })
  await scheduler.connect()
  return scheduler
}

const port = await startRedis()
const link = await slowLink(port)
const first = await open('first', link.port, 1)
const others = [await open('second', port, 3600), await open('third', port, 3600)]
async function countLeaders() {
  for (const scheduler of others) if (!scheduler.leader) await scheduler.poll()
  return others.filter(({ leader }) => leader).length
}

await first.poll()
const held = link.hold(/\r\ndel\r\n/i)
const ended = first.end()
const release = await held
await until(countLeaders)
const leadersBefore = await countLeaders()
release()
await ended
finish({ leadersBefore, leadersAfter: await countLeaders() })
