/** The common output of all readers: an assignment, or a note about a line. */
import type { DeploymentPlatform, SettingLocation, SettingSyntax } from '../subject.js'

export interface SettingLine {
  /** Empty for a note. `*` stands for every server setting. */
  readonly name: string
  readonly text: string
  readonly line: number
  /** The key as written, if it differs from `name`. */
  readonly written?: string
  readonly syntax?: SettingSyntax
  readonly platform?: DeploymentPlatform
  /** Precedence: the highest rank wins, then the last entry. Default: 0. */
  readonly rank?: number
  readonly isDerived?: boolean
  /** A running server reported the setting, so its version has it. */
  readonly isReported?: boolean
  /** The line is understood and has no effect, such as an option in `[client]`. */
  readonly isIgnored?: boolean
  /** The product whose default this value is. */
  readonly defaultOf?: string
  /** The option group, if only some servers read it. */
  readonly group?: string
  readonly appliesIn?: (version: string) => boolean
  /** Reason why the value is unknown. An entry with higher precedence makes it known again. */
  readonly unknown?: string
  /** A warning. The entry sets nothing. */
  readonly remark?: string
  readonly assumption?: string
  /** Reason why the models do not cover this deployment. */
  readonly unsupported?: string
  /** A condition outside the models that can only cause more losses. It makes a pass undecided and leaves a violation standing. */
  readonly hazard?: string
  /** Replaces `hazard` if the version is not known, because that names a directory of one version. */
  readonly hazardInAnyVersion?: string
  /** Reason to check a promise only on request. */
  readonly omission?: string
  /** Promises that `assumption`, `unsupported`, `hazard` or `omission` concerns. Default: all. */
  readonly promises?: readonly string[] | undefined
}

export interface ConfigEntry extends SettingLine, SettingLocation {}

/** Ranks shared by all systems. Configuration files have rank 0. */
export const PRECEDENCE = {
  default: -100,
  env: 3,
  flag: 6,
  runtime: 10,
  client: 40,
  unread: 900,
  assumed: 1000,
} as const

export const formatSettingLocation = ({ file, line }: SettingLocation): string => `(${file}:${line})`

/** Lower case without separators, so that `minInsyncReplicas` equals `MIN_INSYNC_REPLICAS`. */
export const squashName = (name: string): string => name.toLowerCase().replace(/[^a-z0-9]/g, '')

/** Lower-case words joined by dots. */
export const toDottedName = (name: string): string =>
  name
    .replace(/([a-z0-9])([A-Z])/g, '$1.$2')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '.')
    .replace(/^\.|\.$/g, '')

export const isEnabledText = (text = ''): boolean => /^(true|yes|on|1)$/i.test(text)

export const renameEntry = <E extends SettingLine>(entry: E, name: string): E => ({
  ...entry,
  name,
  written: entry.written ?? entry.name,
})

export const deriveEntry = (entry: ConfigEntry, name: string, value: string | number): ConfigEntry => ({
  ...renameEntry(entry, name),
  text: String(value),
  isDerived: true,
})

export const ignoreEntry = (entry: ConfigEntry): ConfigEntry => ({ ...entry, isIgnored: true })

export const withRank = (entries: readonly ConfigEntry[], rank: number): ConfigEntry[] =>
  entries.map((entry) => ({ ...entry, rank }))

export const noteAt = ({ file, line }: SettingLocation, note: Partial<SettingLine>): ConfigEntry => ({
  name: '',
  text: '',
  file,
  line,
  ...note,
})

export const productDefaults = (
  location: SettingLocation,
  defaultOf: string,
  values: Readonly<Record<string, string | number | boolean>>,
): ConfigEntry[] =>
  Object.entries(values).map(([name, value]) =>
    noteAt(location, { name, text: String(value), defaultOf, rank: PRECEDENCE.default }),
  )

/** Returns the entry that takes effect for a setting, which may have several names. */
export const findEffective = (entries: readonly ConfigEntry[], ...names: string[]): ConfigEntry | undefined =>
  sortByRank(entries.filter(({ name, isIgnored, remark }) => names.includes(name) && !isIgnored && !remark)).at(-1)

export const sortByRank = (entries: readonly ConfigEntry[]): ConfigEntry[] =>
  entries.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
