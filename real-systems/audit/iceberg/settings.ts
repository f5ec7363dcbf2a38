/** Apache Iceberg settings that affect a promise. */

import { listText } from '../../../kernel/base/index.js'
import {
  className,
  enumSetting,
  location,
  type Setting,
  type Settings,
  type SettingType,
  trueOrFalse,
  type ValuesOf,
  wholeNumber,
} from '../setting.js'

const DOCUMENTATION = 'https://iceberg.apache.org/docs/latest'
const CATALOGS = ['hive', 'hadoop', 'rest', 'glue', 'jdbc', 'nessie', 'bigquery'] as const

/** A catalog name, or a class as in `catalog-impl`: `org.apache.iceberg.aws.glue.GlueCatalog`. */
const catalogType: SettingType<string> = {
  expected: `${listText(CATALOGS, 'or')}, or the name of a class`,
  read: (text) => {
    const known = CATALOGS.find((name) => name === text.toLowerCase() || text.endsWith(`.${name}.${classOf(name)}`))
    return known ?? (text.includes('.') ? className.read(text) : undefined)
  },
}
const classOf = (name: string): string =>
  ({ rest: 'RESTCatalog', bigquery: 'BigQueryMetastoreCatalog' })[name] ??
  `${name[0]!.toUpperCase()}${name.slice(1)}Catalog`

const isolationOf = (command: string): Setting<'serializable' | 'snapshot'> => ({
  about: `whether ${command} conflicts with concurrent inserts into the data that it read`,
  kind: enumSetting(['serializable', 'snapshot']),
  defaults: [['1.0', 'serializable']],
  proposed: ['serializable'],
  source: `${DOCUMENTATION}/configuration/#write-properties`,
})

export const icebergSettings = {
  type: {
    about: 'the catalog that stores the current version of each table',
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
    about: 'the lock manager of a hadoop catalog, for stores without atomic renames',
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

export type IcebergValues = ValuesOf<typeof icebergSettings>
