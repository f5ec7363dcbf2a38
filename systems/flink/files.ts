/** The files in which people keep Flink's settings, and which of its old and new names count in a version. */
import { propertiesIn } from '../files/properties.js'
import { documentsIn, isYamlOrJson, type YamlLeaf } from '../files/yaml.js'
import { isSince } from '../setting.js'
import type { SettingLine } from '../system.js'
import { isSql, sqlIn } from './sql.js'

/** The names that came with 1.20, each with the one before. */
const RENAMED = new Map([
  ['execution.checkpointing.dir', 'state.checkpoints.dir'],
  ['execution.checkpointing.storage', 'state.checkpoint-storage'],
])

/** What a job sets wins over the cluster's file. */
const JOB_RANK = 10

export const flinkIn = (text: string, file: string, version: string): readonly SettingLine[] =>
  entriesIn(text, file, version).map((entry) => inVersion(entry, version))

function entriesIn(text: string, file: string, version: string): readonly SettingLine[] {
  if (/flink-conf\.yaml$/.test(file)) {
    const remark = 'since 2.0 Flink reads config.yaml only: this file is judged as if it had been migrated'
    return [...(isSince(version, '2.0') ? [{ name: '', text: '', line: 1, remark }] : []), ...flatIn(text)]
  }
  if (isYamlOrJson(text, file))
    return documentsIn(text, file, 'settings')
      .flat()
      .flatMap((leaf) => ofLeaf(leaf, version))
  if (isSql(text, file)) return sqlIn(text, file).map((entry) => ({ ...entry, rank: JOB_RANK }))
  // Nested keys, in a file whose name does not say that it is YAML.
  if (/^[\w.-]+:[ \t]*\n\s+[\w#]/m.test(text)) return entriesIn(text, `${file}.yaml`, version)
  return propertiesIn(text).map((entry) => ({ ...entry, name: unquoted(entry.name), text: unquoted(entry.text) }))
}

const unquoted = (text: string): string => text.replace(/\s+#.*/, '').replace(/^(["'])(.*)\1,?$/, '$2')

/** `flink-conf.yaml` is not YAML: Flink splits each line at the first colon and space, and ignores lines that have none. */
const flatIn = (text: string): SettingLine[] =>
  text.split('\n').flatMap((written, i): SettingLine[] => {
    const content = written.replace(/#.*/, '').trim()
    if (content === '') return []
    const [, name, value] = /^(.+?): (.*)$/.exec(content) ?? []
    if (name !== undefined) return [{ name: name.trim(), text: unquoted(value!.trim()), line: i + 1 }]
    const [key] = content.split(/[\s:=]/)
    return [
      {
        name: key!,
        text: '',
        line: i + 1,
        remark: `Flink ignores the line of ${key}: it expects 'key: value' on one line`,
      },
    ]
  })

/** Compose files and Kubernetes resources hold Flink's settings somewhere inside. */
function ofLeaf({ path, text, line }: YamlLeaf, version: string): readonly SettingLine[] {
  const last = path.at(-1)!
  const moved = (entries: readonly SettingLine[]) =>
    entries.map((entry) => ({ ...entry, line: line + entry.line - (text.startsWith('\n') ? 1 : 0) }))
  if (last === 'FLINK_PROPERTIES') return moved(flatIn(text))
  if (last === 'flink-conf.yaml' || last === 'config.yaml') return moved(entriesIn(text, last, version))
  if (/^KAFKA_(CFG_)?TRANSACTION_MAX_TIMEOUT_MS$/.test(last))
    return [{ name: 'transaction.max.timeout.ms', text, line }]
  const inside = path.indexOf('flinkConfiguration') + 1
  if (inside === 0 && /^(services|spec|metadata|apiVersion|kind)$/.test(path[0]!)) return []
  return [{ name: path.slice(inside).join('.'), text, line }]
}

/** A new name wins over the old one, but the Kafka connector prefers its old `sink.semantic`. */
function inVersion(entry: SettingLine, version: string): SettingLine {
  const { name, rank = 0 } = entry
  const old = RENAMED.get(name)
  if (old !== undefined && !isSince(version, '1.20'))
    return { ...entry, remark: `${name} has no effect in ${version}: before 1.20 it is called ${old}` }
  return old !== undefined || name === 'sink.semantic' ? { ...entry, rank: rank + 1 } : entry
}
