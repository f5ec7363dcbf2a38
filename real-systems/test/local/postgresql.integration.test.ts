/** A local PostgreSQL cluster: its faults, and the anomalies that the models predict for it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { type LocalCluster, startCluster } from '../../servers/cluster.js'
import { LOCAL_POSTGRESQL } from '../../servers/postgresql-cluster.js'
import type { PostgresqlProcess } from '../../servers/postgresql-server.js'
import { listProcesses } from '../../servers/process-tree.js'
import { LOOPBACK, pollUntil } from '../servers/process.js'
import { predict, ScriptedHistory } from './scripted.js'

let cluster: LocalCluster<PostgresqlProcess>
beforeAll(async () => {
  const settings = { synchronous_standby_names: 'ANY 2 (n2, n3)', synchronous_commit: 'remote_apply' }
  cluster = await startCluster(LOCAL_POSTGRESQL, { settings })
  await cluster.servers[0]!.execute('CREATE TABLE registers (key text PRIMARY KEY, value int)')
})
afterAll(() => cluster?.stop())

async function connect(node = 0, password = cluster.password) {
  const { port } = cluster.servers[node]!
  const client = new pg.Client({ host: LOOPBACK, port, user: 'postgres', database: 'postgres', password, ssl: false })
  client.on('error', () => {})
  onTestFinished(() => client.end())
  await client.connect()
  const scalar = async (sql: string, ...values: unknown[]) =>
    (await client.query({ text: sql, values, rowMode: 'array' })).rows[0]?.[0]
  return {
    scalar,
    read: (key: string): Promise<number | null> => scalar('SELECT value FROM registers WHERE key = $1', key),
    write: (key: string, value: number) => scalar('UPDATE registers SET value = $2 WHERE key = $1', key, value),
  }
}

const reset = () =>
  cluster.servers[0]!.execute("DELETE FROM registers; INSERT INTO registers VALUES ('x', NULL), ('y', NULL)")

/** Two transactions both read `reads`; then each writes its key and commits, one after the other. */
async function interleave(level: string, reads: readonly string[], writes: readonly [string, string]) {
  await reset()
  const history = new ScriptedHistory()
  const begun = []
  for (const [process, key] of writes.entries()) {
    const session = await connect()
    const write = ['w', key, process + 1] as const
    const complete = history.invoke(process, { f: 'txn', value: [...reads.map((each) => ['r', each, null]), write] })
    await session.scalar(`BEGIN ISOLATION LEVEL ${level}`)
    const seen = []
    for (const each of reads) seen.push(['r', each, await session.read(each)])
    begun.push({ session, write, complete, seen })
  }
  const outcomes: string[] = []
  for (const { session, write, complete, seen } of begun) {
    const outcome = await session
      .write(write[1], write[2])
      .then(() => session.scalar('COMMIT'))
      .then(
        () => 'committed',
        (error: pg.DatabaseError) => error.code!,
      )
    if (outcome === 'committed') complete('ok', [...seen, write])
    else complete('fail')
    outcomes.push(outcome)
  }
  const reader = await connect()
  const complete = history.invoke(2, { f: 'txn', value: [['r', writes[0], null]] })
  complete('ok', [['r', writes[0], await reader.read(writes[0])]])
  return { history, outcomes }
}

const SERIALIZATION_FAILURE = '40001'

describe('lost update', () => {
  test('occurs at READ COMMITTED, as in the model without the first-committer-wins rule', async () => {
    expect(await predict('snapshot-isolation/last-committer-wins', 'counter', 'snapshot-isolation')).toBe('invalid')
    const { history, outcomes } = await interleave('READ COMMITTED', ['x'], ['x', 'x'])
    expect(outcomes).toEqual(['committed', 'committed'])
    const result = await history.judge('snapshot-isolation')
    expect(result.verdict).toBe('invalid')
    expect(JSON.stringify(result)).toMatch(/lost.update/)
    expect((await history.judge('read-committed')).verdict).toBe('valid')
  })

  test('is prevented at REPEATABLE READ, as in the model', async () => {
    expect(await predict('snapshot-isolation', 'counter', 'snapshot-isolation')).toBe('valid')
    const { history, outcomes } = await interleave('REPEATABLE READ', ['x'], ['x', 'x'])
    expect(outcomes).toEqual(['committed', SERIALIZATION_FAILURE])
    expect((await history.judge('snapshot-isolation')).verdict).toBe('valid')
  })
})

describe('write skew', () => {
  test('occurs at REPEATABLE READ, as in the model', async () => {
    expect(await predict('snapshot-isolation', 'write-skew', 'serializable')).toBe('invalid')
    const { history, outcomes } = await interleave('REPEATABLE READ', ['x', 'y'], ['x', 'y'])
    expect(outcomes).toEqual(['committed', 'committed'])
    const result = await history.judge('serializable')
    expect(result.verdict).toBe('invalid')
    expect(JSON.stringify(result)).toMatch(/write.skew/)
    expect((await history.judge('snapshot-isolation')).verdict).toBe('valid')
  })

  test('is prevented at SERIALIZABLE, as in the model', async () => {
    expect(await predict('snapshot-isolation', 'serializable-write-skew', 'serializable')).toBe('valid')
    const { history, outcomes } = await interleave('SERIALIZABLE', ['x', 'y'], ['x', 'y'])
    expect(outcomes).toEqual(['committed', SERIALIZATION_FAILURE])
    expect((await history.judge('serializable')).verdict).toBe('valid')
  })
})

describe('a read from a standby that is cut off', () => {
  async function isolateStandby() {
    await reset()
    const [history, primary, standby] = [new ScriptedHistory(), await connect(0), await connect(1)]
    await cluster.network.isolate('n2')
    onTestFinished(() => cluster.network.heal())
    expect(await cluster.network.countCutConnections()).toBe(1)
    return { history, primary, standby }
  }

  test('is stale with asynchronous commits, as in the model', async () => {
    expect(await predict('standby-reads', 'sticky', 'read-your-writes')).toBe('invalid')
    const { history, primary, standby } = await isolateStandby()
    await primary.scalar('SET synchronous_commit = local')
    await history.write(0, 2, () => primary.write('x', 2))
    const other = await connect(2)
    await pollUntil('the other standby to apply the write', async () => (await other.read('x')) === 2)
    expect(await history.read(0, () => standby.read('x'))).toBeNull()
    expect((await history.judge('read-your-writes')).verdict).toBe('invalid')
  })

  test('is current with remote_apply, because the commit waits, as in the model', async () => {
    expect(await predict('standby-reads', 'remote-apply', 'read-your-writes')).toBe('valid')
    const { history, primary, standby } = await isolateStandby()
    const written = history.write(0, 2, () => primary.write('x', 2))
    const observer = await connect(0)
    await pollUntil('the commit to wait', () =>
      observer.scalar("SELECT true FROM pg_stat_activity WHERE wait_event = 'SyncRep'"),
    )
    expect(await history.read(1, () => standby.read('x'))).toBeNull()
    await cluster.network.heal()
    await written
    expect(await history.read(0, () => standby.read('x'))).toBe(2)
    expect((await history.judge('read-your-writes')).verdict).toBe('valid')
  })
})

test('reports the settings that the server has', () => {
  expect(cluster.layout).toBe('a primary and 2 standbys')
  expect(cluster.settings).toMatchObject({ synchronous_commit: 'remote_apply', fsync: 'on' })
})

test('every node refuses a login without the password', async () => {
  for (const node of [0, 1, 2]) {
    await expect(connect(node, 'wrong')).rejects.toThrow('password authentication failed')
    expect(await cluster.servers[node]!.execute('SELECT DISTINCT auth_method FROM pg_hba_file_rules')).toBe(
      'scram-sha-256',
    )
  }
})

const postmasterOf = ({ folder }: PostgresqlProcess): number =>
  Number.parseInt(readFileSync(join(folder, 'postmaster.pid'), 'utf8'), 10)

test('a pause stops the backends too, and a kill during it ends them and loses no commit', async () => {
  await reset()
  const [primary, session] = [cluster.servers[0]!, await connect()]
  await session.write('x', 7)
  const backend: number = await session.scalar('SELECT pg_backend_pid()')
  const postmaster = postmasterOf(primary)
  const states = () => listProcesses().filter(({ pid, parent }) => [pid, parent].includes(postmaster))
  expect(await primary.pause()).toBe(states().length)
  expect(states().map(({ pid }) => pid)).toContain(backend)
  expect(states().filter(({ state }) => state !== 'T' && state !== 'Z')).toEqual([])
  const answer = session.read('x')
  await primary.resume()
  expect(await answer).toBe(7)

  await primary.pause()
  await primary.crash()
  await pollUntil('the backend to exit', async () => listProcesses(backend).every(({ state }) => state === 'Z'))
  await primary.start()
  expect(await (await connect()).read('x')).toBe(7)
  // Returns only once both standbys have reconnected.
  await reset()
  expect(cluster.failure.aborted).toBe(false)
})

test('a server that dies is reported with its log', async () => {
  process.kill(postmasterOf(cluster.servers[2]!), 'SIGQUIT')
  await pollUntil('the report', async () => cluster.failure.aborted)
  expect(cluster.failure.reason.message).toMatch(
    /^server n3 exited with code \d\. Its log ends with:\n.*streaming WAL/s,
  )
})
