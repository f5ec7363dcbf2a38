/** The contract between the shared reading layer and the reader of each system. */

import { redactUrl } from '../../../runner/platform/index.js'
import type { DeployedServer, ServerProfile } from '../deploy/server.js'
import type { ConfigUnit } from '../deploy/unit.js'
import { type ConfigEntry, renameEntry, squashName } from '../files/entry.js'
import type { ConfigFileSet } from '../files/file-set.js'
import type { ShellWord } from '../files/shell.js'
import type { ConfigText } from '../files/text.js'
import { selectText } from '../files/tree.js'
import type { Settings } from '../setting.js'
import type { DeploymentPlatform, SettingLocation, SubjectScope } from '../subject.js'

/**
 * A subject combines one `server`, its `overlay`s (such as ALTER SYSTEM), one `data` part (topic, table, sink) and one
 * `client`, or a pair of `producer` and `consumer`. An `ignored` part is understood but affects no subject.
 */
export type PartRole = 'server' | 'overlay' | 'data' | 'client' | 'producer' | 'consumer' | 'ignored'

export interface StatedVersion extends ShellWord {
  /** The major version, if only that is stated. Any of its releases may then be running. */
  readonly series?: string | undefined
}

/** The settings of one server, topic, table or client. */
export interface ConfigPart extends SettingLocation {
  readonly role: PartRole
  readonly entries: readonly ConfigEntry[]
  /** Absent for a plain server file, which may be layered with other files. */
  readonly scope?: SubjectScope | undefined
  /** Server files with different ids, such as `server_id`, are never layered. */
  readonly id?: string | undefined
  /** Name of the server that the part belongs to, if stated. */
  readonly parent?: string | undefined
  readonly namespace?: string | undefined
  readonly platform?: DeploymentPlatform | undefined
  readonly version?: StatedVersion | undefined
  /** Limits on the version that follow from the configuration. They count only if no version is stated. */
  readonly versionRange?: { readonly from?: string; readonly to?: string } | undefined
  /** Earlier versions may start with this configuration, but one of its settings has no effect in them. */
  readonly effectiveFrom?: string | undefined
  /** Product and version, if the server is judged as another product. */
  readonly title?: string
  /** Number of servers that the part describes, if known. */
  readonly replicas?: number | undefined
  readonly controllers?: readonly ConfigPart[]
  /** The server follows another one. */
  readonly isReplica?: boolean
  /** The unchanged part of the replica that this overlay stands for. */
  readonly demoted?: ConfigPart
  /** The part amends another with the same scope, as ALTER TABLE does. */
  readonly isAmendment?: boolean
  /** The part is a special case, so the server is also audited without it. */
  readonly isSpecialCase?: boolean
  /** The part, such as a bare connection string, is too little evidence to report its system beside others. */
  readonly isIncidental?: boolean
}

export interface ReadContext {
  readonly files: ConfigFileSet
  /** The file is expected to belong to this system, although nothing in it identifies the system. */
  readonly isForced: boolean
}

export interface SystemReader {
  readonly profile?: ServerProfile
  readonly readServer?: (server: DeployedServer, files: ConfigFileSet) => ConfigPart[]
  /** Names of the files that can define a server. Default: any. */
  readonly serverFile?: RegExp
  /** Reads a unit that is not a deployed server. Returns nothing if it belongs to another system. */
  readonly readUnit: (unit: ConfigUnit, context: ReadContext) => ConfigPart[]
  /** Reads settings that may occur in a file of any format, such as connection strings. */
  readonly scanFile?: (source: ConfigText) => ConfigPart[]
  /** Resolves relations between parts once all files are read. */
  readonly link?: (parts: readonly ConfigPart[], files: ConfigFileSet) => readonly ConfigPart[]
  /** Returns additional entries that depend on a subject as a whole. */
  readonly complete?: (entries: readonly ConfigEntry[], parts: readonly ConfigPart[]) => ConfigEntry[]
  /** Settings that a server's configuration cannot contain. */
  readonly clientSettings?: RegExp
  /** Further spellings to look for in unread text, each with the setting that it affects. */
  readonly spellings?: Readonly<Record<string, string>>
  /** Dotted names that end like a relevant setting but mean something else. */
  readonly unrelated?: RegExp
  /** The way forward when a file is not understood. */
  readonly hint: string
}

export const createPart = (
  { file, line }: SettingLocation,
  role: PartRole,
  entries: readonly ConfigEntry[],
  rest: Partial<ConfigPart> = {},
): ConfigPart => ({ file, line, role, entries, ...rest })

export const nameServer = ({ file, scope }: ConfigPart): string =>
  scope === undefined || scope.name === file ? file : `${file}#${redactUrl(scope.name)}`

export const addEntries = (part: ConfigPart, entries: readonly ConfigEntry[]): ConfigPart => ({
  ...part,
  entries: [...part.entries, ...entries],
})

export const createServerPart = (
  server: DeployedServer,
  entries: readonly ConfigEntry[],
  rest: Partial<ConfigPart> = {},
): ConfigPart =>
  createPart(server, 'server', [...server.notes, ...entries], {
    scope: { kind: 'server', name: server.name },
    platform: server.platform,
    replicas: server.replicas,
    namespace: selectText(server.resource, 'metadata.namespace'),
    ...rest,
  })

/** Extracts the version from a tag. `latestMinor` resolves tags that name only a major version. */
export function parseVersionTag(
  tag: ShellWord | undefined,
  latestMinor: Readonly<Record<string, string>> = {},
): StatedVersion | undefined {
  const version = /^(?:v|(?:aurora-)?(?:mysql|postgres(?:ql)?|redis|valkey)_?)?(\d{1,2}(?:[._]\d+){0,2})(?![\da-z])/i
    .exec(tag?.text ?? '')?.[1]
    ?.replaceAll('_', '.')
  // A tag such as v14 counts builds of the image.
  return version === undefined || /^v\d+$/.test(tag!.text)
    ? undefined
    : { ...tag!, text: latestMinor[version] ?? version, ...(/^\d+$/.test(version) && { series: version }) }
}

export const indexSettingNames = (settings: Settings): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(settings).flatMap(([name, { aliases = [] }]) => [name, ...aliases].map((each) => [each, name])),
  )

/** Returns a function that keeps the entries whose key, in any case and with any separators, is one of `names`. */
export function createKeyMatcher(
  names: Iterable<string>,
  prefix = /^/,
): (entries: readonly ConfigEntry[]) => ConfigEntry[] {
  const bySquashed = new Map([...names].map((name) => [squashName(name), name]))
  return (entries) =>
    markAmbiguous(
      entries.flatMap((entry) => {
        const name = bySquashed.get(squashName(entry.written ?? entry.name).replace(prefix, ''))
        return name === undefined ? [] : [renameEntry(entry, name)]
      }),
    )
}

/** Keys found in different sections of a document have no known order, so conflicting values leave the setting unknown. */
export const markAmbiguous = (entries: readonly ConfigEntry[]): ConfigEntry[] =>
  [...Map.groupBy(entries, ({ name, rank = 0 }) => `${rank} ${name}`).values()].flatMap((group) =>
    new Set(group.map(({ text }) => text)).size === 1
      ? group
      : group.map((entry) => ({
          ...entry,
          unknown: `${entry.name} has different values in several sections: choose one with --assume`,
        })),
  )
