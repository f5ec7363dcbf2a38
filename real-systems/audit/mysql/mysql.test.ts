import { expect, it } from 'vitest'
import { audited } from '../../test/audit/audited.js'
import { setupOf } from '../index.js'
import { mysql } from '../registry.js'

const MY_CNF = `
# As packages ship it.
[client]
sync_binlog = 7
[mysqld]
datadir=/var/lib/mysql
skip-name-resolve
loose-rpl_semi_sync_source_enabled   # a plugin
rpl-semi-sync-master-timeout = "86400000" # before 8.0.26
!includedir /etc/mysql/conf.d/
[mysqldump]
sync_binlog = 8
`
const VARIABLES = `
+------------------------------+-----------+
| Variable_name                | Value     |
+------------------------------+-----------+
| rpl_semi_sync_source_enabled | ON        |
| rpl_semi_sync_source_timeout | 86400000  |
+------------------------------+-----------+
`
const setup = (text: string, file = 'my.cnf') => setupOf(mysql, '8.0', [{ file, text }])

it('reads option files and the output of SHOW VARIABLES, with any line ending', () => {
  const expected = { rpl_semi_sync_source_enabled: 'ON', rpl_semi_sync_source_timeout: 86_400_000, sync_binlog: 1 }
  const tabbed = 'Variable_name\tValue\nrpl_semi_sync_source_enabled\tON\nrpl_semi_sync_source_timeout\t86400000\n'
  for (const text of [MY_CNF, VARIABLES, tabbed])
    for (const written of [text, text.replaceAll('\n', '\r\n')]) expect(setup(written).values).toMatchObject(expected)
  const { origins, others, remarks } = setup(MY_CNF)
  expect(remarks).toEqual([expect.stringMatching(/^!includedir .* is not followed.*my\.cnf:10/)])
  expect(setup('[mysqld]\nsync_binlog\t\t= 0').values.sync_binlog).toBe(0)
  expect(origins.rpl_semi_sync_source_timeout).toEqual({ file: 'my.cnf', line: 9 })
  expect(others).toEqual(['datadir', 'skip_name_resolve'])
})

it('explains why a file is invalid', () => {
  expect(() => setup('[mysqld]\nsync_binlog=-1')).toThrow(/a whole number from 0 to 4294967295, got '-1' \(my\.cnf:2\)/)
  expect(() => setup('innodb_flush_log_at_trx_commit = 3')).toThrow(/to be 0, 1 or 2, got '3'/)
  expect(setup('sync_binlog=1\nsync_binlgo=0\nsync-binlog=0').remarks).toEqual([
    expect.stringMatching(/sync_binlgo .* did you mean sync_binlog\?/),
    'sync_binlog=0 (my.cnf:3) applies, not 1 (my.cnf:1)',
  ])
})

const waits = { rpl_semi_sync_source_enabled: 'ON', rpl_semi_sync_source_timeout: '86400000' }
it.each([
  [{}, { 'survives-restart': 'holds', 'survives-failover': 5, 'reads-survive': 1 }],
  [waits, { 'survives-failover': 'holds', 'reads-survive': 'holds' }],
  [
    { ...waits, rpl_semi_sync_source_wait_no_replica: 'OFF' },
    { 'survives-failover': 6, 'reads-survive': 2 },
  ],
  [
    { ...waits, rpl_semi_sync_master_wait_point: 'AFTER_COMMIT' },
    { 'survives-failover': 'holds', 'reads-survive': 1 },
  ],
  [{ sync_binlog: '1000' }, { 'survives-restart': 5 }],
  [{ innodb_flush_log_at_trx_commit: '2' }, { 'survives-restart': 5 }],
])('with %j', (assumed, answers) => {
  expect(audited(mysql, {}, assumed)).toMatchObject(answers)
})
