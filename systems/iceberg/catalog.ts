/** The properties of one catalog among those of Spark: `spark.sql.catalog.prod.type` is the `type` of the catalog `prod`. */
import { sparkPropertiesIn } from '../files/spark.js'
import type { SettingLine } from '../system.js'

const OF_CATALOG = /^spark\.sql\.catalog\.([^.]+)\.(?:table-(?:default|override)\.)?(.+)$/
const IMPLEMENTATION = /^org\.apache\.iceberg\.spark\.Spark(?:Session)?Catalog$/

/** Of several catalogs the last: the properties of the others keep their long names, on which no promise depends. */
export function catalogIn(text: string): readonly SettingLine[] {
  const entries = sparkPropertiesIn(text)
  const chosen = entries.findLast((entry) => IMPLEMENTATION.test(entry.text))?.name.split('.')[3]
  return entries.map((entry) => {
    const [, catalog, name] = OF_CATALOG.exec(entry.name) ?? []
    return name === undefined || (chosen !== undefined && catalog !== chosen) ? entry : { ...entry, name }
  })
}
