/** Apache Iceberg promises, each mapped to a model question. */
import { type Config, configs } from '../../../models/optimistic-commit/index.js'
import { askCommitModel as ask } from '../delta/promises.js'
import type { SystemPromise } from '../promise.js'
import { schemeOf } from '../setting.js'
import type { IcebergValues, icebergSettings } from './settings.js'

/** Returns how the catalog swaps table versions, or the reason why that is unknown. */
function versionSwapOf(values: IcebergValues): NonNullable<Config['puts']> | { readonly unknown: string } {
  if (values.type === 'hive' && !values['engine.hive.lock-enabled'])
    return { unknown: 'without Hive locks, commits are atomic only if the metastore has HIVE-26882' }
  if (values.type.includes('.')) return { unknown: `the catalog ${values.type} is not known` }
  if (values.type !== 'hadoop' || values['lock-impl'].endsWith('.DynamoDbLockManager')) return 'if-absent'
  const scheme = schemeOf(values.warehouse)
  if (scheme === 'hdfs') return 'if-absent'
  // The in-memory lock is the default, and excludes only writers in the same JVM.
  if (!/^none$|InMemoryLockManager$/.test(values['lock-impl']))
    return { unknown: `the lock manager ${values['lock-impl']} is not known` }
  if (scheme !== undefined && /^s3[an]?$/.test(scheme)) return 'always'
  return {
    unknown: `a hadoop catalog needs atomic renames, and it is unknown whether warehouse=${values.warehouse} has them`,
  }
}

/** Only concurrent inserts are checked, since both isolation levels detect conflicting deletes. */
const serializable = (command: 'delete' | 'update' | 'merge'): SystemPromise<typeof icebergSettings> => ({
  name: `serializable-${command}`,
  text: `${command.toUpperCase()} and concurrent inserts appear to run one after the other`,
  assumes: [WRITERS],
  settings: [`write.${command}.isolation-level`],
  question: (values) =>
    ask(
      'serializable',
      values[`write.${command}.isolation-level`] === 'serializable' ? configs.deletion : configs['write-serializable'],
    ),
})

const CATALOG = 'the server of a catalog replaces the version of a table atomically'
const WRITERS = 'all writers have these settings'

export const icebergPromises: readonly SystemPromise<typeof icebergSettings>[] = [
  {
    name: 'no-loss',
    text: 'no acknowledged commit is lost when several writers change a table',
    assumes: [CATALOG, WRITERS],
    settings: ['type', 'warehouse', 'lock-impl', 'engine.hive.lock-enabled'],
    question: (values) => {
      const puts = versionSwapOf(values)
      return ask(
        'an acknowledged commit stays in the log',
        typeof puts === 'object' ? puts.unknown : { ...configs.appends, puts },
      )
    },
  },
  {
    name: 'appends-commit',
    text: 'of three writers that append at the same time none fails',
    assumes: [WRITERS],
    settings: ['commit.retry.num-retries'],
    question: (values) =>
      ask('a transaction that reads nothing never fails', {
        ...configs.appends,
        clients: [1, 2, 3].map((value) => [[['append', 'jan', value]]]),
        commitRetries: Math.min(values['commit.retry.num-retries'], 2),
      }),
  },
  serializable('delete'),
  serializable('update'),
  serializable('merge'),
]
