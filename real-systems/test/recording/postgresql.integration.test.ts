/**
 * `record` against a real PostgreSQL.
 * @module-tag long
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { filesIn, folder, quickly } from '../../../test/cli/run.js'
import type { Adapter } from '../../recording/adapter.js'
import { databaseAdapter } from '../../recording/databases/index.js'
import { TcpProxy } from '../../servers/proxy.js'
import { createTestServers } from '../servers/advice.js'
import { PostgresqlServer } from '../servers/postgresql.js'
import { LOOPBACK, pollUntil, ServerGroup } from '../servers/process.js'
import { expectLostRepliesIndeterminate, expectWorkloadsPass, findViolation, PATIENT } from './databases.js'
import { checkLater, recordTrial } from './run.js'

const group = new ServerGroup()
let server: PostgresqlServer
const urlAt = (...ports: number[]) =>
  `postgresql://postgres@${ports.map((port) => `${LOOPBACK}:${port}`).join(',')}/postgres`

beforeAll(async () => {
  server = await PostgresqlServer.launch(group, 'fsync = off\n')
})
afterAll(() => group.dispose())
afterEach(async () => {
  expect(await server.execute("SELECT nspname FROM pg_namespace WHERE nspname LIKE 'faultline%'")).toBe('')
  expect(await server.execute("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")).toBe('')
})

test('every workload passes at SERIALIZABLE', () =>
  expectWorkloadsPass(urlAt(server.port), { isolation: 'SERIALIZABLE' }))

test('REPEATABLE READ is snapshot isolation, and shows write skew', async () => {
  const flags = { isolation: 'repeatable read' }
  const { verdict, checker, notes } = await recordTrial(urlAt(server.port), { ...PATIENT, ...flags })
  expect([verdict, checker]).toEqual(['valid', 'snapshot-isolation'])
  expect(notes![0]).toContain('REPEATABLE READ is snapshot-isolation: it allows write skew')
  expect(await findViolation(urlAt(server.port), { ...flags, check: 'serializable' }, /write-skew/)).toBeDefined()
})

test('REPEATABLE READ admits a phantom between two transactions, and nothing else', async () => {
  const flags = { ...PATIENT, operations: 600, workload: 'phantom', isolation: 'repeatable read' }
  const { verdict, checker, file } = await recordTrial(urlAt(server.port), flags)
  expect([verdict, checker]).toEqual(['valid', 'snapshot-isolation'])
  const { weakestFailing, explained } = await checkLater(file, { check: 'all' })
  expect(weakestFailing).toEqual(['serializable'])
  expect(explained![0]!.transactions).toHaveLength(2)
})

test('a lost reply to the COMMIT of inserts is indeterminate, and the history passes', async () => {
  const flags = { workload: 'phantom', isolation: 'serializable', clients: 1 }
  const { lines } = await expectLostRepliesIndeterminate(server.port, urlAt, /COMMIT\0/, flags)
  expect(JSON.stringify(lines.filter(({ type }) => type === 'info').map(({ value }) => value))).toContain('"insert"')
})

test('clients are spread over several servers of one cluster that all accept writes', async () => {
  const proxy = await TcpProxy.start(server.port)
  onTestFinished(() => proxy.close())
  const { verdict, lines } = await recordTrial(urlAt(server.port, proxy.port), PATIENT)
  const nodes = new Set(lines.flatMap(({ node }) => node ?? []))
  expect([verdict, nodes]).toEqual(['valid', new Set([server.port, proxy.port].map((port) => `${LOOPBACK}:${port}`))])
})

test('READ COMMITTED loses money in the bank', async () => {
  expect(await findViolation(urlAt(server.port), { workload: 'bank', operations: 200 }, /wrong total/)).toBeDefined()
})

test('a lost reply to COMMIT is indeterminate; recorded as a failure, it would be an anomaly', async () => {
  // One client, so that every commit succeeds.
  const flags = { isolation: 'serializable', clients: 1 }
  const { file, lines } = await expectLostRepliesIndeterminate(server.port, urlAt, /COMMIT\0/, flags)
  const [header, ...events] = lines
  const wrong = events.map((line) => (line.type === 'info' ? { ...line, type: 'fail' } : line))
  writeFileSync(file, [header, ...wrong].map((line) => `${JSON.stringify(line)}\n`).join(''))
  expect((await checkLater(file)).verdict).toBe('invalid')
})

test('a connection that is lost before COMMIT is a failure', async () => {
  const proxy = await TcpProxy.start(server.port)
  onTestFinished(() => proxy.close())
  void proxy.dropReplyTo((request) => request.includes('ON CONFLICT'))
  const { verdict, recording } = await recordTrial(urlAt(proxy.port), { ...PATIENT, clients: 1 })
  expect([verdict, recording.failed, recording.indeterminate]).toEqual(['valid', 1, 0])
})

test('finds the primary in any position, reads from the standby, and refuses a standby alone', async () => {
  const standby = await server.launchStandby(createTestServers())
  const flags = { ...PATIENT, isolation: 'serializable', readFrom: 'standby' }
  const { verdict, checker, lines } = await recordTrial(urlAt(standby.port, server.port), flags)
  expect([verdict, checker]).toEqual(['valid', 'snapshot-isolation'])
  for (const { value, node, final } of lines.filter(({ type }) => type === 'invoke')) {
    const isPrimary = final || JSON.stringify(value).includes('append')
    expect(node).toBe(`${LOOPBACK}:${isPrimary ? server.port : standby.port}`)
  }
  await expect(recordTrial(urlAt(standby.port))).rejects.toThrow(/name the primary, got only read-only servers/)
})

test('logins: no output or file has the password, whether it is accepted or refused', async () => {
  const password = 'hunter@2/x y'
  await server.execute(`CREATE ROLE app LOGIN PASSWORD '${password}'`)
  const rules = join(server.folder, 'pg_hba.conf')
  writeFileSync(rules, `host all app ${LOOPBACK}/32 scram-sha-256\n${readFileSync(rules, 'utf8')}`)
  await server.execute('SELECT pg_reload_conf()')
  const cwd = folder()
  const run = async (credentials: string, query = '') => {
    const url = `postgres://${credentials}@${LOOPBACK}:${server.port}/postgres${query}`
    const ended = await quickly(
      ['record', url, ...'--operations 40 --clients 1 --timeout 1m --verbose --html p.html'.split(' ')],
      { cwd },
    )
    expect(JSON.stringify([ended, filesIn(cwd)])).not.toContain('hunter')
    return `${ended.code} ${ended.stderr}`
  }
  await pollUntil('the new rules', async () =>
    (await run('app:hunter3')).includes('refused the login: password authentication failed'),
  )
  expect(await run('app')).toMatch(/^254 [\s\S]*refused the login/)
  const encoded = encodeURIComponent(password)
  expect(await run(`app:${encoded}`)).toMatch(
    /^254 [\s\S]*cannot create the schema faultline_\w+ on .*permission denied/,
  )
  await server.execute('GRANT CREATE ON DATABASE postgres TO app')
  expect(await run('app', `?password=${encoded}`)).toMatch(/^0 /)
  vi.stubEnv('PGPASSWORD', password)
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(await run('app')).toMatch(/^0 /)
})

test('a server that dies gives unknown and the way to clean up; a dead one is reported', async () => {
  const adapter = databaseAdapter(urlAt(server.port), {})
  let calls = 0
  const invoke: Adapter['invoke'] = async (...args) => {
    if (++calls === 60) await server.crash()
    return adapter.invoke(...args)
  }
  const { verdict, reason, warnings, recording } = await recordTrial(
    { ...adapter, invoke },
    { operations: 80, clients: 1 },
  )
  expect([verdict, recording.cleanedUp]).toEqual(['unknown', false])
  expect(reason).toMatch(/did not answer the final reads .*ECONNREFUSED/)
  await expect(recordTrial(urlAt(server.port))).rejects.toThrow(/^cannot reach PostgreSQL at .*ECONNREFUSED/)
  await server.start()
  await server.execute(/To clean up, run (.*)/.exec(warnings[0]!)![1]!)
})
