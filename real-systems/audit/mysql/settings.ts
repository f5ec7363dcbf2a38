/** MySQL settings that affect a promise. */
import { enumSetting, type SettingType, type ValuesOf, wholeNumber, withSources } from '../setting.js'

const MANUAL = 'https://dev.mysql.com/doc/refman/8.4/en'
const onOrOff: SettingType<'ON' | 'OFF'> = enumSetting(['ON', 'OFF'], {
  '1': 'ON',
  true: 'ON',
  '0': 'OFF',
  false: 'OFF',
})
export const MARIADB_ASSUMPTION = 'MariaDB behaves like MySQL 5.7 with the defaults shown'

export const DAY_MS = 86_400_000

export const mysqlSettings = withSources(`${MANUAL}/replication-semisync-interface.html`, {
  rpl_semi_sync_source_enabled: {
    about: 'whether a commit waits until a replica has received it (before 8.0.26: rpl_semi_sync_master_enabled)',
    kind: onOrOff,
    defaults: [['5.7', 'OFF']],
    aliases: ['rpl_semi_sync_master_enabled'],
    proposed: ['ON'],
  },
  rpl_semi_sync_source_timeout: {
    about:
      'for how many milliseconds it waits before it falls back to asynchronous replication (before 8.0.26: rpl_semi_sync_master_timeout)',
    kind: wholeNumber(0),
    defaults: [['5.7', 10_000]],
    aliases: ['rpl_semi_sync_master_timeout'],
    proposed: [DAY_MS],
  },
  rpl_semi_sync_source_wait_no_replica: {
    about: 'whether it waits as long when no replica is connected (before 8.0.26: rpl_semi_sync_master_wait_no_slave)',
    kind: onOrOff,
    defaults: [['5.7', 'ON']],
    aliases: ['rpl_semi_sync_master_wait_no_slave'],
    proposed: ['ON'],
  },
  rpl_semi_sync_source_wait_point: {
    about:
      'whether others see a transaction while it waits (AFTER_COMMIT), or not (before 8.0.26: rpl_semi_sync_master_wait_point)',
    kind: enumSetting(['AFTER_SYNC', 'AFTER_COMMIT']),
    defaults: [['5.7', 'AFTER_SYNC']],
    aliases: ['rpl_semi_sync_master_wait_point'],
    proposed: ['AFTER_SYNC'],
  },
  sync_binlog: {
    about: 'after how many commits the binary log is synced to disk; 0 leaves it to the operating system',
    kind: wholeNumber(0, 4_294_967_295),
    defaults: [['5.7', 1]],
    proposed: [1],
    source: `${MANUAL}/replication-options-binary-log.html#sysvar_sync_binlog`,
  },
  innodb_flush_log_at_trx_commit: {
    about: 'whether the redo log is synced at each commit (1) or about once a second',
    kind: enumSetting(['0', '1', '2']),
    defaults: [['5.7', '1']],
    proposed: ['1'],
    source: `${MANUAL}/innodb-parameters.html#sysvar_innodb_flush_log_at_trx_commit`,
  },
  innodb_flush_method: {
    about: 'how InnoDB flushes its files; nosync skips flushes, and all production methods are judged like fsync',
    kind: enumSetting(
      [
        'fsync',
        'O_DSYNC',
        'littlesync',
        'nosync',
        'O_DIRECT',
        'O_DIRECT_NO_FSYNC',
        'ALL_O_DIRECT',
        'unbuffered',
        'async_unbuffered',
        'normal',
      ],
      {
        '': 'fsync',
        fdatasync: 'fsync',
        '0': 'fsync',
        '1': 'O_DSYNC',
        '2': 'littlesync',
        '3': 'nosync',
        '4': 'O_DIRECT',
        '5': 'O_DIRECT_NO_FSYNC',
      },
    ),
    defaults: [
      ['5.7', 'fsync'],
      ['8.4', 'O_DIRECT'],
    ],
    proposed: ['fsync'],
    source: `${MANUAL}/innodb-parameters.html#sysvar_innodb_flush_method`,
  },
  log_bin: {
    about: 'whether the server writes a binary log, without which no replica receives anything',
    kind: onOrOff,
    defaults: [
      ['5.7', 'OFF'],
      ['8.0', 'ON'],
    ],
    proposed: ['ON'],
    source: `${MANUAL}/replication-options-binary-log.html#sysvar_log_bin`,
  },
})

export type MysqlValues = ValuesOf<typeof mysqlSettings>
