/** Apache Iceberg: what the properties of a catalog and of its tables promise. */
import { type Config, configs } from '../../models/optimistic-commit/configs.js'
import {
  className,
  location,
  oneWordOf,
  type Setting,
  type Settings,
  type SettingType,
  schemeOf,
  trueOrFalse,
  type ValuesOf,
  wholeNumber,
} from '../setting.js'
import { type Question, type SystemPromise, system } from '../system.js'
import { catalogIn } from './catalog.js'

const DOCUMENTATION = 'https://iceberg.apache.org/docs/latest'
const CATALOGS = ['hive', 'hadoop', 'rest', 'glue', 'jdbc', 'nessie'] as const

/** By its name, or as the class of `catalog-impl`: `org.apache.iceberg.aws.glue.GlueCatalog`. */
const catalogType: SettingType<string> = {
  expected: `${CATALOGS.slice(0, -1).join(', ')} or ${CATALOGS.at(-1)}, or the name of a class`,
  read: (text) => {
    const known = CATALOGS.find((name) => name === text.toLowerCase() || text.endsWith(`.${name}.${classOf(name)}`))
    return known ?? (text.includes('.') ? className.read(text) : undefined)
  },
}
const classOf = (name: string): string =>
  name === 'rest' ? 'RESTCatalog' : `${name[0]!.toUpperCase()}${name.slice(1)}Catalog`

const isolationOf = (command: string): Setting<'serializable' | 'snapshot'> => ({
  about: `whether ${command} fails for rows that others have inserted in the meantime where it reads`,
  kind: oneWordOf(['serializable', 'snapshot']),
  defaults: [['1.0', 'serializable']],
  proposed: ['serializable'],
  source: `${DOCUMENTATION}/configuration/#write-properties`,
})

const settings = {
  type: {
    about: 'which catalog knows the current version of a table',
    kind: catalogType,
    defaults: [['1.0', 'hive']],
    aliases: ['catalog-type', 'catalog-impl'],
    source: `${DOCUMENTATION}/spark-configuration/#catalog-configuration`,
  },
  warehouse: {
    about: 'where the tables are',
    kind: location,
    defaults: [['1.0', 'not set']],
    source: `${DOCUMENTATION}/configuration/#catalog-properties`,
  },
  'lock-impl': {
    about: 'what keeps two writers of a hadoop catalog apart where renaming does not',
    kind: className,
    defaults: [['1.0', 'none']],
    proposed: ['org.apache.iceberg.aws.dynamodb.DynamoDbLockManager'],
    source: `${DOCUMENTATION}/aws/#dynamodb-lock-manager`,
  },
  'engine.hive.lock-enabled': {
    about: 'whether a hive catalog locks the table while it commits',
    kind: trueOrFalse,
    defaults: [['1.0', true]],
    aliases: ['iceberg.engine.hive.lock-enabled', 'spark.hadoop.iceberg.engine.hive.lock-enabled'],
    proposed: [true],
    source: `${DOCUMENTATION}/configuration/#hadoop-configuration`,
  },
  'commit.retry.num-retries': {
    about: 'how often a writer tries again when others have committed first',
    kind: wholeNumber(0),
    defaults: [['1.0', 4]],
    proposed: [4],
    source: `${DOCUMENTATION}/configuration/#table-behavior-properties`,
  },
  'write.delete.isolation-level': isolationOf('DELETE'),
  'write.update.isolation-level': isolationOf('UPDATE'),
  'write.merge.isolation-level': isolationOf('MERGE'),
} satisfies Settings

type Values = ValuesOf<typeof settings>

const asked = (property: string, config: Partial<Config>): Question => ({
  protocol: 'optimistic-commit',
  property,
  config,
  reached: 'a change of the table is acknowledged',
})

/** How the catalog replaces the version of a table by the next one, or why nobody can say. */
function swapOf(values: Values): NonNullable<Config['puts']> | { readonly unknown: string } {
  if (values.type === 'hive' && !values['engine.hive.lock-enabled'])
    return { unknown: 'without Hive locks commits are kept apart only by a metastore that has HIVE-26882' }
  if (values.type.includes('.')) return { unknown: `nothing is known of ${values.type}` }
  if (values.type !== 'hadoop' || values['lock-impl'] !== 'none') return 'if-absent'
  const scheme = schemeOf(values.warehouse)
  if (scheme === 'hdfs') return 'if-absent'
  if (scheme !== undefined && /^s3[an]?$/.test(scheme)) return 'always'
  return { unknown: `a hadoop catalog needs a store that renames files at once: is warehouse=${values.warehouse} one?` }
}

/** In the question rows are only inserted while the command runs: of conflicting deletions both levels take notice. */
const serializable = (command: 'delete' | 'update' | 'merge'): SystemPromise<typeof settings> => ({
  name: `serializable-${command}`,
  text: `${command.toUpperCase()} and concurrent inserts appear to run one after the other`,
  settings: [`write.${command}.isolation-level`],
  question: (values) =>
    asked(
      'serializable',
      values[`write.${command}.isolation-level`] === 'serializable' ? configs.deletion : configs['write-serializable'],
    ),
})

export const iceberg = system({
  name: 'iceberg',
  title: 'Apache Iceberg',
  versions: { oldest: '1.0', newest: '1.11' },
  settings,
  files: 'the properties of a catalog, also as spark-defaults.conf has them, and those of tables',
  typical: /^(write\.|commit\.|format-version$|io-impl$)/,
  typicalValue: /^org\.apache\.iceberg\./,
  read: catalogIn,
  assumes: ['the server of a rest catalog replaces the version of a table at once', 'all writers have these settings'],
  promises: [
    {
      name: 'no-loss',
      text: 'no acknowledged commit is lost when several writers change a table',
      settings: ['type', 'warehouse', 'lock-impl', 'engine.hive.lock-enabled'],
      question: (values) => {
        const puts = swapOf(values)
        return typeof puts === 'object'
          ? puts.unknown
          : asked('an acknowledged commit stays in the log', { ...configs.appends, puts })
      },
    },
    {
      name: 'appends-commit',
      text: 'of three writers that append at the same time none fails',
      settings: ['commit.retry.num-retries'],
      question: (values) =>
        asked('a transaction that reads nothing never fails', {
          ...configs.appends,
          clients: [1, 2, 3].map((value) => [[['append', 'jan', value]]]),
          commitRetries: Math.min(values['commit.retry.num-retries'], 2),
        }),
    },
    serializable('delete'),
    serializable('update'),
    serializable('merge'),
  ],
})
