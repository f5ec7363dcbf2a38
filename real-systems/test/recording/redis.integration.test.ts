/** `record` against real Redis servers. */
import { expect, test } from 'vitest'
import { createTestServers } from '../servers/advice.js'
import { LOOPBACK } from '../servers/process.js'
import { RedisServer } from '../servers/redis.js'
import { expectLostRepliesIndeterminate, expectWorkloadsPass, PATIENT } from './databases.js'
import { recordTrial } from './run.js'

const hosts = (...ports: number[]) => ports.map((port) => `${LOOPBACK}:${port}`).join(',')
const urlAt = (...ports: number[]) => `redis://${hosts(...ports)}`

test('every workload passes, nothing is resent after a lost reply, and other keys are left alone', async () => {
  const server = await RedisServer.launch(createTestServers())
  await server.execute('SET faultline mine')
  await expectWorkloadsPass(urlAt(server.port))
  await expectLostRepliesIndeterminate(server.port, urlAt, /EXEC/)
  expect(await server.execute('KEYS *')).toBe('faultline')
})

test('logins', async () => {
  const server = await RedisServer.launch(createTestServers())
  await server.execute('CONFIG SET requirepass hunter2')
  const run = (credentials: string) => recordTrial(`redis://${credentials}${hosts(server.port)}/3`, PATIENT)
  await expect(run('')).rejects.toThrow(/refused the login: NOAUTH/)
  await expect(run(':hunter3@')).rejects.toThrow(/refused the login: WRONGPASS/)
  expect((await run(':hunter2@')).verdict).toBe('valid')
})

test('uses only the servers that the URL names, with or without Sentinel', async () => {
  const servers = createTestServers()
  const [primary, other] = [await RedisServer.launch(servers), await RedisServer.launch(servers)]
  const replica = await primary.launchReplica(servers)
  const sentinel = await RedisServer.launch(
    servers,
    `sentinel monitor main ${LOOPBACK} ${primary.port} 1\n`,
    'sentinel',
  )
  const query = `?sentinels=${hosts(sentinel.port)}&master=main`
  await expect(recordTrial(urlAt(other.port) + query)).rejects.toThrow(/Sentinel reports the primary .* does not name/)
  await expect(recordTrial(`${urlAt(primary.port)}${query}x`)).rejects.toThrow(/does not monitor a master named mainx/)
  await expect(recordTrial(urlAt(primary.port, other.port))).rejects.toThrow(/several that accept writes/)
  expect(await primary.execute('INFO commandstats')).not.toContain('cmdstat_set')
  const { verdict, lines } = await recordTrial(urlAt(replica.port, primary.port) + query, {
    ...PATIENT,
    readFrom: 'replica',
  })
  expect(verdict).toBe('valid')
  expect(new Set(lines.slice(1).map(({ node }) => node))).toEqual(new Set([hosts(primary.port), hosts(replica.port)]))
})
