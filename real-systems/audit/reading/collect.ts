/** Offers the units of the input files to one system's reader, and collects the parts that it recognises. */
import { UNCLASSIFIED_TITLE } from '../deploy/main-process.js'
import { findManagedServers } from '../deploy/managed.js'
import { findDocumentServers } from '../deploy/operators.js'
import { type DeployedServer, readContainerServer, type ServerProfile } from '../deploy/server.js'
import { checkVolumes, findDataInMemory } from '../deploy/storage.js'
import { type ConfigUnit, flattenUnit } from '../deploy/unit.js'
import { type ConfigEntry, noteAt, PRECEDENCE } from '../files/entry.js'
import type { ConfigFileSet } from '../files/file-set.js'
import { catchSettingsError, SettingsError } from '../files/limits.js'
import type { ConfigText } from '../files/text.js'
import { nodeToText } from '../files/tree.js'
import { readerOf } from '../registry.js'
import type { AnySystem } from '../system.js'
import { addEntries, type ConfigPart, createServerPart, indexSettingNames, type ReadContext } from './reader.js'
import { findUnread, listKeys } from './unread.js'
import { changesOf } from './versions.js'

export interface FileReading {
  readonly system: AnySystem
  readonly source: ConfigText
  readonly parts: readonly ConfigPart[]
  readonly unit?: ConfigUnit
  /** The text belongs to the system, but is invalid. */
  readonly error?: SettingsError
}

/** Lists the keys of a unit, except those that it uses as variables: these are read where they are used. */
function listUnitKeys(unit: ConfigUnit): ConfigEntry[] {
  const variables = new Set(unit.source.text.match(/(?<=\$[{(]?)[\w.]+(-[a-z][\w.]*)*/g))
  return flattenUnit(unit).filter(({ name, text }) => text !== '' && (!variables.has(name) || text.includes(name)))
}

function readDeployed(system: AnySystem, server: DeployedServer, files: ConfigFileSet): ConfigPart[] {
  const { profile, readServer } = readerOf(system)
  const { container, pairs, args, env, texts } = server
  if (server.isOpaque) return [createServerPart(server, [], { title: container ? UNCLASSIFIED_TITLE : system.title })]
  const parts = readServer!(server, files)
  const words = args.map((word) => ({ ...word, name: '', lines: [word.line] }))
  const scripts = [...texts.filter(({ name }) => !profile!.configFile.test(name)), container?.dockerfile ?? []].flat()
  const keys = [...words, ...env.map(nodeToText), ...(container ? scripts : [])].flatMap(listKeys)
  const unread = findUnread(system, [...(container ? listUnitKeys(container) : pairs), ...keys], parts)
  return parts.flatMap((part) => {
    if (part.role !== 'server') return [part]
    const versions = [...changesOf(system), ...(part.version ? [part.version.text] : [])]
    if (container?.purpose !== 'patch')
      return [addEntries(part, [...unread, ...checkVolumes(server, part.entries, profile!, versions)])]
    // A patch shows neither the other settings nor the volumes. It matters only if it changes one of them.
    const isChanged = container.volumes.length > 0 || args.some(({ text }) => text.startsWith('-'))
    const isRelevant = [...part.entries, ...unread].some(
      ({ name, hazard, rank = 0 }) =>
        (indexSettingNames(system.settings).has(name) && rank > PRECEDENCE.default) || name === '*' || hazard,
    )
    const hazard = 'this only patches a container: pass the output of docker compose config or kustomize build'
    const notes = [noteAt(server, { hazard }), noteAt(server, { name: '*', rank: -1, unknown: hazard })]
    return isRelevant || isChanged ? [addEntries(part, [...unread, ...notes])] : []
  })
}

function findServers(
  unit: ConfigUnit,
  profile: ServerProfile | undefined,
  { files, isForced }: ReadContext,
): DeployedServer[] {
  if (profile === undefined || unit.type === 'text') return []
  if (unit.type === 'container') return [readContainerServer(unit, profile, files) ?? []].flat()
  return unit.platform === 'terraform' && unit.kind !== 'helm_release'
    ? findManagedServers(unit, profile)
    : findDocumentServers(unit, profile, isForced)
}

function readParts(system: AnySystem, unit: ConfigUnit, context: ReadContext): ConfigPart[] {
  const { profile, clientSettings, serverFile = /^/, readUnit } = readerOf(system)
  const { files } = context
  const deployed = findServers(unit, profile, context).flatMap((server) => readDeployed(system, server, files))
  if (deployed.length > 0) return deployed
  const { platform, name } = unit
  const isDiscovered = files.isDiscovered(unit.file)
  // A file in a folder defines a server only if it is in one of the system's own formats.
  const parts = readUnit(unit, context).filter(
    ({ role, entries }) =>
      role !== 'server' || !isDiscovered || serverFile.test(name) || entries.some(({ syntax }) => syntax === 'output'),
  )
  if (parts.length === 0) return []
  const unread = findUnread(system, listUnitKeys(unit), parts)
  return parts.map((part) => {
    const isServer = part.role === 'server'
    // An application's file has settings of many systems, and cannot change a server.
    const isShared = isDiscovered && !isServer && !(unit.type === 'text' && ['overlay', 'data'].includes(part.role))
    const placed = platform
      ? { platform, ...(isServer && { scope: { kind: 'server' as const, name } }), ...part }
      : part
    return addEntries(placed, [
      ...unread.filter((entry) => !isShared || clientSettings?.test(entry.name)),
      ...(isServer && profile ? findDataInMemory(part.entries, profile.durablePromises) : []),
    ])
  })
}

/** A forced reading needs a relevant setting or a known structure, since any text parses as properties. */
export function readUnits(
  system: AnySystem,
  units: readonly ConfigUnit[],
  files: ConfigFileSet,
  isForced: boolean,
): FileReading[] {
  const names = indexSettingNames(system.settings)
  const isRelevant = ({ platform, entries }: ConfigPart): boolean =>
    platform === 'spring' ||
    platform === 'helm' ||
    entries.some(({ name, text, defaultOf }) => names.has(name) && !defaultOf && text !== '')
  return units.flatMap((unit): FileReading[] => {
    const parts = catchSettingsError(() => readParts(system, unit, { files, isForced }))
    if (parts instanceof SettingsError) return [{ system, source: unit.source, unit, parts: [], error: parts }]
    const unsupported = 'a Kustomize patch changes this resource: pass the output of kustomize build'
    const notes = unit.patchedAt ? [noteAt(unit.patchedAt, { unsupported })] : []
    const marked = parts.map((part) => (/server|overlay|data/.test(part.role) ? addEntries(part, notes) : part))
    return parts.some((part) => !isForced || isRelevant(part))
      ? [{ system, source: unit.source, unit, parts: marked }]
      : []
  })
}

/** Scans every file that was opened, and the SQL scripts in ConfigMaps. */
export function scanFiles(system: AnySystem, units: readonly ConfigUnit[], files: ConfigFileSet): FileReading[] {
  const scripts = units.map(({ source }) => source).filter(({ name, lines }) => lines && name.endsWith('.sql'))
  return [...files.list(), ...scripts].flatMap((source) => {
    const parts = readerOf(system).scanFile?.(source) ?? []
    // A copy of the source, because these parts count even if another file includes this one.
    return parts.length > 0 ? [{ system, source: { ...source }, parts }] : []
  })
}
