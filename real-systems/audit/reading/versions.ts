/** Determines a subject's version or, if the files leave it open, every version that it may be. */
import { type ConfigEntry, noteAt } from '../files/entry.js'
import { isVersionAtLeast } from '../setting.js'
import type { AuditSubject } from '../subject.js'
import type { AnySystem } from '../system.js'
import type { ConfigPart } from './reader.js'

export interface VersionChoice extends Pick<AuditSubject, 'versionSource'> {
  /** The version for which settings and changes are reported. */
  readonly version: string
  /** What is known of the version, for a heading. Empty if nothing is. */
  readonly versionText: string
  /** The other plausible versions at which the system's behaviour changes, oldest first. */
  readonly others: readonly string[]
  readonly notes: readonly ConfigEntry[]
}

export function chooseVersion(parts: readonly ConfigPart[], system: AnySystem, named?: string): VersionChoice {
  const stated = parts.find((part) => part.version)?.version
  if (named !== undefined) {
    const agrees =
      stated === undefined ||
      `${stated.text}.`.startsWith(`${named}.`) ||
      named.startsWith(`${stated.series ?? stated.text}.`)
    const note = `the version is ${named} as named, although the file indicates ${stated?.series ?? stated?.text}`
    const notes = agrees ? [] : [noteAt(stated, { remark: note }), noteAt(stated, { assumption: note })]
    return { version: named, versionText: named, versionSource: 'named', others: [], notes }
  }
  const { oldest, newest } = system.versions
  if (stated === undefined) {
    const { from = oldest, to = newest } = parts.find((part) => part.versionRange)?.versionRange ?? {}
    const others = [from, ...changesOf(system)].filter(
      (each) => isVersionAtLeast(each, from) && !isVersionAtLeast(each, to),
    )
    return { version: to, versionText: '', versionSource: 'newest', others: [...new Set(others)], notes: [] }
  }
  const { text, series, file, line } = stated
  const unsupported = `version ${text} is older than ${oldest}, the oldest known: name ${system.name}@${oldest} to use its defaults`
  const isKnown = (version: string): boolean => isVersionAtLeast(version, oldest)
  const assumption = `version ${series ?? text} behaves like ${newest}, the newest known`
  const inSeries =
    series === undefined ? [] : [`${series}.0`, ...changesOf(system)].filter((each) => each.startsWith(`${series}.`))
  return {
    version: text,
    versionText: series ?? text,
    versionSource: { file, line },
    others: [...new Set(inSeries)].filter((each) => isKnown(each) && compareVersions(each, text) !== 0),
    notes: [
      ...(isKnown(text) ? [] : [noteAt(stated, { unsupported })]),
      ...(isNewerThanKnown(text, system) ? [noteAt(stated, { assumption })] : []),
    ],
  }
}

/** A patch release of the newest known version is not newer. */
export const isNewerThanKnown = (version: string, { versions: { newest } }: AnySystem): boolean =>
  !isVersionAtLeast(newest, version.split('.').slice(0, newest.split('.').length).join('.'))

/** Between two consecutive versions of this list, all releases get the same verdicts. */
export function changesOf({ versions: { oldest, newest, changes = [] }, settings }: AnySystem): string[] {
  const ofSettings = Object.values(settings).flatMap(({ defaults, since = oldest }) => [
    since,
    ...defaults.map(([version]) => version),
  ])
  const all = new Set([oldest, ...ofSettings, ...changes, newest])
  return [...all].filter((version) => isVersionAtLeast(version, oldest)).sort(compareVersions)
}

const compareVersions = (a: string, b: string): number =>
  Number(isVersionAtLeast(a, b)) - Number(isVersionAtLeast(b, a))
