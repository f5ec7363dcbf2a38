/** Applies a subject's entries in order of precedence, giving its effective settings and the doubts about them. */
import { distance } from 'fastest-levenshtein'
import { redactUrl } from '../../../runner/platform/index.js'
import { type ConfigEntry, formatSettingLocation, PRECEDENCE, sortByRank } from '../files/entry.js'
import { isPrintableName, quoteInvalidValue } from '../files/secrets.js'
import { applyFallbacks, PLACEHOLDER } from '../files/text.js'
import { defaultForVersion, isVersionAtLeast, type SettingValue } from '../setting.js'
import { findSettingConflict } from '../setup.js'
import type { AuditSubject, SettingOrigin, SettingSpelling } from '../subject.js'
import type { AnySystem } from '../system.js'
import { indexSettingNames, type SystemReader } from './reader.js'

export interface ResolvedSettings
  extends Pick<AuditSubject, 'setup' | 'undecided' | 'hazards' | 'omissions' | 'assumptions'> {
  /** Invalid values and contradictions. Each also makes every promise undecided. */
  readonly errors: readonly string[]
}

const isAssumed = ({ rank }: ConfigEntry): boolean => rank === PRECEDENCE.assumed
const formatOrigin = (entry: ConfigEntry): string => (isAssumed(entry) ? '(assumed)' : formatSettingLocation(entry))

/** Returns the settings consulted to find that a promise does not apply, or undefined if it applies. */
function traceInapplicability(
  promise: AnySystem['promises'][number],
  { values, origins }: AuditSubject['setup'],
): string[] | undefined {
  const consulted: string[] = []
  const read = <T>(from: Readonly<Record<string, T>>, name: string): T | undefined => {
    consulted.push(name)
    return from[name]
  }
  const traced = new Proxy(values, { get: (_, name) => read(values, String(name)) })
  return promise.inapplicable?.(traced, (name) => read(origins, name) !== 'default') === undefined
    ? undefined
    : consulted
}

export class SettingsResolver {
  readonly #names: ReadonlyMap<string, string>
  readonly #values: Record<string, SettingValue>
  readonly #winners = new Map<string, ConfigEntry>()
  /** By setting: why its value is unknown. */
  readonly #unknown = new Map<string, string>()
  /** By setting: the assumption behind its value. */
  readonly #assumed = new Map<string, string>()
  /** By setting: the error about its value. */
  readonly #invalid = new Map<string, string>()
  readonly #remarks = new Set<string>()
  readonly #others = new Set<string>()

  constructor(
    private readonly system: AnySystem,
    private readonly reader: SystemReader,
    private readonly version: string,
  ) {
    this.#names = indexSettingNames(system.settings)
    this.#values = Object.fromEntries(
      Object.entries(system.settings).map(([name, setting]) => [name, defaultForVersion(setting, version)]),
    )
  }

  resolve(all: readonly ConfigEntry[]): ResolvedSettings {
    const entries = sortByRank(all.filter(({ appliesIn }) => appliesIn?.(this.version) ?? true))
    for (const entry of entries) this.#apply(entry)
    const setup = this.#buildSetup()
    const conflict = findSettingConflict(setup)
    // A contradiction that involves an unknown value may not exist.
    const errors = [
      ...this.#invalid.values(),
      ...(conflict !== undefined && this.#unknown.size === 0 ? [conflict] : []),
    ]
    const byPromise = (
      field: 'unsupported' | 'hazard' | 'omission' | 'assumption',
      bySetting: ReadonlyMap<string, string>,
      common: readonly string[],
    ): Record<string, string[]> => {
      const notes = entries.filter((entry) => entry[field] !== undefined && entry.name === '' && !entry.isIgnored)
      const lists = this.system.promises.map((promise): [string, string[]] => {
        const { name, settings } = promise
        const conditions = traceInapplicability(promise, setup)
        // A promise that does not apply is in doubt only if a setting that could make it apply is unknown.
        if (conditions !== undefined)
          return [name, [...new Set(conditions.flatMap((setting) => bySetting.get(setting) ?? []))]]
        const relevant = notes.filter(({ promises }) => promises?.includes(name) ?? true)
        const own = [...Map.groupBy(relevant, (entry) => entry[field]!)].map(([text, [first]]) =>
          field === 'omission' ? text : `${text} ${formatOrigin(first!)}`,
        )
        return [name, [...new Set([...own, ...settings.flatMap((setting) => bySetting.get(setting) ?? []), ...common])]]
      })
      return Object.fromEntries(lists.filter(([, list]) => list.length > 0))
    }
    return {
      setup,
      errors,
      undecided: byPromise('unsupported', this.#unknown, conflict === undefined ? errors : [...errors, conflict]),
      hazards: byPromise('hazard', new Map(), []),
      omissions: byPromise('omission', new Map(), []),
      assumptions: byPromise('assumption', this.#assumed, []),
    }
  }

  #apply(entry: ConfigEntry): void {
    const name = this.#names.get(entry.name)
    if (entry.remark !== undefined) this.#remarks.add(`${entry.remark} ${formatOrigin(entry)}`)
    else if (name === undefined && entry.name !== '*') this.#listOther(entry)
    else if (entry.isIgnored) return
    else if (entry.unknown === undefined) {
      if (name !== undefined) this.#assign(name, entry)
    } else {
      const affected =
        name === undefined
          ? Object.keys(this.#values).filter((each) => !this.reader.clientSettings?.test(each))
          : [name]
      for (const each of affected) this.#unknown.set(each, `${entry.unknown} ${formatOrigin(entry)}`)
    }
  }

  #listOther(entry: ConfigEntry): void {
    const { name, text, written = name } = entry
    // A stray line of a secret parses as a name without a value.
    if (/^=*$/.test(text) || !isPrintableName(name) || !isPrintableName(written) || this.#others.has(name)) return
    this.#others.add(name)
    // Systems have many similar names, so only a slip of one or two letters counts as a typo.
    const suggestion = [...this.#names.keys(), ...Object.keys(this.reader.spellings ?? {})].find(
      (known) =>
        Math.abs(known.length - name.length) <= 2 &&
        distance(name.toLowerCase(), known.toLowerCase()) <= (known.length > 8 ? 2 : known.length > 2 ? 1 : 0),
    )
    if (suggestion !== undefined && suggestion !== name)
      this.#remarks.add(`${name} ${formatOrigin(entry)} is unknown: did you mean ${suggestion}?`)
  }

  #assign(name: string, entry: ConfigEntry): void {
    const { kind, since } = this.system.settings[name]!
    const text = applyFallbacks(entry.text, entry.platform === 'spring').trim()
    // Only the presence of an id, and the scheme of a URL, affect a promise.
    if (PLACEHOLDER.test(text) && !name.endsWith('.id') && !/^\w+:\//.test(text)) {
      this.#unknown.set(
        name,
        `${name} is set from a variable: give its value with --assume ${name}=… ${formatOrigin(entry)}`,
      )
      return
    }
    const value = kind.read(redactUrl(text))
    if (value === undefined) {
      this.#invalid.set(
        name,
        `expected ${name} to be ${kind.expected}, got ${quoteInvalidValue(text)} ${formatOrigin(entry)}`,
      )
      return
    }
    if (since !== undefined && !isVersionAtLeast(this.version, since)) {
      const remark = `${name} ${formatOrigin(entry)} has no effect in ${this.version}: there is such a setting since ${since}`
      if (entry.defaultOf === undefined) this.#remarks.add(remark)
      return
    }
    const before = this.#winners.get(name)
    if (before !== undefined && before.defaultOf === undefined && !name.endsWith('.id') && this.#values[name] !== value)
      this.#remarks.add(
        `${name}=${value} ${formatOrigin(entry)} applies, not ${this.#values[name]} ${formatOrigin(before)}`,
      )
    this.#values[name] = value
    this.#winners.set(name, entry)
    this.#unknown.delete(name)
    if (isAssumed(entry)) this.#invalid.delete(name)
    const assumption =
      text === entry.text.trim() ? entry.assumption : `the variable for ${name} is unset, so its fallback applies`
    if (assumption === undefined) this.#assumed.delete(name)
    else this.#assumed.set(name, `${assumption} ${formatOrigin(entry)}`)
  }

  #buildSetup(): AuditSubject['setup'] {
    const origins: Record<string, SettingOrigin> = Object.fromEntries(
      Object.keys(this.#values).map((name) => [name, 'default']),
    )
    const spellings: Record<string, SettingSpelling> = {}
    const defaultSources: Record<string, string> = {}
    for (const [name, entry] of this.#winners) {
      const { file, line, written = entry.name, syntax = 'conf', platform, isDerived, defaultOf } = entry
      if (defaultOf !== undefined) defaultSources[name] = defaultOf
      else if (isAssumed(entry)) origins[name] = 'assumed'
      else {
        origins[name] = { file, line }
        spellings[name] = {
          file,
          line,
          written,
          syntax,
          ...(platform && { platform }),
          ...(isDerived && { isDerived }),
        }
      }
    }
    return {
      system: this.system,
      version: this.version,
      values: this.#values,
      origins,
      spellings,
      defaultSources,
      remarks: [...this.#remarks],
      others: [...this.#others],
    }
  }
}
