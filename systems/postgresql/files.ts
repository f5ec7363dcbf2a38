/** The files of a primary and its standbys, and the connection URIs of their clients. */
import { confIn } from '../files/conf.js'
import { folderOf, notFollowed, remarkAt, replicasAmong } from '../files/servers.js'
import type { SettingLine, SettingsFile } from '../system.js'

/** By itself or as a variable of the environment. In a server's files it would be the value of a name in lower case. */
const URI = /^\s*(?:(?:export\s+)?[A-Z_\d]+\s*=\s*)?["']?postgres(?:ql)?:\/\//
const OF_PRIMARY = [
  'synchronous_commit',
  'synchronous_standby_names',
  'full_page_writes',
  'wal_level',
  'max_wal_senders',
]

const isAuto = (file: string): boolean => /auto\.conf$/.test(file)
const isInDataDirectory = (file: string): boolean => /(^|[/\\])(postgresql(\.auto)?|recovery)\.conf$/.test(file)
const isClient = (text: string): boolean => text.split('\n').some((line) => URI.test(line))

function followsPrimary({ text, file }: SettingsFile): boolean {
  const entries = confIn(text, file)
  const last = (wanted: string) => entries.findLast(({ name }) => name === wanted)?.text
  return last('in_hot_standby') === undefined ? Boolean(last('primary_conninfo')) : last('in_hot_standby') === 'on'
}

/** `pg_basebackup -R` marks only postgresql.auto.conf or recovery.conf, and not the postgresql.conf beside it. */
function standbyFiles(all: readonly SettingsFile[]): string[] {
  const servers = all.filter(({ text }) => !isClient(text))
  const isBeside = (a: string, b: string) =>
    a === b || (folderOf(a) === folderOf(b) && isInDataDirectory(a) && isInDataDirectory(b))
  return replicasAmong(servers, ({ file }) =>
    servers.some((other) => isBeside(file, other.file) && followsPrimary(other)),
  )
}

const parametersIn = (text: string): SettingLine[] =>
  text.split('\n').flatMap((line, i) =>
    URI.test(line)
      ? [...line.matchAll(/[?&](\w+)=([\w-]*)/g)].map(([, name, value]) => ({
          name: name!,
          text: value!,
          line: i + 1,
        }))
      : [],
  )

export function postgresqlIn(text: string, file: string, all: readonly SettingsFile[]): readonly SettingLine[] {
  if (isClient(text)) return parametersIn(text)
  // The server reads what ALTER SYSTEM has written last.
  const entries = confIn(text, file).map((entry) =>
    /^include(_dir|_if_exists)?$/.test(entry.name) ? notFollowed(entry) : { ...entry, rank: isAuto(file) ? 1 : 0 },
  )
  // postgresql.conf.sample has only comments. The name lets it be recognised all the same.
  if (entries.length === 0 && /^#wal_level\b/m.test(text))
    return [{ ...remarkAt(1, 'every setting is commented out'), name: 'wal_level' }]
  const standbys = standbyFiles(all)
  if (standbys.length === 0) return entries
  if (!standbys.includes(file)) return entries.filter(({ name }) => name !== 'hot_standby')
  return [
    remarkAt(1, "read as a standby's file, of which hot_standby and fsync count"),
    ...entries.map((entry) =>
      entry.name === 'fsync' || OF_PRIMARY.includes(entry.name) ? { ...entry, name: `standby.${entry.name}` } : entry,
    ),
  ]
}
