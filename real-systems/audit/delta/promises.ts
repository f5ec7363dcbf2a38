/** Delta Lake promises, each mapped to a model question. */
import { type Config, configs } from '../../../models/optimistic-commit/index.js'
import type { Question, SystemPromise } from '../promise.js'
import { schemeOf } from '../setting.js'
import { type DeltaValues, type deltaSettings, LOG_STORE } from './settings.js'

const LOG_STORES: Readonly<Record<string, Config['puts']>> = {
  S3DynamoDBLogStore: 'if-absent',
  S3SingleDriverLogStore: 'always',
  // It relies on an atomic rename, which S3 lacks.
  HDFSLogStore: 'always',
}

/** HDFS and object stores other than S3 have put-if-absent. A warehouse without a scheme is assumed to be on S3. */
function configForStore(values: DeltaValues, config: Partial<Config>): Partial<Config> | string {
  const scheme = schemeOf(values['spark.sql.warehouse.dir']) ?? 's3a'
  if (scheme === 'file') return 'a local file system may not provide mutual exclusion between writers'
  if (!/^s3[an]?$/.test(scheme)) return config
  const store = values[LOG_STORE]
  const puts = LOG_STORES[store.split('.').at(-1)!]
  return puts === undefined ? `the log store ${store} is not known` : { ...config, puts }
}

export const askCommitModel = (property: string, config: Partial<Config> | string): Question | string =>
  typeof config === 'string'
    ? config
    : { protocol: 'optimistic-commit', property, config, reached: 'a change of the table is acknowledged' }

const STORE = 'tables are on S3, unless spark.sql.warehouse.dir names another store'
const RETRIES = 'a request that times out is retried'
const CLUSTERS = 'all clusters have these settings'

export const deltaPromises: readonly SystemPromise<typeof deltaSettings>[] = [
  {
    name: 'no-loss',
    text: 'no acknowledged commit is lost when several clusters write to a table',
    assumes: [STORE, CLUSTERS],
    settings: [LOG_STORE, 'spark.sql.warehouse.dir'],
    question: (values) =>
      askCommitModel('an acknowledged commit stays in the log', configForStore(values, configs.appends)),
  },
  {
    name: 'no-duplicates',
    text: 'what was written once is in the table once',
    assumes: [RETRIES, CLUSTERS],
    settings: ['spark.databricks.delta.commit.idempotencyCheck.enabled'],
    // Every log store rejects a retry of a successful put: those without put-if-absent check for the file first.
    question: (values) =>
      askCommitModel('a transaction commits once', {
        ...configs['no-idempotency-check'],
        recognisesOwn: values['spark.databricks.delta.commit.idempotencyCheck.enabled'],
      }),
  },
  {
    name: 'serializable',
    text: 'concurrent transactions appear to run one after the other',
    assumes: [CLUSTERS],
    settings: ['delta.isolationLevel'],
    question: (values) =>
      askCommitModel(
        'serializable',
        values['delta.isolationLevel'] === 'Serializable' ? configs.deletion : configs['write-serializable'],
      ),
  },
]
