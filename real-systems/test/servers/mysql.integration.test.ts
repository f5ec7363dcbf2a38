/** The audit's advice, applied to a real MySQL. Opt in with FAULTLINE_SERVERS=mysql. */
import { expect, test } from 'vitest'
import {
  createTestServers,
  expectPromiseKept,
  followAdvice,
  isServerEnabled,
  readAdvice,
  waitForOutput,
} from './advice.js'
import { MysqlServer } from './mysql.js'

const SCHEMA =
  "CREATE DATABASE shop; CREATE TABLE shop.notes (note varchar(20) PRIMARY KEY); INSERT INTO shop.notes VALUES ('stored');"
const NOTES = "SELECT GROUP_CONCAT(note ORDER BY note SEPARATOR ' ') FROM shop.notes"
const insert = (note: string): string => `INSERT INTO shop.notes VALUES ('${note}')`

test.runIf(isServerEnabled('mysql'))(
  'the steps outlast a restart, and a commit that no replica has is no longer acknowledged',
  { timeout: 900_000 },
  async () => {
    const servers = createTestServers()
    const source = await MysqlServer.launch(servers, 'sync_binlog=0\ninnodb-flush-log-at-trx-commit=0\n')
    const replica = await source.launchReplica(servers)
    const catchUp = async () =>
      replica.execute(`SELECT WAIT_FOR_EXECUTED_GTID_SET('${await source.execute('SELECT @@gtid_executed')}')`)
    await source.execute(SCHEMA)
    await catchUp()
    await replica.execute('STOP REPLICA IO_THREAD')
    await source.execute(insert('exposed'))
    // A failover at this point would lose the acknowledged row.
    expect(await replica.execute(NOTES)).toBe('stored')
    await replica.execute('START REPLICA IO_THREAD')

    const args = ['mysql', source.configFile]
    for (const promise of ['survives-restart', 'survives-failover']) {
      await followAdvice(await readAdvice(args, promise), source, [replica])
      await expectPromiseKept(args, promise)
    }
    const variables =
      'SELECT @@sync_binlog, @@innodb_flush_log_at_trx_commit, @@rpl_semi_sync_source_enabled, @@rpl_semi_sync_source_timeout'
    expect(await source.execute(variables)).toBe('1\t1\t1\t86400000')
    await source.execute(insert('durable'))
    await source.crash()
    await replica.stop()
    await source.start()
    await replica.start()
    expect(await source.execute(variables)).toBe('1\t1\t1\t86400000')
    expect(await source.execute(NOTES)).toBe('durable exposed stored')

    await source.execute(insert('kept'))
    await replica.execute('STOP REPLICA IO_THREAD')
    const outcome = source.execute(insert('blocked')).then(
      () => 'acknowledged',
      () => 'failed',
    )
    await waitForOutput(source, 'SHOW PROCESSLIST', 'Waiting for semi-sync ACK')
    await source.crash()
    expect(await outcome).toBe('failed')
    await waitForOutput(replica, NOTES, 'kept')
    expect(await replica.execute(NOTES)).toBe('durable exposed kept stored')
  },
)
