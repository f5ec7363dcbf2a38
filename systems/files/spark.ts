/** Spark properties: `spark-defaults.conf`, options of `spark-submit`, SQL, JSON, and what `SET` or `SHOW TBLPROPERTIES` prints. */
import type { SettingLine } from '../system.js'
import { propertiesIn } from './properties.js'

const COMMENT = /^\s*(#|--\s|\/\/)/
/** Forms in which a line may have several settings among other text. */
const FORMS: readonly RegExp[] = [
  // |spark.name|value|
  /^\s*\|\s*(?!key\s*\|)(?<name>[\w.-]+)\s*\|\s*(?<value>.*?)\s*\|\s*$/g,
  // --conf "spark.name=value"
  /--conf[\s=]+["']?(?<name>[\w.-]+)=["']?(?<value>[^\s"']*)/g,
  // 'name' = 'value' of TBLPROPERTIES (…), "name": "value" of JSON
  /["'](?<name>[\w.-]+)["']\s*[=:]\s*["']?(?<value>[^\s"',;(){}[]+)/g,
  // TBLPROPERTIES (delta.name = 'value'), SET spark.name = value;
  /(?:[(,]|^\s*SET\s|^)\s*(?<name>\w+\.[\w.-]+)\s*=\s*["']?(?<value>[^\s"',;)]+)/gi,
  // .config("spark.name", "value")
  /\.(?:config|set)\(\s*["'](?<name>[\w.-]+)["']\s*,\s*["']?(?<value>[^\s"')]+)/g,
]
/** A line that no file of properties has. */
const NOT_PROPERTIES = /^\s*([|{"']|SET\s)|--conf[\s=]|\bTBLPROPERTIES\b|\.(config|set)\(/i

export function sparkPropertiesIn(text: string): readonly SettingLine[] {
  const rows = text.split('\n').map((row) => (COMMENT.test(row) ? '' : row))
  if (!rows.some((row) => NOT_PROPERTIES.test(row))) return propertiesIn(text)
  return rows.flatMap((row, i) =>
    FORMS.flatMap((form) => [...row.matchAll(form)]).map(({ groups }) => ({
      name: groups!.name!,
      text: groups!.value!,
      line: i + 1,
    })),
  )
}
