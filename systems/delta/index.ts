/** Delta Lake, written by Apache Spark: what its settings promise. */
import { type Config, configs } from '../../models/optimistic-commit/configs.js'
import { sparkPropertiesIn } from '../files/spark.js'
import { className, location, oneWordOf, type Settings, schemeOf, trueOrFalse, type ValuesOf } from '../setting.js'
import { type Question, system } from '../system.js'

const STORAGE = 'https://docs.delta.io/latest/delta-storage.html'
const LOG_STORE = 'spark.delta.logStore.s3a.impl'

const settings = {
  [LOG_STORE]: {
    about: 'how a commit is put on S3: the default knows nothing of what other clusters put there at the same time',
    kind: className,
    defaults: [['1.2', 'io.delta.storage.S3SingleDriverLogStore']],
    aliases: ['spark.delta.logStore.s3.impl', 'spark.delta.logStore.s3n.impl', 'spark.delta.logStore.class'],
    proposed: ['io.delta.storage.S3DynamoDBLogStore'],
    source: STORAGE,
  },
  'spark.sql.warehouse.dir': {
    about: 'where tables are that have no location of their own',
    kind: location,
    defaults: [['1.2', 'spark-warehouse']],
    source: 'https://spark.apache.org/docs/latest/sql-data-sources-hive-tables.html',
  },
  'spark.databricks.delta.commit.idempotencyCheck.enabled': {
    about: 'whether a writer that was not answered recognises its own commit when it tries again',
    kind: trueOrFalse,
    since: '4.4',
    defaults: [['1.2', false]],
    proposed: [true],
    source: 'https://github.com/delta-io/delta/pull/7345',
  },
  'delta.isolationLevel': {
    about:
      'whether a writer fails for rows that were inserted where it reads; WriteSerializable exists on Databricks only',
    kind: oneWordOf(['Serializable', 'WriteSerializable']),
    defaults: [['1.2', 'Serializable']],
    aliases: ['spark.databricks.delta.properties.defaults.isolationLevel'],
    proposed: ['Serializable'],
    source: 'https://docs.databricks.com/aws/en/optimizations/isolation/isolation-levels',
  },
} satisfies Settings

type Values = ValuesOf<typeof settings>

const LOG_STORES: Readonly<Record<string, Config['puts']>> = {
  S3DynamoDBLogStore: 'if-absent',
  S3SingleDriverLogStore: 'always',
  // It relies on renaming, which S3 does not do at once.
  HDFSLogStore: 'always',
}

/** Other object stores, and HDFS, put a log object only if it is not there. A warehouse without a scheme says nothing. */
function onStore(values: Values, config: Partial<Config>): Partial<Config> | string {
  const scheme = schemeOf(values['spark.sql.warehouse.dir']) ?? 's3a'
  if (scheme === 'file') return 'a local file system may not keep two writers apart'
  if (!/^s3[an]?$/.test(scheme)) return config
  const store = values[LOG_STORE]
  const puts = LOG_STORES[store.split('.').at(-1)!]
  return puts === undefined ? `nothing is known of ${store}` : { ...config, puts }
}

const asked = (property: string, config: Partial<Config> | string): Question | string =>
  typeof config === 'string'
    ? config
    : { protocol: 'optimistic-commit', property, config, reached: 'a change of the table is acknowledged' }

export const delta = system({
  name: 'delta',
  title: 'Delta Lake',
  versions: { oldest: '1.2', newest: '4.4' },
  settings,
  files: 'spark-defaults.conf or other Spark properties, and the properties of tables',
  typical: /\bdelta\./,
  typicalValue: /\.delta\./,
  read: sparkPropertiesIn,
  assumes: [
    'tables are on S3, unless spark.sql.warehouse.dir names another store',
    'a request that was not answered is sent again',
    'all clusters have these settings',
  ],
  promises: [
    {
      name: 'no-loss',
      text: 'no acknowledged commit is lost when several clusters write to a table',
      settings: [LOG_STORE, 'spark.sql.warehouse.dir'],
      question: (values) => asked('an acknowledged commit stays in the log', onStore(values, configs.appends)),
    },
    {
      name: 'no-duplicates',
      text: 'what was written once is in the table once',
      settings: ['spark.databricks.delta.commit.idempotencyCheck.enabled'],
      // Every log store refuses a put that is sent again after the first has landed: those without put-if-absent look first.
      question: (values) =>
        asked('a transaction commits once', {
          ...configs['no-idempotency-check'],
          recognisesOwn: values['spark.databricks.delta.commit.idempotencyCheck.enabled'],
        }),
    },
    {
      name: 'serializable',
      text: 'concurrent transactions appear to run one after the other',
      settings: ['delta.isolationLevel'],
      question: (values) =>
        asked(
          'serializable',
          values['delta.isolationLevel'] === 'Serializable' ? configs.deletion : configs['write-serializable'],
        ),
    },
  ],
})
