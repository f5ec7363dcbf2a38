/** Combines the parts of one system into subjects: each server with each of its topics or tables and each of its clients. */
import { noteAt } from '../files/entry.js'
import { baseNameOf, type ConfigFileSet, filterNearest, folderOf } from '../files/file-set.js'
import { INPUT_LIMITS, SettingsError } from '../files/limits.js'
import { addEntries, type ConfigPart, type PartRole } from './reader.js'

type Combination = readonly ConfigPart[]

/** A file that is equally near to servers in more folders than this, as among examples, belongs to none of them. */
const MAX_OWNERS = 5

/** Returns the parts of each subject, in ascending precedence. */
export function combineParts(all: readonly ConfigPart[], files: ConfigFileSet): Combination[] {
  const parts = applyAmendments(all, files)
  const servers = layerServerFiles(
    parts.filter(({ role }) => role === 'server'),
    files,
  )
  const heads = servers.map((layers) => layers[0]!)
  const attached = new Map([...heads, undefined].map((head): [ConfigPart | undefined, ConfigPart[]] => [head, []]))
  const rest = parts.filter(({ role }) => role !== 'server' && role !== 'ignored')
  for (const part of rest) {
    const named = heads.filter(({ scope }) => part.parent !== undefined && scope?.name === part.parent)
    const candidates = named.length > 0 ? named : heads
    const isLocal =
      part.role === 'overlay' || files.isDiscovered(part.file) || candidates.some(({ file }) => file === part.file)
    const owners = isLocal ? filterNearest(part.file, candidates) : candidates
    const isAmbiguous =
      files.isDiscovered(part.file) && new Set(owners.map(({ file }) => folderOf(file))).size > MAX_OWNERS
    for (const head of isAmbiguous || heads.length === 0 ? [undefined] : owners) attached.get(head)!.push(part)
  }
  const hasOrphans = heads.length === 0 || attached.get(undefined)!.length > 0
  return [...servers, ...(hasOrphans ? [[]] : [])].flatMap((layers) => {
    const own = attached.get(layers[0])!
    const scripts = own.filter((part) => isStrayScript(part, layers[0]?.file ?? '', files))
    const others = own.filter((part) => !scripts.includes(part))
    return [
      ...(layers.length + others.length > 0 || scripts.length === 0 ? expand(layers, others) : []),
      ...scripts.flatMap((script) =>
        expand(layers, [...others, { ...script, scope: { kind: 'script', name: script.file } }]),
      ),
    ]
  })
}

/** A script may never run, so it must not improve a verdict: the server is judged without it, and with it. */
function isStrayScript(
  { role, file, entries, isSpecialCase, demoted }: ConfigPart,
  server: string,
  files: ConfigFileSet,
): boolean {
  const isOwn = file === server || (/(auto|recovery)\.co?nf$/.test(file) && folderOf(file) === folderOf(server))
  const isStray = files.isDiscovered(file) && !isOwn && entries.some(({ text, isIgnored }) => text !== '' && !isIgnored)
  return role === 'overlay' && !demoted && (isSpecialCase || isStray)
}

function expand(server: Combination, parts: readonly ConfigPart[]): Combination[] {
  const withRole = (wanted: PartRole): ConfigPart[] => parts.filter(({ role }) => role === wanted)
  const base = [...server, ...withRole('overlay')]
  const orNone = (choices: Combination[]): Combination[] =>
    choices.length === 0 || (base.length > 0 && choices.every(([part]) => part!.isSpecialCase))
      ? [[], ...choices]
      : choices
  const data = orNone(withRole('data').map((part) => [part]))
  // Connection strings without options all behave like the default client.
  const stated = withRole('client').filter(({ isIncidental }) => !isIncidental)
  const plain = withRole('client').filter(
    ({ isIncidental }) => isIncidental && (stated.length > 0 || base.length === 0),
  )
  const clients = orNone([
    ...[...stated, ...plain].map((part) => [part]),
    ...pairClients(withRole('producer'), withRole('consumer')),
  ])
  if (data.length * clients.length > INPUT_LIMITS.subjects)
    throw new SettingsError(
      `expected at most ${INPUT_LIMITS.subjects} combinations of topic or table and client, got ${data.length * clients.length}: audit fewer files at a time`,
    )
  return data.flatMap((item) => {
    // Topics that an application creates for itself are used by that application only.
    const own = item[0]?.isSpecialCase ? clients.filter(([client]) => client?.file === item[0]!.file) : []
    return (own.length > 0 ? own : clients).map((client) => [...base, ...item, ...client])
  })
}

/** End-to-end promises depend on both sides. Their settings are disjoint, so a pair hides no value. */
function pairClients(producers: readonly ConfigPart[], consumers: readonly ConfigPart[]): Combination[] {
  if (producers.length === 0 || consumers.length === 0) return [...producers, ...consumers].map((part) => [part])
  const pairs = producers.flatMap((producer) =>
    filterNearest(producer.file, consumers).map((consumer) => [producer, consumer] as const),
  )
  const paired = new Set(pairs.map(([, consumer]) => consumer))
  const note = {
    assumption: 'this producer and this consumer belong to one application',
    promises: ['at-least-once', 'processed-once'],
  }
  return [
    ...pairs.map(([producer, consumer]) => [producer, addEntries(consumer, [noteAt(consumer, note)])]),
    ...consumers.filter((consumer) => !paired.has(consumer)).map((consumer) => [consumer]),
  ]
}

/** Layers plain files that the user named together, and the files of a `conf.d`. All other servers stay separate. */
function layerServerFiles(servers: readonly ConfigPart[], files: ConfigFileSet): ConfigPart[][] {
  const canLayer = (a: ConfigPart, b: ConfigPart): boolean => {
    if (a.platform || b.platform || baseNameOf(a.file) === baseNameOf(b.file)) return false
    if (a.id !== undefined && b.id !== undefined && a.id !== b.id) return false
    if (!files.isDiscovered(a.file) && !files.isDiscovered(b.file)) return true
    return folderOf(a.file) === folderOf(b.file) && folderOf(a.file).endsWith('.d')
  }
  const groups: ConfigPart[][] = []
  for (const server of servers) {
    const matching = groups.filter((group) => group.every((other) => canLayer(server, other)))
    for (const { group } of filterNearest(
      server.file,
      matching.map((each) => ({ file: each[0]!.file, group: each })),
    ))
      group.push(server)
    if (matching.length === 0) groups.push([server])
  }
  return groups
}

/** A file that was found in a folder may never be applied, so what it amends is also judged unchanged. */
export function applyAmendments(parts: readonly ConfigPart[], files: ConfigFileSet): ConfigPart[] {
  const unchanged = new Set<ConfigPart>()
  const result = new Map(parts.map((part) => [part, part]))
  for (const group of Map.groupBy(
    parts.filter(({ scope }) => scope),
    ({ scope }) => `${scope!.kind} ${scope!.name}`,
  ).values()) {
    const bases = group.filter(({ isAmendment }) => !isAmendment)
    for (const part of group.filter(({ isAmendment }) => isAmendment)) {
      const targets = filterNearest(
        part.file,
        bases.filter((base) => !base.isAmendment || folderOf(base.file) === folderOf(part.file)),
      )
      for (const base of targets) {
        if (part.file !== base.file && files.isDiscovered(part.file)) unchanged.add(result.get(base)!)
        result.set(base, addEntries(result.get(base)!, part.entries))
      }
      if (targets.length > 0) result.delete(part)
      else bases.push(part)
    }
  }
  return [...unchanged, ...result.values()].map((part) => ({ ...part, isAmendment: false }))
}
