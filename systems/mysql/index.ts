/** MySQL with a source and replicas: what its settings promise. */
import { inFields } from '../../kernel/fields.js'
import { type Config, fields, write } from '../../models/semi-synchronous/configs.js'
import { myCnfIn } from '../files/my-cnf.js'
import { oneWordOf, type Settings, type SettingType, type ValuesOf, wholeNumber } from '../setting.js'
import { type Question, system } from '../system.js'

const MANUAL = 'https://dev.mysql.com/doc/refman/8.4/en'
const SEMISYNC = `${MANUAL}/replication-semisync-interface.html`
const onOrOff: SettingType<'ON' | 'OFF'> = oneWordOf(['ON', 'OFF'], { '1': 'ON', true: 'ON', '0': 'OFF', false: 'OFF' })
const DAY = 86_400_000

const settings = {
  rpl_semi_sync_source_enabled: {
    about: 'whether a commit waits until a replica has received it (before 8.0.26: rpl_semi_sync_master_enabled)',
    kind: onOrOff,
    defaults: [['5.7', 'OFF']],
    aliases: ['rpl_semi_sync_master_enabled'],
    proposed: ['ON'],
    source: SEMISYNC,
  },
  rpl_semi_sync_source_timeout: {
    about:
      'for how many milliseconds it waits before the source goes on alone (before 8.0.26: rpl_semi_sync_master_timeout)',
    kind: wholeNumber(0),
    defaults: [['5.7', 10_000]],
    aliases: ['rpl_semi_sync_master_timeout'],
    proposed: [DAY],
    source: SEMISYNC,
  },
  rpl_semi_sync_source_wait_no_replica: {
    about: 'whether it waits as long when no replica is connected (before 8.0.26: rpl_semi_sync_master_wait_no_slave)',
    kind: onOrOff,
    defaults: [['5.7', 'ON']],
    aliases: ['rpl_semi_sync_master_wait_no_slave'],
    proposed: ['ON'],
    source: SEMISYNC,
  },
  rpl_semi_sync_source_wait_point: {
    about:
      'whether others see a transaction while it waits (AFTER_COMMIT), or not (before 8.0.26: rpl_semi_sync_master_wait_point)',
    kind: oneWordOf(['AFTER_SYNC', 'AFTER_COMMIT']),
    defaults: [['5.7', 'AFTER_SYNC']],
    aliases: ['rpl_semi_sync_master_wait_point'],
    proposed: ['AFTER_SYNC'],
    source: SEMISYNC,
  },
  sync_binlog: {
    about: 'after how many commits the binary log is brought to disk; 0: when the system likes',
    kind: wholeNumber(0, 4_294_967_295),
    defaults: [['5.7', 1]],
    proposed: [1],
    source: `${MANUAL}/replication-options-binary-log.html#sysvar_sync_binlog`,
  },
  innodb_flush_log_at_trx_commit: {
    about: 'whether each commit brings the log of InnoDB to disk (1), or something does once a second',
    kind: oneWordOf(['0', '1', '2']),
    defaults: [['5.7', '1']],
    proposed: ['1'],
    source: `${MANUAL}/innodb-parameters.html#sysvar_innodb_flush_log_at_trx_commit`,
  },
} satisfies Settings

type Values = ValuesOf<typeof settings>

const asked = (property: string, config: Partial<Config>): Question => ({
  protocol: 'semi-synchronous',
  property,
  config: { clients: [[write(1, 'server1')]], giveUp: 0, ...config },
  reached: 'a write is acknowledged',
})

const waiting = (values: Values): Partial<Config> => ({
  ...inFields(fields, {
    rpl_semi_sync_source_enabled: values.rpl_semi_sync_source_enabled,
    rpl_semi_sync_source_wait_point: values.rpl_semi_sync_source_wait_point,
  }),
  timesOut: values.rpl_semi_sync_source_timeout < DAY || values.rpl_semi_sync_source_wait_no_replica === 'OFF',
})

export const mysql = system({
  name: 'mysql',
  title: 'MySQL',
  versions: { oldest: '5.7', newest: '9.5' },
  settings,
  files: 'my.cnf or my.ini of the source, or what SHOW VARIABLES prints',
  typical: /^(innodb_|binlog_|log_bin|gtid_|rpl_|datadir$|server_id$|pid_file$|key_buffer_size$)/,
  read: myCnfIn,
  assumes: [
    'the replica that has received most takes over, once the old source has stopped',
    'replicas have rpl_semi_sync_replica_enabled=ON, and one of them is back within a day',
  ],
  promises: [
    {
      name: 'survives-restart',
      text: 'no acknowledged write is lost when the source loses power and restarts',
      settings: ['sync_binlog', 'innodb_flush_log_at_trx_commit'],
      question: ({ sync_binlog, innodb_flush_log_at_trx_commit }) =>
        asked('no acknowledged write is lost', {
          failover: false,
          // After 2 commits or after 1000: the first of them is not on disk.
          syncBinlog: Math.min(2, sync_binlog),
          flushLog: Number(innodb_flush_log_at_trx_commit) as 0 | 1 | 2,
          faults: { crash: 1, restart: 1 },
        }),
    },
    {
      name: 'survives-failover',
      text: 'no acknowledged write is lost when a replica takes over',
      settings: [
        'rpl_semi_sync_source_enabled',
        'rpl_semi_sync_source_timeout',
        'rpl_semi_sync_source_wait_no_replica',
      ],
      question: (values) => asked('no acknowledged write is lost', waiting(values)),
    },
    {
      name: 'reads-survive',
      text: 'what a client has read is not lost when a replica takes over',
      settings: [
        'rpl_semi_sync_source_enabled',
        'rpl_semi_sync_source_wait_point',
        'rpl_semi_sync_source_timeout',
        'rpl_semi_sync_source_wait_no_replica',
      ],
      question: (values) => asked('clients see only what a replica has received', waiting(values)),
    },
  ],
})
