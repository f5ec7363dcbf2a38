/** MySQL promises, each mapped to a model question. */
import { settingsToFields } from '../../../kernel/index.js'
import { type Config, fields, write } from '../../../models/semi-synchronous/index.js'
import type { Question, SystemPromise } from '../promise.js'
import { DAY_MS, type MysqlValues, type mysqlSettings } from './settings.js'

const buildQuestion = (property: string, config: Partial<Config>): Question => ({
  protocol: 'semi-synchronous',
  property,
  config: { clients: [[write(1, 'server1')]], giveUp: 0, ...config },
  reached: 'a write is acknowledged',
})

const semisyncConfig = (values: MysqlValues): Partial<Config> => ({
  ...settingsToFields(fields, {
    // Without a binary log nothing is replicated, and commits wait for nothing.
    rpl_semi_sync_source_enabled: values.log_bin === 'ON' ? values.rpl_semi_sync_source_enabled : 'OFF',
    rpl_semi_sync_source_wait_point: values.rpl_semi_sync_source_wait_point,
  }),
  timesOut: values.rpl_semi_sync_source_timeout < DAY_MS || values.rpl_semi_sync_source_wait_no_replica === 'OFF',
})

function afterPowerLoss(values: MysqlValues): Question | string {
  const flushLog = Number(values.innodb_flush_log_at_trx_commit) as 0 | 1 | 2
  // Any interval above 1 leaves the first commit unsynced. Without a binary log, only InnoDB's log counts.
  const syncBinlog = values.log_bin === 'ON' ? Math.min(2, values.sync_binlog) : 1
  if (values.innodb_flush_method === 'littlesync' && flushLog === 1 && syncBinlog === 1)
    return 'innodb_flush_method=littlesync is meant for testing, and the model does not cover it'
  return buildQuestion('no acknowledged write is lost', {
    failover: false,
    syncBinlog,
    flushLog: values.innodb_flush_method === 'nosync' && flushLog === 1 ? 2 : flushLog,
    faults: { crash: 1, restart: 1 },
  })
}

const PROMOTION = 'the replica that has received most takes over, once the old source has stopped'
const REPLICAS =
  'the semisynchronous plugin is loaded wherever it is configured, replicas enable it too, and one of them is back within a day'

export const mysqlPromises: readonly SystemPromise<typeof mysqlSettings>[] = [
  {
    name: 'survives-restart',
    text: 'no acknowledged write is lost when the source loses power and restarts',
    assumes: ['the disk survives the power loss, and honours flushes'],
    settings: ['sync_binlog', 'innodb_flush_log_at_trx_commit', 'innodb_flush_method', 'log_bin'],
    question: afterPowerLoss,
  },
  {
    name: 'survives-failover',
    text: 'no acknowledged write is lost when a replica takes over',
    assumes: [PROMOTION, REPLICAS],
    settings: [
      'rpl_semi_sync_source_enabled',
      'rpl_semi_sync_source_timeout',
      'rpl_semi_sync_source_wait_no_replica',
      'log_bin',
    ],
    question: (values) => buildQuestion('no acknowledged write is lost', semisyncConfig(values)),
  },
  {
    name: 'reads-survive',
    text: 'what a client has read is not lost when a replica takes over',
    assumes: [PROMOTION, REPLICAS],
    settings: [
      'rpl_semi_sync_source_enabled',
      'rpl_semi_sync_source_wait_point',
      'rpl_semi_sync_source_timeout',
      'rpl_semi_sync_source_wait_no_replica',
      'log_bin',
    ],
    question: (values) => buildQuestion('clients see only what a replica has received', semisyncConfig(values)),
  },
]
