/** The files of a master, its replicas and its sentinels, as settings. */
import { distance } from 'fastest-levenshtein'
import { notFollowed, remarkAt, replicasAmong } from '../files/servers.js'
import { namesIn, SettingsError } from '../setup.js'
import type { SettingLine, SettingsFile } from '../system.js'
import { type Directive, directivesIn } from './directives.js'
import { redisSettings } from './settings.js'

const KNOWN = namesIn(redisSettings)
const isOfSentinel = ({ name, words }: Directive): boolean => name === 'sentinel' && words.length > 0
const follows = ({ name, words }: Directive): boolean =>
  /^(replica|slave)of$/.test(name) && !/^(no one)?$/i.test(words.join(' '))

export function redisIn(text: string, file: string, all: readonly SettingsFile[]): readonly SettingLine[] {
  const directives = directivesIn(text, file)
  const entries = withOneSave(directives.filter((each) => !isOfSentinel(each)).map((each) => entryOf(each, file)))
  const has = (other: SettingsFile, test: (directive: Directive) => boolean) =>
    directivesIn(other.text, other.file).some(test)
  const instances = all.filter((other) => !has(other, isOfSentinel))
  if (!replicasAmong(instances, (other) => has(other, follows)).includes(file))
    return [...entries, ...sentinelEntries(directives.filter(isOfSentinel), file)]
  return [
    remarkAt(1, "read as a replica's file: its settings count once it is promoted, so audit it by itself too"),
    ...entries.map((entry) => (KNOWN.has(entry.name) ? { ...entry, name: `replica.${entry.name}` } : entry)),
  ]
}

function entryOf({ name, words, line }: Directive, file: string): SettingLine {
  const entry = { name, text: words.join(' '), line }
  if (KNOWN.has(name) && words.some((word) => word.startsWith('#')))
    throw new SettingsError(
      `expected the comment after ${name} on a line of its own: Redis reads it as part of the value, and does not start (${file}:${line})`,
    )
  if (name === 'cluster-enabled' && /^yes$/i.test(entry.text))
    return remarkAt(
      line,
      'cluster-enabled yes: Redis Cluster is not modelled, and what is said about failover is about Sentinel',
    )
  if (/^(replica|slave)-priority$/.test(name) && entry.text === '0')
    return remarkAt(line, `${name} 0: this instance is never promoted, so a failover needs another replica`)
  if (name === 'maxmemory-policy' && !/^noeviction$/i.test(entry.text))
    return remarkAt(
      line,
      `maxmemory-policy ${entry.text} deletes keys when memory is full, which is not counted as a loss`,
    )
  return name === 'include' ? notFollowed(entry) : entry
}

/** `save` lines add up, and `save ""` clears those before it. */
function withOneSave(entries: readonly SettingLine[]): SettingLine[] {
  const saves: SettingLine[] = []
  const hasPoints = (entry: SettingLine | undefined) =>
    entry !== undefined && Boolean(redisSettings.save.kind.read(entry.text))
  for (const entry of entries.filter(({ name }) => name === 'save'))
    saves.push(
      hasPoints(saves.at(-1)) && hasPoints(entry) ? { ...entry, text: `${saves.pop()!.text} ${entry.text}` } : entry,
    )
  return [...entries.filter(({ name }) => name !== 'save'), ...saves]
}

/** The quorum for the first master, and the number of sentinels if this one has written down whom it knows. */
function sentinelEntries(directives: readonly Directive[], file: string): SettingLine[] {
  const lines = directives.map(({ words: [option, master, ...rest], line }) => ({
    option: option!.toLowerCase(),
    master,
    rest,
    line,
  }))
  const audited = lines.find(({ option }) => option === 'monitor')?.master
  const peers = lines.filter(({ option, master }) => option === 'known-sentinel' && master === audited)
  const entries = lines.flatMap(({ option, master, rest, line }): SettingLine[] => {
    if (option === 'known-sentinel') return []
    if (option !== 'monitor')
      return [
        distance(option, 'monitor') <= 2
          ? remarkAt(line, `sentinel ${option} is unknown: did you mean sentinel monitor?`)
          : { name: `sentinel ${option}`, text: '', line },
      ]
    if (rest.length !== 3)
      throw new SettingsError(
        `expected sentinel monitor <name> <host> <port> <quorum>, got '${[master, ...rest].join(' ')}' (${file}:${line})`,
      )
    return [
      master === audited
        ? { name: 'quorum', text: rest[2]!, line }
        : remarkAt(line, `only ${audited} is audited: for ${master}, add --assume quorum=${rest[2]}`),
    ]
  })
  const count = new Set(peers.map(({ rest }) => rest.join(' '))).size + 1
  return peers.length === 0 ? entries : [...entries, { name: 'sentinels', text: String(count), line: peers[0]!.line }]
}
