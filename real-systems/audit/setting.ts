/** Definitions of a real system's settings: value types and defaults by version. */
import { listText } from '../../kernel/base/index.js'

export type SettingValue = string | number | boolean

export interface SettingType<V extends SettingValue = SettingValue> {
  /** Description for error messages, such as `true or false`. */
  readonly expected: string
  /** All values of an enumeration, or the minimum of a number. */
  readonly values?: readonly V[]
  readonly read: (text: string) => V | undefined
}

export interface Setting<V extends SettingValue = SettingValue> {
  readonly about: string
  readonly kind: SettingType<V>
  /** Each default with the version that introduced it, oldest first. */
  readonly defaults: readonly (readonly [since: string, value: V])[]
  /** Version that introduced the setting, if later than the oldest supported one. */
  readonly since?: string
  /** Whether versions before `since` refuse the setting. By default they ignore it. */
  readonly isRefusedEarlier?: boolean
  readonly aliases?: readonly string[]
  /** Values that may be proposed when a promise does not hold. */
  readonly proposed?: readonly V[]
  /** URL of the setting's documentation. */
  readonly source: string
}

export type Settings = Readonly<Record<string, Setting>>
type SettingWithoutSource = Omit<Setting, 'source'> & { readonly source?: string }

/** Gives each setting without a `source` a common page, or one that follows from its name. */
export function withSources<S extends Record<string, SettingWithoutSource>>(
  page: string | ((name: string) => string),
  all: S,
) {
  const sourceOf = typeof page === 'string' ? () => page : page
  const entries = Object.entries(all).map(([name, own]) => [name, { source: sourceOf(name), ...own }])
  return Object.fromEntries(entries) as { [Name in keyof S]: S[Name] & { readonly source: string } }
}

export type ValuesOf<S extends Settings> = {
  readonly [Name in keyof S]: S[Name]['kind'] extends SettingType<infer V> ? V : never
}

export const trueOrFalse: SettingType<boolean> = {
  expected: 'true or false',
  values: [true, false],
  read: (text) => {
    const word = text.toLowerCase()
    return word === 'true' ? true : word === 'false' ? false : undefined
  },
}

export const wholeNumber = (least: number, most = Number.MAX_SAFE_INTEGER): SettingType<number> => ({
  expected:
    most === Number.MAX_SAFE_INTEGER ? `a whole number from ${least} on` : `a whole number from ${least} to ${most}`,
  values: [least],
  read: (text) => {
    const number = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN
    return number >= least && number <= most ? number : undefined
  },
})

/** A case-insensitive enumeration. `spellings` maps synonyms to its values. */
export const enumSetting = <const Word extends string>(
  words: readonly Word[],
  spellings: Readonly<Record<string, Word>> = {},
): SettingType<Word> => ({
  expected: listText(words, 'or'),
  values: words,
  read: (text) => {
    const typed = text.toLowerCase()
    return (
      words.find((word) => word.toLowerCase() === typed) ??
      (Object.hasOwn(spellings, typed) ? spellings[typed] : undefined)
    )
  },
})

export const className: SettingType<string> = {
  expected: 'the name of a class',
  read: (text) => (/^[\w$]+(\.[\w$]+)*$/.test(text) ? text : undefined),
}

/** A path, or a URL of a store: `s3a://bucket/tables`. */
export const location: SettingType<string> = {
  expected: 'a path or URL',
  read: (text) => (text === '' ? undefined : text),
}
export const schemeOf = (text: string): string | undefined => /^([a-z][a-z0-9]*):/i.exec(text)?.[1]?.toLowerCase()

/** Tests `version >= since` numerically: `3.10` is later than `3.9`. */
export function isVersionAtLeast(version: string, since: string): boolean {
  const [a, b] = [version, since].map((text) => text.split('.').map(Number)) as [number[], number[]]
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const difference = (a[i] ?? 0) - (b[i] ?? 0)
    if (difference !== 0) return difference > 0
  }
  return true
}

/** Returns the default in a version. Versions before the first listed one get the oldest default. */
export const defaultForVersion = <V extends SettingValue>({ defaults }: Setting<V>, version: string): V =>
  (defaults.findLast(([since]) => isVersionAtLeast(version, since)) ?? defaults[0]!)[1]

/** Lists the values of the setting's type, its proposed values and its defaults. */
export const valuesToTry = ({ kind, proposed = [], defaults }: Setting): readonly SettingValue[] => [
  ...new Set([...(kind.values ?? []), ...proposed, ...defaults.map(([, value]) => value)]),
]
