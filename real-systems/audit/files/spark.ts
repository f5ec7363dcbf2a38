/** Spark and table properties: `spark-defaults.conf`, `--conf`, session builders, SQL, and the output of `SET`. */
import type { SettingSyntax } from '../subject.js'
import type { SettingLine } from './entry.js'
import { parseProperties } from './properties.js'
import { createLineIndex, stripCommentLines } from './text.js'

/** Forms in which a line may have several settings among other text. */
const FORMS: readonly (readonly [SettingSyntax, RegExp])[] = [
  ['output', /^\s*\|\s*(?!key\s*\|)(?<name>[\w.-]+)\s*\|(?<value>[^|]*)\|\s*$/g],
  ['flag', /--conf[\s=]+["']?(?<name>[\w.${}-]+)["']?=["']?(?<value>[^\s"']*)/g],
  ['json', /["'](?<name>[\w.{}-]+)["']\s*:\s*f?(?:["'](?<value>[^"']*)|(?<bare>[\w.]+))/g],
  ['sql', /["'](?<name>[\w.-]+)["']\s*=\s*(?:["'](?<value>[^"']*)|(?<bare>[\w.]+))/g],
  ['sql', /(?:[(,]|\bSET\s|^)\s*(?<name>\w+\.[\w.-]+)\s*=\s*["']?(?<value>[^\s"',;)]+)/gi],
  ['conf', /^\s*(?<name>spark\.[\w.-]+)[ \t]+(?<value>[^\s=]\S*)/g],
]
const BUILDER = /\(\s*[fs]?["'](?<name>spark\.[\w.${}-]+)["']\s*,\s*[fs]?(?:["'](?<value>[^"'\n]*)|(?<bare>[\w.]+))/g
const NOT_PROPERTIES =
  /^[ \t]*([|{"']|SET\s)|--conf[\s=]|\b(TBLPROPERTIES|CREATE\s+CATALOG)\b|\.(config|set|setAll)\(/im

/** An unquoted value in source code is a variable, unless it is a literal. */
const toSetting = (
  { name, value, bare = '' }: Record<string, string>,
  syntax: SettingSyntax,
  line: number,
): SettingLine => ({
  name: name!,
  text: value?.trim().replace(/^\{/, '${') ?? (/^(\d+|true|false)$/i.test(bare) ? bare : '$VARIABLE'),
  line,
  syntax,
})

export function parseSparkProperties(written: string): readonly SettingLine[] {
  const text = stripCommentLines(written)
  if (!NOT_PROPERTIES.test(text)) return parseProperties(text)
  const lineAt = createLineIndex(text)
  return [
    ...text
      .split('\n')
      .flatMap((row, i) =>
        FORMS.flatMap(([syntax, form]) =>
          [...row.matchAll(form)].map(({ groups }) => toSetting(groups!, syntax, i + 1)),
        ),
      ),
    ...[...text.matchAll(BUILDER)].map(({ 0: all, groups, index }) =>
      toSetting(groups!, 'properties', lineAt(index + all.indexOf('spark.'))),
    ),
  ]
}
