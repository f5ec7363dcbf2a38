/** Builds the subjects of one system from its parts: version, label and effective settings. */

import { redactUrl } from '../../../runner/platform/index.js'
import { type ConfigEntry, noteAt, PRECEDENCE } from '../files/entry.js'
import type { ConfigFileSet } from '../files/file-set.js'
import { SettingsError } from '../files/limits.js'
import { readerOf } from '../registry.js'
import { isVersionAtLeast } from '../setting.js'
import type { AuditSubject, SubjectScope, VersionedSettings } from '../subject.js'
import type { AnySystem } from '../system.js'
import { combineParts } from './combine.js'
import { type ConfigPart, indexSettingNames, nameServer } from './reader.js'
import { markSingleServers } from './replicas.js'
import { type ResolvedSettings, SettingsResolver } from './resolve.js'
import { chooseVersion } from './versions.js'

export interface SubjectRequest {
  readonly system: AnySystem
  readonly version: string | undefined
  readonly assumed: Readonly<Record<string, string>>
  readonly files: ConfigFileSet
  /** True if the files contain no other system. */
  readonly isOnlySystem: boolean
  /** True if the user did not name the system. */
  readonly isDetected: boolean
}

const filesOf = (parts: readonly ConfigPart[]): string[] => [
  ...new Set(parts.flatMap((part) => [part, ...part.entries].map(({ file }) => file))),
]

export function buildSubjects(parts: readonly ConfigPart[], request: SubjectRequest): AuditSubject[] {
  const { system, files } = request
  const [reader, names] = [readerOf(system), indexSettingNames(system.settings)]
  const combinations = combineParts(markSingleServers(reader.link?.(parts, files) ?? parts, reader.profile), files)
  const assumed = Object.entries(request.assumed)
    .filter(([name]) => names.has(name))
    .map(([name, text]): ConfigEntry => ({ name, text, file: '', line: 0, rank: PRECEDENCE.assumed }))
  const hasSeveralServers =
    new Set(combinations.map(([first]) => (first?.role === 'server' || first?.role === 'overlay' ? first : undefined)))
      .size > 1

  const subjects = combinations.map((combination): AuditSubject => {
    const used = filesOf(combination)
    const { version, versionText, versionSource, others, ...choice } = chooseVersion(
      combination,
      system,
      request.version,
    )
    const notes = [...choice.notes]
    const [first] = combination
    if (first !== undefined && first.role !== 'server') {
      notes.push(noteAt(first, { assumption: "the server's configuration was not given, so its defaults apply" }))
      const isFromFolder = request.isDetected && used.every((file) => files.isDiscovered(file))
      if (isFromFolder) notes.push(...omitServerPromises(combination, system))
    }
    const entries = [
      ...combination.flatMap(({ entries: own, platform }) =>
        platform ? own.map((entry) => ({ platform, ...entry })) : own,
      ),
      ...notes,
      ...assumed,
    ]
    const complete = [...entries, ...(reader.complete?.(entries, combination) ?? [])].map((entry) =>
      versionSource === 'newest' && entry.hazardInAnyVersion ? { ...entry, hazard: entry.hazardInAnyVersion } : entry,
    )
    const resolveIn = (each: string) => new SettingsResolver(system, reader, each).resolve(complete)
    const { errors, ...resolved } = resolveIn(version)
    const alternatives = others.flatMap((each) => toAlternative(resolveIn(each), { ...resolved, errors }, combination))
    // Among several subjects an invalid one is undecided, so that the others are still reported.
    const isAlone = request.isOnlySystem && combinations.length === 1
    const fatal = errors.find(
      (error) => error.endsWith('(assumed)') || (isAlone && !used.some((file) => files.isDiscovered(file))),
    )
    if (fatal !== undefined) throw new SettingsError(fatal)
    const scopes = combination.flatMap(({ scope, role, file }, at): SubjectScope[] => {
      if (scope !== undefined)
        return role === 'overlay' && scope.kind !== 'script' ? [] : [{ ...scope, name: redactUrl(scope.name) }]
      return at === 0 && hasSeveralServers ? [{ kind: 'server', name: file }] : []
    })
    const label = [...new Set(scopes.map(({ kind, name }) => `${kind} ${name}`))].join(', ')
    return {
      ...resolved,
      versionSource,
      alternatives,
      scopes,
      label,
      title: first?.title ?? `${system.title} ${versionText}`.trim(),
      ...(first?.role === 'server' && { server: nameServer(first) }),
      controllers: first?.controllers?.map(nameServer),
      files: used,
      ...(first?.platform && { platform: first.platform }),
    }
  })
  return disambiguate(
    disambiguate(subjects, (subject) => `in ${subject.files.join(', ')}`),
    (_, index) => `#${index + 1}`,
  )
}

/** A folder without a server gets no verdict on the defaults of one, except for a topic or table that states a setting. */
function omitServerPromises(parts: readonly ConfigPart[], system: AnySystem): ConfigEntry[] {
  const { profile, clientSettings } = readerOf(system)
  const names = indexSettingNames(system.settings)
  const stated = parts.flatMap(({ role, entries }) =>
    role === 'data' ? entries.map(({ name }) => names.get(name)) : [],
  )
  // Other products accept the same connection strings.
  const isUri = parts.every(({ entries }) => entries.every(({ syntax = 'uri' }) => syntax === 'uri'))
  const promises = system.promises
    .filter(({ settings }) => isUri || settings.length === 0 || settings.some((name) => !clientSettings?.test(name)))
    .filter(({ settings }) => !settings.some((name) => stated.includes(name)))
    .map(({ name }) => name)
  return profile ? [noteAt(parts[0]!, { omission: 'no server was found for these files', promises })] : []
}

function disambiguate(
  subjects: readonly AuditSubject[],
  suffix: (subject: AuditSubject, index: number) => string,
): AuditSubject[] {
  const groups = Map.groupBy(subjects, ({ label }) => label)
  return subjects.map((subject) => {
    const group = groups.get(subject.label)!
    return group.length === 1
      ? subject
      : { ...subject, label: `${subject.label} ${suffix(subject, group.indexOf(subject))}`.trim() }
  })
}

/** Returns nothing for a version that would refuse the settings, or that lacks one which is known to be in effect. */
function toAlternative(
  other: ResolvedSettings,
  { setup: { origins }, errors: commonErrors }: ResolvedSettings,
  parts: readonly ConfigPart[],
): VersionedSettings[] {
  const { system, version } = other.setup
  const predates = (since: string | undefined): boolean => since !== undefined && !isVersionAtLeast(version, since)
  const lacking = Object.entries(system.settings).filter(
    ([name, { since }]) => predates(since) && origins[name] !== 'default',
  )
  const isInEffect = (name: string): boolean =>
    origins[name] === 'assumed' ||
    parts.some(({ entries }) => entries.some((entry) => entry.isReported && entry.name === name))
  if (other.errors.length > 0 && commonErrors.length === 0) return []
  if (lacking.some(([name, { isRefusedEarlier }]) => isRefusedEarlier || isInEffect(name))) return []
  const ignoresSetting = lacking.length > 0 || parts.some(({ effectiveFrom }) => predates(effectiveFrom))
  return [{ ...other, ignoresSetting }]
}
