/** `record` against real MySQL, MariaDB and MongoDB. Opt in with FAULTLINE_SERVERS=mysql,mariadb,mongodb. */
import { expect, test } from 'vitest'
import { expectLostRepliesIndeterminate, expectWorkloadsPass, findViolation, PATIENT } from '../recording/databases.js'
import { recordTrial } from '../recording/run.js'
import { createTestServers, isServerEnabled } from './advice.js'
import { MariadbServer } from './mariadb.js'
import { MongodbServer } from './mongodb.js'
import { MysqlServer } from './mysql.js'
import { LOOPBACK, pollUntil } from './process.js'

const SLOW = { timeout: 900_000 }

test.runIf(isServerEnabled('mysql'))('MySQL keeps what its levels promise, and no more', SLOW, async () => {
  const server = await MysqlServer.launch(createTestServers())
  await server.execute("CREATE DATABASE shop; CREATE USER app IDENTIFIED BY 'hunter2'; GRANT ALL ON shop.* TO app")
  const urlAt = (port: number) => `mysql://app:hunter2@${LOOPBACK}:${port}/shop`
  const url = urlAt(server.port)
  await expect(recordTrial(url)).rejects.toThrow(/Add \?ssl-mode=REQUIRED/)
  // The server caches this login, so later ones need no TLS.
  await expectWorkloadsPass(`${url}?ssl-mode=REQUIRED`, { isolation: 'serializable' })
  for (const isolation of ['read uncommitted', 'read committed', 'repeatable read'])
    expect((await recordTrial(url, { ...PATIENT, operations: 500, isolation })).verdict).toBe('valid')
  expect(await findViolation(url, { check: 'all' }, /lost-update/)).toBeDefined()
  expect(await findViolation(url, { workload: 'phantom', check: 'all' }, /G2|phantom/)).toBeDefined()
  for (const workload of ['list-append', 'phantom'])
    await expectLostRepliesIndeterminate(server.port, urlAt, /COMMIT$/, { workload, isolation: 'serializable' })
  await expect(recordTrial(`${url.replace('hunter2', 'hunter3')}?allowPublicKeyRetrieval=true`)).rejects.toThrow(
    /refused the login/,
  )
  expect((await recordTrial(`mysql://root@${LOOPBACK}:${server.port}`, PATIENT)).verdict).toBe('valid')
  expect(await server.execute("SHOW TABLES FROM shop; SHOW DATABASES LIKE 'faultline%'")).toBe('')
})

test.runIf(isServerEnabled('mariadb'))('MariaDB is checked at the level that its settings promise', SLOW, async () => {
  const server = await MariadbServer.launch(createTestServers())
  const url = `mariadb://root@${LOOPBACK}:${server.port}`
  for (const [setting, checker] of [
    ['OFF', 'read-committed'],
    ['ON', 'snapshot-isolation'],
  ]) {
    await server.execute(`SET GLOBAL innodb_snapshot_isolation = ${setting}`)
    const { recording, notes, ...outcome } = await recordTrial(url, PATIENT)
    expect([outcome.checker, recording.system]).toEqual([checker, 'MariaDB'])
    expect(notes).toContainEqual(expect.stringMatching(/^the server is MariaDB \d+\.\d+\.\d+$/))
  }
  expect((await recordTrial(url, { ...PATIENT, workload: 'bank' })).notes!.join()).not.toContain('allows lost updates')
})

test.runIf(isServerEnabled('mariadb'))(
  'a MariaDB replica without read_only gets reads, and no writes',
  SLOW,
  async () => {
    const group = createTestServers()
    const [source, replica] = [await MariadbServer.launch(group), await MariadbServer.launch(group)]
    await replica.execute(
      `CHANGE MASTER TO MASTER_HOST='${LOOPBACK}', MASTER_PORT=${source.port}, MASTER_USER='root'; START SLAVE`,
    )
    const servers = `${LOOPBACK}:${replica.port},${LOOPBACK}:${source.port}`
    const { lines } = await recordTrial(`mariadb://root@${servers}`, {
      ...PATIENT,
      workload: 'register',
      readFrom: 'replica',
    })
    const nodesOf = (name: string) =>
      new Set(lines.flatMap(({ f, node, final }) => (f === name && !final ? [node] : [])))
    expect([nodesOf('write'), nodesOf('read')]).toEqual(
      [source, replica].map(({ port }) => new Set([`${LOOPBACK}:${port}`])),
    )
    await source.execute(
      `CREATE DATABASE shop; CREATE USER app@'${LOOPBACK}'; GRANT ALL ON shop.* TO app@'${LOOPBACK}'`,
    )
    await pollUntil(
      'the grant',
      async () => (await replica.execute("SELECT 1 FROM mysql.db WHERE User = 'app'")) !== '',
    )
    await expect(recordTrial(`mariadb://app@${servers}/shop`)).rejects.toThrow(/Set read_only on the replicas/)
  },
)

const mongodbAt = (...ports: number[]) => `mongodb://${ports.map((port) => `${LOOPBACK}:${port}`).join(',')}`

test.runIf(isServerEnabled('mongodb'))('a MongoDB replica set has snapshot isolation', SLOW, async () => {
  const [primary, secondary] = await MongodbServer.launchReplicaSet(createTestServers())
  const url = mongodbAt(secondary.port, primary.port)
  const abortCount = async () =>
    JSON.parse(await primary.execute('{"serverStatus":1}')).metrics.commands.abortTransaction.total
  await recordTrial(url, { ...PATIENT, clients: 1 })
  expect(await abortCount()).toBe(0)
  await expectWorkloadsPass(url)
  expect(await findViolation(url, { check: 'serializable' }, /write-skew/)).toBeDefined()
  // The proxy sees the commits only if the driver ignores the addresses that the members advertise.
  await expectLostRepliesIndeterminate(primary.port, mongodbAt, /commitTransaction/)
  const { lines } = await recordTrial(url, { ...PATIENT, workload: 'register', readFrom: 'secondary' })
  const reads = lines.filter(({ f, type, final }) => f === 'read' && type === 'ok' && !final)
  expect(new Set(reads.map(({ node }) => node))).toEqual(new Set([`${LOOPBACK}:${secondary.port}`]))
  await expect(recordTrial(url.replace('//', '//app:hunter2@'))).rejects.toThrow(/refused the login/)
  expect(await primary.execute('{"listDatabases":1,"nameOnly":true}')).not.toContain('faultline')
})

test.runIf(isServerEnabled('mongodb'))('a standalone MongoDB has registers, but no transactions', SLOW, async () => {
  const server = await MongodbServer.launch(createTestServers())
  const url = `${mongodbAt(server.port)}/shop`
  expect((await recordTrial(url, { ...PATIENT, workload: 'compare-and-set' })).verdict).toBe('valid')
  await expect(recordTrial(url)).rejects.toThrow(/need a replica set/)
  await server.crash()
  await expect(recordTrial(url)).rejects.toThrow(/cannot reach MongoDB at .*ECONNREFUSED/)
})
