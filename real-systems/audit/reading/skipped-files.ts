/**
 * Decides what a file that was skipped, because it is invalid, too large or unreadable, leaves undecided. Its text is only searched:
 * for a server of its own, and for the settings and statements on which promises depend. If even that is impossible, it may affect
 * every promise.
 */
import { listText } from '../../../kernel/base/index.js'
import { isNamedAfterProduct } from '../deploy/main-process.js'
import { noteAt, toDottedName } from '../files/entry.js'
import { baseNameOf } from '../files/file-set.js'
import type { ConfigText } from '../files/text.js'
import { readerOf } from '../registry.js'
import type { AuditSubject, VersionedSettings } from '../subject.js'
import type { AnySystem } from '../system.js'
import { type ConfigPart, createPart, indexSettingNames } from './reader.js'
import { findUnread, listKeys } from './unread.js'

export interface UnreadFile {
  readonly file: string
  readonly reason: string
  /** Returns `undefined` if the file cannot even be searched. */
  readText(): string | undefined
}

/** What one skipped file may mean for one system. */
interface Influence {
  readonly file: string
  readonly reason: string
  /** It evidently defines a server. */
  readonly isServer: boolean
  /** It names the system, and has some of its settings. */
  readonly isOfSystem: boolean
  readonly settings: readonly string[]
  /** Set if it may affect promises in another way than by those settings. */
  readonly mayAffectAll: boolean
}

/** The characters around a possible name of a setting that are examined. */
const CONTEXT = 160

export const isNamedAfterServer = (system: AnySystem, name: string): boolean =>
  name.includes(system.name) && readerOf(system).profile?.configFile.test(name) === true

export class SkippedFiles {
  readonly #influences: ReadonlyMap<AnySystem, readonly Influence[]>

  /** A setting that is `assumed` overrides every file. */
  constructor(systems: readonly AnySystem[], files: readonly UnreadFile[], assumed: Readonly<Record<string, string>>) {
    const influences = files.flatMap((each) => {
      const text = each.readText()
      return systems.map((system) => ({ system, ...influenceOf(system, each, text, Object.keys(assumed)) }))
    })
    this.#influences = Map.groupBy(influences, ({ system }) => system)
  }

  /** One undecided server for each file that evidently has one, or that is the only sign of the system. `read` are its other parts. */
  serversOf(system: AnySystem, read: readonly ConfigPart[]): ConfigPart[] {
    const isFound = read.some(({ role, isIncidental }) => role !== 'ignored' && !isIncidental)
    return (this.#influences.get(system) ?? [])
      .filter(({ isServer, isOfSystem }) => isServer || (isOfSystem && !isFound))
      .map(({ file, reason }) => {
        const location = { file, line: 1 }
        const rest = { scope: { kind: 'server', name: file }, title: system.title } as const
        return createPart(location, 'server', [noteAt(location, { unsupported: reason })], rest)
      })
  }

  /** Rules out a pass of every promise that a skipped file could break. The file of a server affects no other one. */
  withHazards(subject: AuditSubject): AuditSubject {
    const { system } = subject.setup
    const influences = (this.#influences.get(system) ?? []).filter(({ isServer }) => !isServer)
    const add = <Settings extends VersionedSettings>(settings: Settings): Settings => {
      const hazards = system.promises.flatMap((promise) => {
        const own = influences.flatMap((each) => hazardOf(each, promise.settings) ?? [])
        return own.length === 0 ? [] : [[promise.name, [...(settings.hazards[promise.name] ?? []), ...own]]]
      })
      return { ...settings, hazards: { ...settings.hazards, ...Object.fromEntries(hazards) } }
    }
    return { ...add(subject), alternatives: subject.alternatives.map(add) }
  }
}

function hazardOf({ file, settings, mayAffectAll }: Influence, relevant: readonly string[]): string | undefined {
  const named = settings.filter((name) => relevant.includes(name))
  if (named.length === 0 && !mayAffectAll) return undefined
  const effect = named.length === 0 ? 'may affect it' : `may set ${listText(named)}`
  return `${file} was skipped, and ${effect}: make it readable, or leave it out with --exclude`
}

function influenceOf(
  system: AnySystem,
  { file, reason }: UnreadFile,
  text: string | undefined,
  assumed: readonly string[],
): Influence {
  const name = baseNameOf(file)
  const isServer = isNamedAfterServer(system, name) || (text !== undefined && namesImageOf(system, text))
  if (text === undefined) return { file, reason, isServer, isOfSystem: false, settings: [], mayAffectAll: true }
  const source = { file, name, line: 1, text }
  const known = indexSettingNames(system.settings)
  const settings = settingsNamedIn(system, source).filter((each) => !assumed.some((other) => known.get(other) === each))
  // Some settings describe the deployment, so no promise lists them. A scan finds statements such as that of an unlogged table.
  const mayAffectAll =
    settings.some((each) => !system.promises.some((promise) => promise.settings.includes(each))) ||
    (readerOf(system).scanFile?.(source) ?? []).some(({ entries }) => entries.some(({ hazard }) => hazard))
  const isOfSystem = settings.length > 0 && new RegExp(system.name, 'i').test(text)
  return { file, reason, isServer, isOfSystem, settings, mayAffectAll }
}

/** Whether a template or an invalid manifest runs the image of a server. */
function namesImageOf(system: AnySystem, source: string): boolean {
  const { profile } = readerOf(system)
  if (profile === undefined || /^kind: (Cron)?Job|helm\.sh\/hook/m.test(source)) return false
  // A placeholder such as `{{ .Values.redis.image }}` stands for the name of its section.
  const text = source.replace(/\{\{(?:[^{}]*?\.(\w+)\.image\b)?[^{}]*\}\}/g, '$1')
  const images = text.matchAll(/^[ -]*image: *["']?(?:\S*\/)?([\w-]+)/gm)
  return images.some(([, image = '']) => isNamedAfterProduct(image, profile))
}

/** Only the surroundings of likely names are split into keys, since the text may be very long. */
function settingsNamedIn(system: AnySystem, source: ConfigText): string[] {
  const names = [...indexSettingNames(system.settings).keys(), ...Object.keys(readerOf(system).spellings ?? {})]
  const spelled = names.map((name) => toDottedName(name).split('.').map(RegExp.escape).join('[._-]?'))
  const excerpts = new Set<string>()
  for (const { index, 0: name } of source.text.matchAll(new RegExp(`(?:${spelled.join('|')})(?![a-z])`, 'gi'))) {
    const before = source.text
      .slice(Math.max(0, index - CONTEXT), index)
      .split(/[\r\n]/)
      .at(-1)
    const after = source.text.slice(index + name.length, index + name.length + CONTEXT).split(/[\r\n]/, 1)[0]!
    // SQL sets a value with `TO`.
    excerpts.add(before + name + after.replace(/^\s+to\s/i, '='))
  }
  const keys = listKeys({ ...source, text: [...excerpts].join('\n') })
  return findUnread(system, keys, []).map(({ name }) => name)
}
