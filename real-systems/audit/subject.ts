/** The result of reading configuration files: the subjects to audit, each with its effective settings and their origins. */
import type { OPERATORS } from './deploy/known-operators.js'
import type { SettingValue } from './setting.js'
import type { AnySystem } from './system.js'

export type SettingSyntax =
  /** `name=value`: Java properties, librdkafka. */
  | 'properties'
  /** `NAME=value`: `.env`, Dockerfile `ENV`, a Compose list. */
  | 'env'
  /** `name: value`, including a Compose `environment` mapping. */
  | 'yaml'
  /** `- name: NAME` followed by `value: "…"`: a Kubernetes `env` item. */
  | 'name-value'
  | 'json'
  | 'toml'
  | 'hocon'
  /** A command-line argument: `--name=value`, `-c name=value`, `--name value` or `--conf name=value`. */
  | 'flag'
  /** The system's own file: postgresql.conf, my.cnf, redis.conf, spark-defaults.conf. */
  | 'conf'
  /** SQL or CQL, or a file that the server writes for it (postgresql.auto.conf, mysqld-auto.cnf). */
  | 'sql'
  /** A Terraform attribute, or a block with `name` and `value`. */
  | 'terraform'
  /** An option of a connection string. */
  | 'uri'
  /** Output of a running server, such as SHOW ALL. There is no file to edit. */
  | 'output'

/** The product that manages the server or wraps the client. It determines how a change must be applied. */
export type DeploymentPlatform =
  | 'compose'
  | 'dockerfile'
  | 'kubernetes'
  | 'helm'
  | (typeof OPERATORS)[number][0]
  | 'patroni'
  | 'spring'
  | 'terraform'
  | 'rds'
  | 'msk'

export interface SettingLocation {
  readonly file: string
  readonly line: number
}

/** `default`: not set anywhere. `assumed`: given on the command line. */
export type SettingOrigin = 'default' | 'assumed' | SettingLocation

export interface SettingSpelling extends SettingLocation {
  /** The key as written, such as `KAFKA_CFG_MIN_INSYNC_REPLICAS`. In nested YAML, the innermost key. */
  readonly written: string
  readonly syntax: SettingSyntax
  readonly platform?: DeploymentPlatform
  /** True if the value was computed from this key (another unit, a switch of a chart), so a new value cannot be substituted. */
  readonly isDerived?: boolean
}

export interface Setup {
  readonly system: AnySystem
  readonly version: string
  /** Effective value of every setting. URLs carry no credentials. */
  readonly values: Readonly<Record<string, SettingValue>>
  readonly origins: Readonly<Record<string, SettingOrigin>>
  /** Spelling of each setting that a file sets. */
  readonly spellings: Readonly<Record<string, SettingSpelling>>
  /** Owner of each default that is not the system's own, such as `librdkafka` or `Amazon MSK`. */
  readonly defaultSources: Readonly<Record<string, string>>
  /** Warnings about the files: overridden values, probable typos. */
  readonly remarks: readonly string[]
  /** Names of the settings in the files that no promise depends on. */
  readonly others: readonly string[]
}

/** One part of a subject's identity, such as topic `orders`. */
export interface SubjectScope {
  readonly kind: 'server' | 'topic' | 'keyspace' | 'table' | 'catalog' | 'client' | 'sink' | 'master' | 'script'
  readonly name: string
}

/** A configuration that gets its own verdicts: a server, combined with at most one topic or table and one client. */
export interface AuditSubject {
  readonly setup: Setup
  /** `named`: on the command line. `newest`: not stated, so the newest plausible one. Otherwise the line that states it. */
  readonly versionSource: 'named' | 'newest' | SettingLocation
  /** The same files as other plausible versions read them, oldest first. A verdict must hold for these too. */
  readonly alternatives: readonly VersionedSettings[]
  /** For example `topic orders, client billing`. Unique within a system; may be empty for its only subject. */
  readonly label: string
  readonly scopes: readonly SubjectScope[]
  /** Product and version, such as `MariaDB 10.11`. */
  readonly title: string
  /** The server as `file#name`, or just its file. Absent if the files describe none. */
  readonly server?: string
  /** Servers that decide for this one. A promise holds here only if it holds for them. */
  readonly controllers?: readonly string[] | undefined
  /** Platform of the server, if known. */
  readonly platform?: DeploymentPlatform
  /** Files that contributed to this subject. */
  readonly files: readonly string[]
  /** By promise name: reasons why it cannot be decided. Promises without a reason are absent. */
  readonly undecided: Readonly<Record<string, readonly string[]>>
  /** By promise name: unmodelled causes of loss, such as a volatile disk. They rule out a pass, but not a violation. */
  readonly hazards: Readonly<Record<string, readonly string[]>>
  /** By promise name: why it is checked only on request, as for a replica that is not there. */
  readonly omissions: Readonly<Record<string, readonly string[]>>
  /** By promise name: assumptions made while reading, in addition to the system's own. */
  readonly assumptions: Readonly<Record<string, readonly string[]>>
}

export interface VersionedSettings extends Pick<AuditSubject, 'setup' | 'undecided' | 'hazards'> {
  /** This version silently ignores a stated setting. It can prevent a pass, but does not excuse a violation. */
  readonly ignoresSetting?: boolean
}

/** A file in an audited folder that contributed to no subject. */
export interface SkippedFile {
  readonly file: string
  readonly reason: string
  /** The file might have held settings. */
  readonly isUnreadable?: boolean
}
