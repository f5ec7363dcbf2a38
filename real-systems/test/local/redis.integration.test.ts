/** A local Redis cluster with Sentinels: its faults, and the losses that the model predicts for it. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { type LocalCluster, type LocalClusterOptions, startCluster } from '../../servers/cluster.js'
import { LOCAL_REDIS, SENTINEL_MASTER_NAME } from '../../servers/redis-cluster.js'
import { findRedisTool, type RedisProcess } from '../../servers/redis-server.js'
import { LOOPBACK, pollUntil } from '../servers/process.js'
import { predict, ScriptedHistory } from './scripted.js'

async function start(options: LocalClusterOptions): Promise<LocalCluster<RedisProcess>> {
  const cluster = await startCluster(LOCAL_REDIS, options)
  onTestFinished(() => cluster.stop())
  return cluster
}

const members = async (server: RedisProcess): Promise<number[]> =>
  (await server.execute('SMEMBERS numbers')).split('\n').filter(Boolean).map(Number).sort()

/** Records an addition, and returns whether it was acknowledged. */
async function add(history: ScriptedHistory, server: RedisProcess, value: number): Promise<boolean> {
  const complete = history.invoke(0, { f: 'add', value })
  try {
    await server.execute(`SADD numbers ${value}`)
    complete('ok')
    return true
  } catch (error) {
    expect((error as Error).message).toMatch(/NOREPLICAS|READONLY/)
    complete('fail')
    return false
  }
}

/** Adds 1 everywhere, cuts the master off, offers it 2 after the failover, and adds 3 at its successor. */
async function failOver(
  { servers, network, findLeader }: LocalCluster<RedisProcess>,
  beforeOffer: (master: RedisProcess) => Promise<void>,
) {
  const history = new ScriptedHistory()
  const addWhenAccepted = async (server: RedisProcess, value: number) => {
    await pollUntil('a write to be accepted', () => server.execute('SET probe 1').then(Boolean, () => false))
    expect(await add(history, server, value)).toBe(true)
  }
  const master = servers[0]!
  await addWhenAccepted(master, 1)
  for (const server of servers) await pollUntil('replication', async () => (await members(server)).length === 1)
  await network.isolate(master.name)
  let successor = master
  await pollUntil('a failover', async () => {
    successor = (await findLeader()) ?? master
    return successor !== master
  })
  await beforeOffer(master)
  const isAccepted = await add(history, master, 2)
  await addWhenAccepted(successor, 3)
  await history.read(0, () => members(successor), { final: true })
  return { history, isAccepted, successor }
}

/** Slow enough that a loaded machine does not cause a failover before the test does. */
const PATIENT = { 'sentinel.down-after-milliseconds': '3000' }

test('a failover loses a write that the isolated master acknowledged, as in the model', async () => {
  expect(await predict('sentinel-failover', 'two-replicas', 'no acknowledged write is lost')).toBe('invalid')
  const cluster = await start({ settings: PATIENT })
  const { history, isAccepted, successor } = await failOver(cluster, async () => {})
  expect(isAccepted).toBe(true)
  expect(await history.judge('set')).toMatchObject({
    verdict: 'invalid',
    reason: '1 acknowledged element was not found by the final read: 2',
  })

  // The partition holds for every link that was learnt by gossip, in both directions.
  const ask = (node: number, what: string) =>
    cluster.sentinels[node]!.execute(`SENTINEL ${what} ${SENTINEL_MASTER_NAME}`)
  const countDown = async (node: number, what: string) => (await ask(node, what)).match(/^s_down,/gm)?.length
  await pollUntil('both sides to miss each other', async () => {
    const down = [await countDown(0, 'SENTINELS'), await countDown(0, 'REPLICAS'), await countDown(1, 'SENTINELS')]
    return down.join() === '2,2,1'
  })
  expect(await ask(0, 'MASTER')).toContain('config-epoch\n0')

  // So it does for the replication link that the failover created.
  const replica = cluster.servers.slice(1).find((server) => server !== successor)!
  await pollUntil('replication', async () => (await members(replica)).includes(3))
  await cluster.network.isolate(replica.name)
  await successor.execute('SADD numbers 4')
  await pollUntil('the link to fall silent', async () => /lag=[2-9]/.test(await successor.execute('INFO replication')))
  expect(await members(replica)).toEqual([1, 3])
})

test('with min-replicas-to-write, the isolated master refuses that write once it misses its replicas', async () => {
  const cluster = await start({ settings: { ...PATIENT, 'min-replicas-to-write': '1', 'min-replicas-max-lag': '4' } })
  expect(cluster.settings).toMatchObject({ 'min-replicas-to-write': '1', appendonly: 'yes', 'sentinel.quorum': '2' })
  const { history, isAccepted } = await failOver(cluster, (master) =>
    pollUntil('the lag', async () => (await master.execute('INFO replication')).includes('min_slaves_good_slaves:0')),
  )
  expect(isAccepted).toBe(false)
  expect((await history.judge('set')).verdict).toBe('valid')
})

test.each([
  ['no-persistence', { appendonly: 'no' }, 'invalid'],
  ['aof-always', { appendfsync: 'always' }, 'valid'],
])('a killed master keeps or loses its writes as in the model: %s', async (config, settings, verdict) => {
  expect(await predict('sentinel-failover', config, 'a restart does not wipe the data set')).toBe(verdict)
  const master = (await start({ nodes: 1, settings })).servers[0]!
  const history = new ScriptedHistory()
  expect(await add(history, master, 1)).toBe(true)
  await master.crash()
  await master.start()
  expect(await add(history, master, 2)).toBe(true)
  await history.read(0, () => members(master), { final: true })
  expect((await history.judge('set')).verdict).toBe(verdict)
})

test('replication continues while this process is blocked', async () => {
  const { servers, password } = await start({ nodes: 2, settings: PATIENT })
  const output = execFileSync(findRedisTool('redis-cli'), ['-h', LOOPBACK, '-p', `${servers[0]!.port}`], {
    env: { REDISCLI_AUTH: password },
    input: 'SET x 1\nWAIT 1 60000\n',
  })
  expect(String(output)).toBe('OK\n1\n')
})

test('servers and Sentinels require the password, and a port that was taken meanwhile is named', async () => {
  const { servers, sentinels } = await start({ nodes: 1 })
  for (const { port } of [...servers, ...sentinels]) {
    const socket = connect(port, LOOPBACK)
    socket.write('PING\r\n')
    expect(String(await once(socket, 'data'))).toContain('NOAUTH')
    socket.destroy()
  }
  const master = servers[0]!
  await master.crash()
  const intruder = createServer((socket) => socket.destroy()).listen(master.port, LOOPBACK)
  onTestFinished(() => void intruder.close())
  await once(intruder, 'listening')
  await expect(master.start()).rejects.toThrow(
    `n1 cannot start: another program is using its port, ${LOOPBACK}:${master.port}`,
  )
})
