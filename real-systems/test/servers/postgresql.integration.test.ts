/**
 * The audit's advice, applied to a real PostgreSQL.
 * @module-tag long
 */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createTestServers, expectPromiseKept, followAdvice, readAdvice, waitForOutput } from './advice.js'
import { PostgresqlServer } from './postgresql.js'

const SCHEMA = "CREATE TABLE notes (note text); INSERT INTO notes VALUES ('stored'); CHECKPOINT;"
const NOTES = "SELECT string_agg(note, ' ' ORDER BY note) FROM notes"
const insert = (note: string): string => `INSERT INTO notes VALUES ('${note}')`

/** Suspends the server's WAL writer, so that the crash always precedes the next background flush. */
async function insertAndCrash(server: PostgresqlServer, note: string): Promise<void> {
  const query = "SELECT pid, wait_event FROM pg_stat_activity WHERE backend_type = 'walwriter'"
  await waitForOutput(server, query, 'WalWriterMain')
  const writer = Number.parseInt(await server.execute(query), 10)
  expect(writer).toBeGreaterThan(1)
  process.kill(writer, 'SIGSTOP')
  await server.execute(insert(note)).finally(() => process.kill(writer, 'SIGKILL'))
  await server.crash()
  await server.start()
}

test.each(['postgresql.conf', 'ALTER SYSTEM'])(
  'survives-restart: the steps end a loss caused by %s',
  async (source) => {
    const config = 'autovacuum = off\nbgwriter_lru_maxpages = 0\nrestart_after_crash = off\nsynchronous_commit = off\n'
    const server = await PostgresqlServer.launch(createTestServers(), config)
    const args = ['postgresql', server.configFile]
    if (source === 'ALTER SYSTEM') {
      await server.execute('ALTER SYSTEM SET synchronous_commit = off')
      args.push(join(server.folder, 'postgresql.auto.conf'))
    }
    await server.execute(SCHEMA)
    await insertAndCrash(server, 'lost')
    expect(await server.execute(NOTES)).toBe('stored')

    await followAdvice(await readAdvice(args, 'survives-restart'), server)
    await waitForOutput(server, 'SHOW synchronous_commit', 'on')
    await insertAndCrash(server, 'kept')
    expect(await server.execute(NOTES)).toBe('kept stored')
    await expectPromiseKept(args, 'survives-restart')
  },
)

async function promote(standby: PostgresqlServer): Promise<string> {
  await standby.start()
  expect(await standby.execute('SELECT pg_promote()')).toBe('t')
  return standby.execute(NOTES)
}

test('survives-failover: after the steps, a commit that no standby has is not acknowledged', async () => {
  const servers = createTestServers()
  const primary = await PostgresqlServer.launch(servers, 'wal_level = replica\n')
  await primary.execute(SCHEMA)
  const successor = await primary.launchStandby(servers)
  await successor.stop()
  await primary.execute(insert('lost'))
  await primary.crash()
  expect(await promote(successor)).toBe('stored')

  const standby = await successor.launchStandby(servers)
  const args = ['postgresql', successor.configFile]
  await followAdvice(await readAdvice(args, 'survives-failover'), successor, [standby])
  await waitForOutput(successor, "SELECT sync_state = 'sync' FROM pg_stat_replication", 't')
  // Commits start to wait once the checkpointer has reloaded the configuration.
  await successor.execute(`CHECKPOINT; ${insert('kept')}`)
  await standby.stop()
  const outcome = successor.execute(insert('blocked')).then(
    () => 'acknowledged',
    () => 'failed',
  )
  await waitForOutput(successor, 'SELECT wait_event FROM pg_stat_activity', 'SyncRep')
  await successor.crash()
  expect(await outcome).toBe('failed')
  expect(await promote(standby)).toBe('kept stored')
  await expectPromiseKept(args, 'survives-failover')
})
