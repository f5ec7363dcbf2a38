/** Applying changes to Delta Lake and Iceberg, which share Spark's configuration and `ALTER TABLE`. */
import { LOG_STORE } from '../delta/settings.js'
import { schemeOf } from '../setting.js'
import type { AuditSubject } from '../subject.js'
import { type ConfigDialect, planEdits } from './edits.js'
import {
  type AdviceStep,
  type Adviser,
  findScopeName,
  manualStep,
  pickChanged,
  quoteQualifiedName,
  type SettingEntry,
  stepWithLines,
} from './steps.js'

const SPARK: ConfigDialect = {
  fallbackFile: 'spark-defaults.conf',
  files: /spark[^/]*\.conf$/,
  native: (key, value) => `${key} ${value}`,
  flag: (key, value) => ['--conf', `${key}=${value}`],
}
const STOP_WRITERS = manualStep(
  'Stop all writers: one with the old setting can still overwrite the commits of the others.',
)
const NEEDS_DYNAMODB = 'commits fail while DynamoDB is unavailable'
const MORE_CONFLICTS = 'more concurrent transactions fail with a conflict and must be retried'
const IDEMPOTENCY = 'spark.databricks.delta.commit.idempotencyCheck.enabled'

function alterTable(subject: AuditSubject, entries: readonly SettingEntry[]): AdviceStep[] {
  const name = findScopeName(subject, 'table')
  const table = name === undefined ? '<table>' : quoteQualifiedName(name, '`')
  return [
    ...stepWithLines(
      'sql',
      'Existing tables keep their properties, so run',
      entries.map(([key, value]) => `ALTER TABLE ${table} SET TBLPROPERTIES ('${key}' = '${value}');`),
    ),
    ...planEdits(subject, entries, SPARK).filter(({ line }) => line !== undefined),
  ]
}

/** Delta chooses the log store by the scheme of the table's path. */
const deltaKey = (name: string, { setup }: AuditSubject): string =>
  name === LOG_STORE
    ? `spark.delta.logStore.${schemeOf(String(setup.values['spark.sql.warehouse.dir'])) ?? 's3a'}.impl`
    : name

export const deltaAdviser: Adviser = {
  format: (name, value, subject) => `${deltaKey(name, subject)}=${value}`,
  costs: { [LOG_STORE]: NEEDS_DYNAMODB, 'delta.isolationLevel': MORE_CONFLICTS },
  steps: (subject, change) => {
    const edits = planEdits(subject, pickChanged(change, [LOG_STORE, IDEMPOTENCY]), {
      ...SPARK,
      siblings: ['spark.sql.warehouse.dir', LOG_STORE],
      key: (name) => deltaKey(name, subject),
    })
    const prepare = manualStep(
      "Add delta-storage-s3-dynamodb to every writer's class path, and give all writers the same DynamoDB table (spark.io.delta.storage.S3DynamoDBLogStore.ddb.tableName and .ddb.region).",
    )
    return [
      ...(LOG_STORE in change.settings ? [prepare, STOP_WRITERS] : []),
      ...edits,
      ...(edits.length > 0 ? [manualStep('Restart all writers with the new configuration.')] : []),
      ...alterTable(subject, pickChanged(change, ['delta.isolationLevel'])),
    ]
  },
}

const ISOLATION_LEVELS = ['delete', 'update', 'merge'].map((command) => `write.${command}.isolation-level`)

export const icebergAdviser: Adviser = {
  costs: {
    'lock-impl': NEEDS_DYNAMODB,
    'engine.hive.lock-enabled': 'a writer that dies with the lock blocks commits until the lock expires',
    ...Object.fromEntries(ISOLATION_LEVELS.map((name) => [name, MORE_CONFLICTS])),
  },
  steps: (subject, change) => {
    const lock = pickChanged(change, ['lock-impl'])
    const tables = alterTable(
      subject,
      Object.entries(change.settings).filter(([name]) => name !== 'lock-impl'),
    )
    if (lock.length === 0) return tables
    const dialect: ConfigDialect = {
      fallbackFile: "the catalog's properties (in Spark, prefixed with spark.sql.catalog.<catalog>.)",
      siblings: ['warehouse', 'type'],
      native: SPARK.native!,
      flag: SPARK.flag!,
    }
    return [
      STOP_WRITERS,
      ...planEdits(subject, [...lock, ['lock.table', '<dynamodb-table>']], dialect),
      manualStep('Restart all writers with iceberg-aws-bundle on their class path.'),
      ...tables,
    ]
  },
}
