/** Writes changed settings in the syntax of the audited files. */
import { quoteShellWord } from '../../../kernel/base/index.js'
import type { SettingValue } from '../setting.js'
import type { AuditSubject, SettingSpelling, SettingSyntax } from '../subject.js'
import type { AdviceStep, SettingEntry } from './steps.js'

/** How one component (a server, a producer) is configured. */
export interface ConfigDialect {
  /** Where a setting goes if no audited file is suitable, such as `postgresql.conf`. */
  readonly fallbackFile: string
  /** Matches the paths of files in the component's own syntax. */
  readonly files?: RegExp
  /** Settings of the same component. A new setting is written next to one of them, in the same style. */
  readonly siblings?: readonly string[]
  /** Formats a line of the component's own file. Default: `key=value`. */
  readonly native?: (key: string, value: SettingValue) => string
  /** Returns the section, such as `[mysqld]`, under which a new line belongs, if any. */
  readonly sectionOf?: (line: string) => string | undefined
  /** Returns command-line arguments. Default: `--key=value`. */
  readonly flag?: (key: string, value: SettingValue) => string[]
  /** Maps a setting to the key that the component reads. Default: its name. */
  readonly key?: (name: string) => string
  /** True if every key can be given as an environment variable with a common prefix. */
  readonly mapsEnvironment?: boolean
}

/** Returns one step per replaced line, and one per place that gets new lines. */
export function planEdits(
  subject: AuditSubject,
  entries: readonly SettingEntry[],
  dialect: ConfigDialect,
): AdviceStep[] {
  const steps = new Map<string, AdviceStep>()
  for (const entry of entries) {
    const step = replaceSetting(subject, entry, dialect) ?? addSetting(subject, entry, dialect)
    steps.set(step.text, { ...step, lines: [...(steps.get(step.text)?.lines ?? []), ...step.lines] })
  }
  return [...steps.values()]
}

const isEditable = (spelling: SettingSpelling | undefined): spelling is SettingSpelling =>
  spelling !== undefined && spelling.syntax !== 'output' && spelling.syntax !== 'sql'

function replaceSetting(
  { setup }: AuditSubject,
  [name, value]: SettingEntry,
  dialect: ConfigDialect,
): AdviceStep | undefined {
  const spelling = setup.spellings[name]
  if (!isEditable(spelling) || spelling.isDerived) return undefined
  const { file, line, written, syntax } = spelling
  const lines = formatSetting(syntax, written, value, dialect)
  return { kind: 'edit', text: `In ${file}:${line}, change the setting to`, lines, file, line }
}

function addSetting(
  { setup, files, platform }: AuditSubject,
  [name, value]: SettingEntry,
  dialect: ConfigDialect,
): AdviceStep {
  const key = dialect.key?.(name) ?? name
  const source = setup.spellings[name]
  const action = (line?: string): string => {
    if (isEditable(source)) return `override ${source.written} (${source.file}:${source.line}) with`
    const section = line === undefined ? undefined : dialect.sectionOf?.(line)
    return section === undefined ? 'add' : `add under ${section}`
  }
  for (const sibling of dialect.siblings ?? []) {
    const spelling = setup.spellings[sibling]
    if (!isEditable(spelling)) continue
    const imitated = imitateKey(key, dialect.key?.(sibling) ?? sibling, spelling, dialect)
    if (imitated === undefined) continue
    const { file, line, syntax } = spelling
    const lines = formatSetting(syntax, imitated, value, dialect)
    return { kind: 'edit', text: `In ${file}, next to the setting on line ${line}, ${action(lines[0])}`, lines, file }
  }
  const lines = formatSetting('conf', key, value, dialect)
  const candidates = files.filter(
    (each) =>
      dialect.files?.test(each) &&
      Object.values(setup.spellings).every((spelling) => spelling.file !== each || isEditable(spelling)),
  )
  const [file] = candidates
  if (file !== undefined && candidates.length === 1)
    return { kind: 'edit', text: `In ${file}, ${action(lines[0])}`, lines, file }
  if (platform === 'rds')
    return {
      kind: 'edit',
      text: `In the parameter group, ${action()}`,
      lines: formatSetting('terraform', key, value, dialect),
    }
  if (dialect.flag !== undefined && ['compose', 'dockerfile', 'kubernetes'].includes(platform ?? ''))
    return {
      kind: 'edit',
      text: `In the arguments of the container's server command, ${action()}`,
      lines: formatSetting('flag', key, value, dialect),
    }
  return { kind: 'edit', text: `In ${dialect.fallbackFile}, ${action(lines[0])}`, lines }
}

export const toEnvironmentName = (key: string): string => key.toUpperCase().replace(/[.-]/g, '_')

/** Spells `key` like its sibling. Returns undefined if the sibling's spelling follows no general rule, as with a chart's switch. */
function imitateKey(
  key: string,
  sibling: string,
  { written, syntax, isDerived }: SettingSpelling,
  dialect: ConfigDialect,
): string | undefined {
  if (syntax === 'flag' && !written.includes('.')) return key
  if (isDerived) return undefined
  if (written.endsWith(sibling)) return written.slice(0, -sibling.length) + key
  if (dialect.mapsEnvironment && written.endsWith(toEnvironmentName(sibling)))
    return written.slice(0, -sibling.length) + toEnvironmentName(key)
  return syntax === 'conf' || syntax === 'uri' ? key : undefined
}

/** Quotes strings that YAML would read as another type (`on`, `1`) or as syntax (`*`). */
const formatYamlValue = (value: SettingValue): string =>
  typeof value !== 'string' || /^(?!(?:on|off|yes|no|y|n|true|false|null)$)[a-z][\w.-]*$/i.test(value)
    ? String(value)
    : JSON.stringify(value)

function formatSetting(syntax: SettingSyntax, key: string, value: SettingValue, dialect: ConfigDialect): string[] {
  const quoted = JSON.stringify(String(value))
  switch (syntax) {
    case 'properties':
    case 'env':
      return [`${key}=${value}`]
    case 'uri':
      return [`${key}=${encodeURIComponent(value)}`]
    case 'yaml':
      // Environment variables must be strings.
      return [`${key}: ${key === key.toUpperCase() ? quoted : formatYamlValue(value)}`]
    case 'name-value':
      return [`- name: ${key}`, `  value: ${quoted}`]
    case 'json':
      return [`${JSON.stringify(key)}: ${JSON.stringify(value)}`]
    case 'toml':
      return [`${key.includes('.') ? JSON.stringify(key) : key} = ${JSON.stringify(value)}`]
    case 'hocon':
      return [`${key} = ${JSON.stringify(value)}`]
    case 'terraform':
      return key.includes('.')
        ? [`${JSON.stringify(key)} = ${quoted}`]
        : ['parameter {', `  name  = ${JSON.stringify(key)}`, `  value = ${quoted}`, '}']
    case 'flag': {
      const bare = key.replace(/^-+/, '')
      return [(dialect.flag?.(bare, value) ?? [`--${bare}=${value}`]).map(quoteShellWord).join(' ')]
    }
    default:
      return [dialect.native?.(key, value) ?? `${key}=${value}`]
  }
}
