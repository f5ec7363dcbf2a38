/** The audit's advice, applied to a real Redis. */
import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createTestServers, expectPromiseKept, followAdvice, readAdvice, waitForOutput } from './advice.js'
import { LOOPBACK, pollUntil } from './process.js'
import { RedisServer } from './redis.js'

const SNAPSHOTS = 'save 3600 1\nappendonly no\n'

test('survives-restart: the steps keep the stored data and end the loss', async () => {
  const master = await RedisServer.launch(createTestServers(), SNAPSHOTS)
  await master.execute('SET saved a\nSAVE\nSET lost b')
  await master.crash()
  await master.start()
  expect(await master.execute('KEYS *')).toBe('saved')

  await master.execute('SET unsaved c')
  await followAdvice(await readAdvice(['redis', master.configFile], 'survives-restart'), master)
  await master.execute('SET later d')
  await master.crash()
  await master.start()
  expect(await master.execute('MGET saved unsaved later')).toBe('a\nc\nd')
  expect(await master.execute('CONFIG GET appendfsync')).toContain('always')
  await expectPromiseKept(['redis', master.configFile], 'survives-restart')
})

test('the edits without the commands erase the data, as the first step warns', async () => {
  const master = await RedisServer.launch(createTestServers(), SNAPSHOTS)
  await master.execute('SET saved a\nSAVE')
  const steps = await readAdvice(['redis', master.configFile], 'survives-restart')
  expect(steps[0]!.text).toContain('erase the data')
  await followAdvice(
    steps.filter(({ kind }) => kind === 'edit'),
    master,
  )
  await master.stop()
  await master.start()
  expect(await master.execute('DBSIZE')).toBe('0')
})

test('stops-when-isolated: after the steps, a master without replicas refuses writes', async () => {
  const servers = createTestServers()
  const master = await RedisServer.launch(servers, SNAPSHOTS)
  expect(await master.execute('SET alone a')).toBe('OK')
  const replica = await master.launchReplica(servers)
  await followAdvice(await readAdvice(['redis', master.configFile], 'stops-when-isolated'), master, [replica])
  await master.execute('SET replicated b')
  await replica.crash()
  await waitForOutput(master, 'INFO replication', 'connected_slaves:0')
  await expect(master.execute('SET refused c')).rejects.toThrow('NOREPLICAS')
  await master.stop()
  await master.start()
  await expect(master.execute('SET refused c')).rejects.toThrow('NOREPLICAS')
  expect(await master.execute('MGET alone replicated')).toBe('a\nb')
})

test('fails-over: a sentinel accepts the new quorum and saves it', async () => {
  const servers = createTestServers()
  const master = await RedisServer.launch(servers)
  const sentinel = await RedisServer.launch(servers, `sentinel monitor shop ${LOOPBACK} ${master.port} 3\n`, 'sentinel')
  const args = ['redis', sentinel.configFile, '--assume', 'sentinels=3']
  const steps = await readAdvice(args, 'fails-over')
  await followAdvice(steps, sentinel)
  await expectPromiseKept(args, 'fails-over')
})

test('survives-disk-loss: a master with an empty disk wipes its replica, whatever its persistence', async () => {
  const servers = createTestServers()
  const master = await RedisServer.launch(servers, 'appendonly yes\nappendfsync always\n')
  await master.execute('SET stored a')
  const replica = await master.launchReplica(servers)
  expect(await replica.execute('GET stored')).toBe('a')
  await master.crash()
  for (const name of readdirSync(master.folder))
    if (name !== 'redis.conf') rmSync(join(master.folder, name), { recursive: true })
  await master.start()
  await pollUntil(
    'the replica to be wiped',
    async () => (await replica.execute('DBSIZE').catch(() => 'loading')) === '0',
  )
})
