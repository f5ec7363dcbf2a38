/** Delta Lake settings that affect a promise. */
import { className, enumSetting, location, type Settings, trueOrFalse, type ValuesOf } from '../setting.js'

const STORAGE = 'https://docs.delta.io/latest/delta-storage.html'
export const LOG_STORE = 'spark.delta.logStore.s3a.impl'

export const deltaSettings = {
  [LOG_STORE]: {
    about: 'how a commit is written to S3; the default does not detect concurrent commits from other clusters',
    kind: className,
    defaults: [['1.2', 'io.delta.storage.S3SingleDriverLogStore']],
    aliases: ['spark.delta.logStore.s3.impl', 'spark.delta.logStore.s3n.impl', 'spark.delta.logStore.class'],
    proposed: ['io.delta.storage.S3DynamoDBLogStore'],
    source: STORAGE,
  },
  'spark.sql.warehouse.dir': {
    about: 'the default location of tables',
    kind: location,
    defaults: [['1.2', 'spark-warehouse']],
    source: 'https://spark.apache.org/docs/latest/sql-data-sources-hive-tables.html',
  },
  'spark.databricks.delta.commit.idempotencyCheck.enabled': {
    about: 'whether a writer that retries after a timeout recognises its own commit',
    kind: trueOrFalse,
    since: '4.4',
    defaults: [['1.2', false]],
    proposed: [true],
    source: 'https://github.com/delta-io/delta/pull/7345',
  },
  'delta.isolationLevel': {
    about:
      'whether a transaction conflicts with concurrent inserts into the data that it read; WriteSerializable exists on Databricks only',
    kind: enumSetting(['Serializable', 'WriteSerializable']),
    defaults: [['1.2', 'Serializable']],
    aliases: ['spark.databricks.delta.properties.defaults.isolationLevel'],
    proposed: ['Serializable'],
    source: 'https://docs.databricks.com/aws/en/optimizations/isolation/isolation-levels',
  },
} satisfies Settings

export type DeltaValues = ValuesOf<typeof deltaSettings>
