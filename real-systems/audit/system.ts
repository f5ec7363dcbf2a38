/** The definition of an audited system: its versions, settings and promises. */
import type { SystemPromise } from './promise.js'
import type { Settings, ValuesOf } from './setting.js'

export interface SettingsFile {
  readonly file: string
  readonly text: string
  /** The file was found in a folder, so it may be unrelated. A file that the user names must be understood. */
  readonly isDiscovered?: boolean
}

export interface RealSystem<S extends Settings = Settings> {
  readonly name: string
  readonly title: string
  readonly versions: {
    readonly oldest: string
    readonly newest: string
    /** Versions at which a reader or a promise behaves differently. Those in `settings` need not be repeated. */
    readonly changes?: readonly string[]
  }
  readonly settings: S
  /** Description of the accepted files, for help texts. */
  readonly files: string
  /** Describes a contradiction between settings, if there is one. `isSet` is false for defaults. */
  readonly conflict?: (values: ValuesOf<S>, isSet: (name: keyof S) => boolean, version: string) => string | undefined
  readonly promises: readonly SystemPromise<S>[]
  /** Settings that the reference page adds to the defaults, so that every promise applies. */
  readonly example?: Readonly<Record<string, string>>
}

export type AnySystem = RealSystem
export type AnyPromise = SystemPromise<Settings>

/** Type-checks a definition against its own settings, then erases their types. */
export const system = <S extends Settings>(definition: RealSystem<S>): AnySystem => definition as unknown as AnySystem
